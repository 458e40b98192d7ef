/**
 * Packs the project, installs the package into an empty folder outside the checkout, and uses it there: the headless
 * runner, then the app in Chromium. npm works offline, so the check fails when the package needs another one.
 */
import { chromium } from '@playwright/test';
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { once } from 'node:events';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Lab } from '../e2e/console.ts';
import playwright from '../playwright.config.ts';
import { workbookOf } from '../src/lib/tables/testing/written.ts';
import { root } from './toolchain.mjs';

const windows = process.platform === 'win32';
const folder = mkdtempSync(join(tmpdir(), 'failover-lab-package-'));
const installed = join(folder, 'node_modules', 'failover-lab');

/** Without the Node and the tools of the checkout, which a user of the package does not have. */
const env = {
  ...process.env,
  PATH: (process.env.PATH ?? '')
    .split(delimiter)
    .filter((place) => !place.startsWith(join(root, 'node_modules')))
    .join(delimiter),
};

const npm = (cwd: string, ...args: string[]): void => {
  execFileSync('npm', [...args, '--loglevel=error'], { cwd, env, shell: windows, stdio: 'inherit' });
};

/** The command as its user's shell finds it. On Windows that is a batch file, which would hide the process. */
const command = (...args: string[]): [string, string[]] =>
  windows
    ? ['node', [join(installed, 'scripts', 'failover-lab.mjs'), ...args]]
    : [join(folder, 'node_modules', '.bin', 'failover-lab'), args];

const runCommand = (...args: string[]) => {
  const [program, all] = command(...args);
  const { status, stdout, stderr } = spawnSync(program, all, { cwd: folder, env, encoding: 'utf8' });
  return { status, stdout, stderr };
};

type PackageJson = { name: string; version: string };

const install = (): void => {
  const { name, version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as PackageJson;
  const tarball = `${name}-${version}.tgz`;
  mkdirSync(join(root, 'test-results'), { recursive: true });
  npm(root, 'pack', '--silent', '--pack-destination', 'test-results');
  copyFileSync(join(root, 'test-results', tarball), join(folder, tarball));
  writeFileSync(join(folder, 'package.json'), '{ "private": true }\n');
  npm(folder, 'install', '--offline', '--no-audit', '--no-fund', `./${tarball}`);
  console.log(`${tarball}: ${(statSync(join(folder, tarball)).size / 1e6).toFixed(2)} MB`);
};

const checkContents = (): void => {
  const packages = readdirSync(join(folder, 'node_modules')).filter((name) => !name.startsWith('.'));
  assert.deepEqual(packages, ['failover-lab'], 'nothing else is installed');
  const expected = ['LICENSE', 'README.md', 'dist', 'dist-lab', 'package.json', 'scripts'];
  assert.deepEqual(readdirSync(installed).toSorted(), expected);
  const licenses = readFileSync(join(installed, 'dist', 'licenses.md'), 'utf8');
  for (const name of ['react', 'chevrotain'])
    assert.ok(licenses.includes(`## ${name} - `), `license of ${name}`);
  assert.ok(readdirSync(join(installed, 'dist')).includes('failover-lab.html'), 'the one file');
  const files = readdirSync(installed, { recursive: true, encoding: 'utf8' });
  assert.deepEqual(
    files.filter((name) => /\.(map|ts|tsx)$/.test(name)),
    [],
  );
};

const checkRunner = (): void => {
  const example = join(root, 'scenarios', 'quick-migration');
  const trace = readFileSync(join(example, 'trace.txt'), 'utf8');
  const run = runCommand('run', join(example, 'case.json'));
  assert.deepEqual([run.status, run.stdout], [0, trace], run.stderr);
  assert.equal(runCommand('validate', join(installed, 'dist', 'datacenters', 'reference.json')).status, 0);
  const script = 'Start-Sleep 60; (Get-ClusterNode | Sort-Object Name | Group-Object State).Name';
  const shell = runCommand('shell', join(example, 'case.json'), '--command', script);
  assert.deepEqual([shell.status, shell.stdout], [0, 'Up\n'], shell.stderr);

  const rows = [
    ['Name', 'Memory (GB)'],
    ['web', 4],
  ];
  writeFileSync(join(folder, 'list.xlsx'), workbookOf({ Servers: rows }));
  const imported = runCommand('import', 'list.xlsx', '--out', 'own.json', '--format', 'ndjson');
  assert.match(imported.stdout, /"machines":1,.*"memoryMB":4096\}\n$/, imported.stderr);
  assert.equal(runCommand('run', 'own.json').status, 0);

  writeFileSync(join(folder, 'broken.json'), '{');
  const broken = runCommand('run', 'broken.json');
  assert.equal(broken.status, 2);
  assert.match(broken.stderr, /^broken\.json: /);
  assert.match(runCommand('run').stderr, /usage: failover-lab /);
  const unknown = runCommand('rnu', 'broken.json');
  assert.equal(unknown.status, 2);
  assert.match(unknown.stderr, /no command "rnu"/);
};

/** Opens the app at an address, takes a node of the reference datacenter down, and waits for the failover. */
const failOver = async (baseURL: string): Promise<void> => {
  const browser = await chromium.launch(playwright.use?.launchOptions);
  try {
    const page = await browser.newPage({ baseURL, viewport: playwright.use?.viewport });
    page.setDefaultTimeout(playwright.timeout!);
    const lab = await Lab.visit(page);
    await lab.show('Virtual Machines');
    assert.equal(await lab.cell('Virtual Machines', 'VM-DC02', 'Host'), 'HVNODE02');
    await lab.killNode('HVNODE02');
    await lab.setSpeed('100');
    const vm = lab.row('Virtual Machines', 'VM-DC02');
    await vm
      .getByRole('gridcell', { name: /^HVNODE0[134]$/ })
      .first()
      .waitFor();
  } finally {
    await browser.close();
  }
};

const checkApp = async (): Promise<void> => {
  const [program, args] = command('--port', '0');
  const server = spawn(program, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    const output = createInterface(server.stdout);
    const [line] = (await Promise.race([once(output, 'line'), once(output, 'close')])) as string[];
    const address = /http:\S+/.exec(line ?? '')?.[0];
    assert.ok(address, `the command prints its address, not: ${line}`);
    assert.match(await (await fetch(`${address}manual/`)).text(), /<h1 id="manual">/);
    await failOver(address);
  } finally {
    server.kill();
  }
};

try {
  install();
  checkContents();
  checkRunner();
  await checkApp();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
