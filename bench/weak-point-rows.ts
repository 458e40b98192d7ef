/** The processor time of `failover-lab weak-points` and `recommend`, for the whole process. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { benchFile, type Size } from './datacenter.ts';
import { infoRow, type Row } from './row.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

const START = `import { runInTerminal } from './runner.js';
process.exitCode = await runInTerminal(process.argv.slice(2));
const { user, system } = process.cpuUsage();
console.log(JSON.stringify({ kind: 'processor', seconds: (user + system) / 1e6 }));`;

/** Bundled as in the package. In a checkout, each thread would first translate a thousand files. */
const buildRunner = (folder: string): void => {
  const options = ['--config', 'vite.runner.config.ts', '--outDir', folder, '--logLevel', 'error'];
  execFileSync(process.execPath, ['node_modules/vite/bin/vite.js', 'build', ...options], { cwd: root });
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'start.js'), START);
};

/** Runs the command line in `folder`, and returns its lines of output and its processor time. */
const run = async (folder: string, args: string[]) => {
  const { stdout } = spawn(process.execPath, ['start.js', ...args], {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const lines: string[] = [];
  for await (const line of createInterface(stdout)) lines.push(line);
  if (lines.length < 2) throw new Error(`${args.join(' ')} did not finish.`);
  return { lines, seconds: (JSON.parse(lines.at(-1)!) as { seconds: number }).seconds };
};

const measure = async (folder: string, size: Size, options: string[]) => {
  writeFileSync(join(folder, 'datacenter.json'), JSON.stringify(benchFile(size)));
  const args = ['weak-points', 'datacenter.json', '--format', 'ndjson', '--workers', '2', ...options];
  const { lines, seconds } = await run(folder, args);
  if (!lines.at(-2)!.startsWith('{"kind":"total"')) throw new Error('The analysis did not finish.');
  return { seconds, cases: lines.filter((line) => line.startsWith('{"kind":"case"')).length };
};

/** Imports one cluster of machines of three sizes, from a list of machines alone. */
const importCluster = (folder: string, { hosts, vms }: Size): string => {
  const rows = Array.from(
    { length: vms },
    (_, i) => `app${i},poweredOn,2,${2_048 << (i % 3)},Prod,esx${i % hosts}`,
  );
  writeFileSync(join(folder, 'vInfo.csv'), ['VM,Powerstate,CPUs,Memory,Cluster,Host', ...rows].join('\n'));
  const args = ['start.js', 'import', 'vInfo.csv', '--out', `${vms}.json`];
  execFileSync(process.execPath, args, { cwd: folder, stdio: 'ignore' });
  return `${vms}.json`;
};

const growthRows = async (folder: string): Promise<Row[]> => {
  const files = [
    importCluster(folder, { hosts: 10, vms: 160 }),
    importCluster(folder, { hosts: 40, vms: 1_600 }),
  ];
  const rows: Row[] = [];
  for (const [command, ...options] of [['weak-points'], ['recommend', '--targets', 'standard']]) {
    const secondsFor = async (file: string) =>
      (await run(folder, [command, file, '--workers', '1', ...options])).seconds;
    const [small, large] = [await secondsFor(files[0]), await secondsFor(files[1])];
    const how = `${large.toFixed(1)} s on 40 hosts, ${small.toFixed(1)} s on 10; one worker`;
    rows.push({ ...infoRow(`${command}, 1,600 VMs relative to 160`, large / small, 'times', how), goal: 6 });
  }
  return rows;
};

const SMALL = { hosts: 16, vms: 256 };

const RUNS = [
  { what: '16 hosts and 256 VMs, single failures', size: SMALL, options: ['--singles'], must: 4 },
  { what: '16 hosts and 256 VMs, with pairs and maintenance', size: SMALL, options: [], must: 20 },
  {
    what: '64 hosts and 2,500 VMs, single failures',
    size: { hosts: 64, vms: 2_500 },
    options: ['--singles'],
    must: 120,
  },
];

export const weakPointRows = async (quick: boolean): Promise<Row[]> => {
  const folder = mkdtempSync(join(tmpdir(), 'failover-lab-bench-'));
  try {
    buildRunner(folder);
    const rows: Row[] = [];
    for (const { what, size, options, must } of quick ? RUNS.slice(0, 1) : RUNS) {
      const { seconds, cases } = await measure(folder, size, options);
      rows.push({
        ...infoRow(`weak points, ${what}`, seconds, 's', `${cases} cases, both threads`),
        must,
        goal: must / 2,
      });
    }
    return quick ? rows : [...rows, ...(await growthRows(folder))];
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};
