/** `npm run e2e:browsers`: the journey of e2e/browsers in Firefox and WebKit. Arguments go to Playwright's test runner. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  build,
  buildIsStale,
  findFirefox,
  findProgram,
  install,
  installWithApt,
  requireNode,
  run,
} from './toolchain.mjs';

/** Debian's packages, each with the search for its program. */
const PACKAGES = {
  'firefox-esr': findFirefox,
  'webkit2gtk-driver': () => findProgram('WebKitWebDriver'),
  xvfb: () => findProgram('xvfb-run'),
  xauth: () => findProgram('xauth'),
};

const missing = () => Object.keys(PACKAGES).filter((name) => !PACKAGES[name]());

async function main() {
  if (missing().length > 0) await installWithApt(missing());
  if (missing().length > 0) {
    console.error('This test needs Linux with Firefox, the WebDriver of WebKitGTK and a virtual display.');
    console.error(`Install what is missing. On Debian: sudo apt-get install ${missing().join(' ')}`);
    return 1;
  }
  await install();
  const code = buildIsStale() ? await build('--logLevel', 'warn') : 0;
  if (code !== 0) return code;
  const folder = mkdtempSync(join(tmpdir(), 'failover-lab-display-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  process.env.E2E_DISPLAY_FOLDER = folder;
  const display = ['--auto-servernum', `--server-args=-screen 0 1280x760x24 -fbdir ${folder}`];
  const test = ['node_modules/@playwright/test/cli.js', 'test', '-c', 'e2e/browsers'];
  return run('xvfb-run', [...display, process.execPath, ...test, ...process.argv.slice(2)]);
}

requireNode();
process.exitCode = await main();
