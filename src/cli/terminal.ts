/** Connects the headless runner to the file system and the terminal. */
import { readFileSync, writeFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { readArguments, USAGE } from './arguments.ts';
import { NO_ANSWER, type CliEnvironment } from './input.ts';
import { withProgress, type ReportProgress } from './progress.ts';
import { importedFiles, runImport, USAGE as IMPORT_USAGE } from './run-import.ts';

const MAX_BYTES = 256 * 1024 * 1024;

/** Saved datacenters are compressed. */
const readPlain = (file: string): Uint8Array => {
  const bytes = readFileSync(file);
  const isCompressed = bytes[0] === 0x1f && bytes[1] === 0x8b;
  return isCompressed ? gunzipSync(bytes, { maxOutputLength: MAX_BYTES }) : bytes;
};

const readInput = async () => (process.stdin.isTTY ? null : buffer(process.stdin));

const runCommand = async (
  args: readonly string[],
  program: string,
  progress: ReportProgress,
): Promise<number> => {
  const read = readArguments(args);
  const givesVerdict = read.ok && ['weak-points', 'continuity'].includes(read.value.command);
  // A program that reads the output, such as `head`, may close the pipe early. A verdict must still be reached.
  process.stdout.on('error', ({ code }: NodeJS.ErrnoException) => {
    if (code !== 'EPIPE') process.exit(givesVerdict ? NO_ANSWER : 1);
    else if (!givesVerdict) process.exit(0);
  });
  const environment: CliEnvironment = {
    read: readPlain,
    write: (file, text) => writeFileSync(file, text),
    out: (line) => console.log(line),
    err: (line) => {
      progress(null);
      console.error(line.replace('usage: npm run lab --', `usage: ${program}`));
    },
    progress,
  };
  if (args[0] === '--help' || args[0] === '-h') {
    environment.out(USAGE);
    return 0;
  }
  if (importedFiles(args) && args.some((it) => it === '--help' || it === '-h')) {
    environment.out(IMPORT_USAGE.replace('npm run lab --', program));
    return 0;
  }
  if (importedFiles(args)) return runImport(args, environment);
  // Loaded on demand, so that `import` does not wait for the engine, and only `shell` waits for the interpreter and the
  // API.
  if (read.ok && read.value.command === 'shell')
    return import('./run-shell.ts').then(({ runShell }) => runShell(read.value, environment, readInput));
  if (read.ok && read.value.command === 'recommend')
    return (await import('./run-recommend.ts')).runRecommend(read.value, environment);
  if (read.ok && read.value.command === 'continuity')
    return (await import('./run-continuity.ts')).runContinuity(read.value, environment);
  if (!read.ok || !['years', 'weak-points'].includes(read.value.command))
    return (await import('./lab.ts')).lab(args, environment);
  // These commands run in worker threads, so the main thread can react to Ctrl+C.
  const canceling = new AbortController();
  process.once('SIGINT', () => canceling.abort());
  const run = givesVerdict
    ? (await import('./run-risks.ts')).runRisks
    : (await import('./run-years.ts')).runYears;
  return run(read.value, environment, canceling.signal);
};

/**
 * Runs a command line and returns its exit code. `program` is what the user typed before the command, for the usage
 * line: the runner is started by `npm run lab` in a checkout and by `failover-lab` where the package is installed.
 */
export const runInTerminal = (args: readonly string[], program = 'npm run lab --'): Promise<number> =>
  // `shell` may wait for its input, and its standard error is that of the script.
  args[0] === 'shell'
    ? runCommand(args, program, () => {})
    : withProgress((progress) => runCommand(args, program, progress));
