/** `npm run lab`: the headless runner in a checkout. */
import { readArguments } from './arguments.ts';
import { runInTerminal } from './terminal.ts';
import { folderOf } from './typed-path.mjs';

const args = process.argv.slice(2);
const read = readArguments(args);
// All paths of a command line count from the same folder, and messages show them as they were typed.
if (read.ok) process.chdir(folderOf(read.value.file));
process.exitCode = await runInTerminal(args);
