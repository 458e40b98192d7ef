/**
 * What the bootstraps share. No package is imported here: this runs before anything is installed,
 * under whatever Node the machine has.
 */
import { spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
  closeSync,
  openSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';

export const root = dirname(import.meta.dirname);
const windows = process.platform === 'win32';
const at = (...parts) => join(root, ...parts);

export function requireNode() {
  if (Number.parseInt(process.versions.node, 10) >= 26) return;
  console.error(`Failover Lab needs Node 26 or newer; this is ${process.versions.node}.`);
  console.error('Install a current version from https://nodejs.org and run the same command again.');
  process.exit(1);
}

/** The environment in which a bare `node` is this one, and any tool is the project's own. */
function labEnvironment(extra = {}) {
  const path = [dirname(process.execPath), at('node_modules', '.bin'), process.env.PATH].join(delimiter);
  return { ...process.env, ...extra, PATH: path };
}

/**
 * Runs a command to its end and gives its exit code. Nothing is read from the terminal, and what
 * outlives its time is ended together with everything it started. With `log`, its output goes into that file.
 */
export function run(command, args, { minutes = 20, env = labEnvironment(), shell = false, log = '' } = {}) {
  return new Promise((resolve) => {
    const output = log ? openSync(log, 'w') : 'inherit';
    const child = spawn(command, args, {
      cwd: root,
      env,
      shell,
      stdio: ['ignore', output, output],
      detached: !windows,
    });
    if (log) closeSync(output);
    const end = (signal) => {
      try {
        if (windows) child.kill(signal);
        else process.kill(-child.pid, signal);
      } catch {
        // It ended by itself in the meantime.
      }
    };
    const interrupted = (signal) => {
      end(signal);
      child.once('exit', () => process.exit(1));
    };
    const timer = setTimeout(() => {
      console.error(`Stopped after ${minutes} minutes: ${command} ${args.join(' ')}`);
      end('SIGTERM');
      setTimeout(() => end('SIGKILL'), 10_000).unref();
    }, minutes * 60_000);
    const finish = (code) => {
      clearTimeout(timer);
      process.off('SIGINT', interrupted).off('SIGTERM', interrupted);
      resolve(code);
    };
    process.on('SIGINT', interrupted).on('SIGTERM', interrupted);
    child.on('error', (error) => {
      console.error(error.message);
      finish(1);
    });
    child.on('exit', (code) => finish(code ?? 1));
  });
}

/** Installs from the lock file unless what is installed is what the lock file says. */
export async function install() {
  const lock = readFileSync(at('package-lock.json'));
  const digest = createHash('sha256').update(lock).digest('hex');
  const stamp = at('node_modules', '.installed-lock');
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === digest) return;
  if (!matchesInstalled(JSON.parse(lock.toString()))) {
    console.log('Installing dependencies (only needed after the lock file changed) ...');
    const args = ['ci', '--no-audit', '--no-fund', '--loglevel=error', '--include=dev', '--include=optional'];
    const code = await run('npm', args, { env: process.env, shell: windows });
    if (code !== 0) {
      console.error('The dependencies could not be installed; the lines above say why.');
      process.exit(1);
    }
  }
  writeFileSync(stamp, digest);
}

/** npm notes what it installed; that spares a second installation after somebody's own `npm ci`. */
function matchesInstalled(lock) {
  const note = at('node_modules', '.package-lock.json');
  if (!existsSync(note)) return false;
  const installed = JSON.parse(readFileSync(note, 'utf8')).packages;
  return Object.entries(lock.packages).every(
    ([path, wanted]) => path === '' || wanted.optional || installed[path]?.version === wanted.version,
  );
}

/** Whole folders, so that a new plugin of the build or page of the manual cannot be forgotten. */
export const BUILD_SOURCES = [
  'src',
  'mocks',
  'public',
  'docs',
  'scripts',
  'README.md',
  'ARCHITECTURE.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'LICENSE',
  'bench',
  'e2e',
  'released/README.md',
  'index.html',
  'vite.config.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
];

/** True when dist is missing or something it is made of is newer. Folders count, so a deleted file does too. */
export function buildIsStale() {
  const page = at('dist', 'index.html');
  return !existsSync(page) || BUILD_SOURCES.some((path) => newest(at(path)) > statSync(page).mtimeMs);
}

function newest(path) {
  if (!existsSync(path)) return 0;
  const stat = statSync(path);
  if (!stat.isDirectory()) return stat.mtimeMs;
  return Math.max(stat.mtimeMs, ...readdirSync(path).map((name) => newest(join(path, name))));
}

export function build(...options) {
  // Otherwise Vite first bundles its configuration, which on a slow computer ends with a warning that no option turns off.
  const loader = ['--configLoader', 'native'];
  return run(process.execPath, [
    at('node_modules', 'vite', 'bin', 'vite.js'),
    'build',
    ...loader,
    ...options,
  ]);
}

/** A Chromium of the machine, or undefined where Playwright has to use the one it brings. */
export function findChromium({ needsProfile = false } = {}) {
  const wanted = process.env.CHROMIUM_PATH;
  if (wanted) return wanted;
  // The shell needs a quarter less processor time for a visit, but ignores the settings of a profile.
  const shell = needsProfile ? [] : ['chromium-headless-shell'];
  return findProgram(...shell, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable');
}

export function findFirefox() {
  return findProgram('firefox-esr', 'firefox');
}

/** The path of the first of these programs that is installed, or undefined. */
export function findProgram(...names) {
  const folders = (process.env.PATH ?? '').split(delimiter);
  const places = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  return places.find(isProgram);
}

function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Makes sure that there is a browser for the tests: the machine's, else the distribution's, else Playwright's. */
export async function ensureBrowser() {
  if (findChromium() || playwrightHasItsOwn()) return;
  // Of the packages that Chromium recommends, such as printing and graphics drivers, the tests need only the font.
  const packages = ['chromium', 'chromium-headless-shell', 'fonts-liberation'];
  await installWithApt(packages, ['--no-install-recommends']);
  if (findChromium()) return;
  console.log('Chromium not found: downloading the version that Playwright uses ...');
  await runQuietly(process.execPath, [at('node_modules', 'playwright', 'cli.js'), 'install', 'chromium']);
  if (!playwrightHasItsOwn())
    console.error('No browser found. Set CHROMIUM_PATH to the path of Chromium or Chrome.');
}

/** Installs packages of the distribution, if this is root on a Linux with apt. The caller checks what is there afterwards. */
export async function installWithApt(packages, flags = []) {
  if (process.platform !== 'linux' || process.getuid?.() !== 0 || !hasApt()) return;
  console.log(`Installing packages of the distribution: ${packages.join(', ')} ...`);
  const env = labEnvironment({ DEBIAN_FRONTEND: 'noninteractive' });
  const options = ['-qq', '-o', 'DPkg::Lock::Timeout=120', '-o', 'Acquire::Retries=3'];
  await runQuietly('apt-get', [...options, 'update'], env);
  await runQuietly('apt-get', [...options, 'install', '-y', ...flags, ...packages], env);
}

/** Runs an installer, and shows its hundreds of lines only if it fails. */
async function runQuietly(command, args, env) {
  const folder = mkdtempSync(join(tmpdir(), 'failover-lab-install-'));
  const log = join(folder, 'output.log');
  if ((await run(command, args, { env, log, minutes: 10 })) !== 0) console.error(readFileSync(log, 'utf8'));
  rmSync(folder, { recursive: true });
}

function hasApt() {
  return spawnSync('apt-get', ['--version'], { stdio: 'ignore' }).status === 0;
}

function playwrightHasItsOwn() {
  const ask = "console.log(require('playwright').chromium.executablePath())";
  const answer = spawnSync(process.execPath, ['-e', ask], { cwd: root, encoding: 'utf8', timeout: 30_000 });
  return answer.status === 0 && existsSync(answer.stdout.trim());
}
