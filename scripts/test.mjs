/** `npm test`: from a fresh copy of the sources to one line of numbers. Needs Node 26 and nothing else. */
import { ensureBrowser, install, requireNode, run } from './toolchain.mjs';

requireNode();
await install();
await ensureBrowser();
process.exitCode = await run(process.execPath, ['scripts/test-main.ts'], { minutes: 90 });
