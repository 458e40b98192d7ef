import { describe, expect, it, vi } from 'vitest';
import { sharedPool } from '../lib/workers/shared-pool.ts';
import { rvtools, csv } from '../plan/risks/worker/testing/inventories.ts';
import { readArguments } from './arguments.ts';
import { runImport } from './run-import.ts';
import { runRisks } from './run-risks.ts';
import { runInTerminal } from './terminal.ts';
import { smallCase } from './testing/outside.ts';
import type { WithThreads } from './thread-pool.ts';

/** To load the engine into a thread takes seconds, and the test of `years` covers threads. */
const here: WithThreads = (_, work) => work(sharedPool());

const runRisksWith = async (
  options: string[],
  signal = new AbortController().signal,
  content: unknown = smallCase(),
) => {
  const read = readArguments(['weak-points', 'small.json', '--workers', '1', ...options]);
  if (!read.ok) throw new Error(read.reason);
  const [out, err]: string[][] = [[], []];
  const environment = {
    read: () => new TextEncoder().encode(JSON.stringify(content)),
    write: () => {},
    out: (line: string) => void out.push(line),
    err: (line: string) => void err.push(line),
  };
  return { code: await runRisks(read.value, environment, signal, here), out, err };
};

/** Returns the datacenter file that `import` writes for these sheets. */
const imported = async (sheets: Record<string, string>): Promise<unknown> => {
  let written = '';
  await runImport(['import', ...Object.keys(sheets), '--out', 'own.json'], {
    read: (file) => new TextEncoder().encode(sheets[file]),
    write: (_, text) => void (written = text),
    out: () => {},
    err: () => {},
  });
  return JSON.parse(written);
};

const GUESTS = [
  { name: 'mail', host: 'oak', size: 12 },
  { name: 'shop', host: 'elm', size: 12 },
];
const exportOf = (hostSize: number) => rvtools({ hosts: ['oak', 'elm'], hostSize, guests: GUESTS });
const listOf = (sizeGB: number) => ({ 'list.csv': csv(['Name', 'RAM GB'], ['mail', sizeGB]) });

describe('the command weak-points', () => {
  it.each([
    ['hosts with room', exportOf(96), true, 0],
    ['hosts without room', exportOf(20), false, 1],
    ['a list without hosts', listOf(4), null, 4],
    ['machines without the sheet of their hosts', { vInfo: exportOf(96).vInfo }, null, 4],
  ])('given an import of %s, then the exit code follows the verdict', async (_, sheets, survives, code) => {
    const result = await runRisksWith(['--singles', '--format', 'ndjson'], undefined, await imported(sheets));
    const { verdicts } = JSON.parse(result.out.at(-1)!) as { verdicts: { survives: boolean | null }[] };
    expect([verdicts.at(-1)!.survives, result.code]).toEqual([survives, code]);
  });

  it('given hosts without a cluster, then it exits with 1, as its headline says', async () => {
    const vms = (smallCase().vms as object[]).map((vm) => ({ ...vm, highlyAvailable: false }));
    const { code, out } = await runRisksWith(['--singles'], undefined, smallCase({ vms, clusters: [] }));
    expect([code, out[0]]).toEqual([1, expect.stringMatching(/^Does not survive the loss of a host/)]);
  });

  it('given a cluster that survives any host, then it exits with 0 despite other risks', async () => {
    const { code, out } = await runRisksWith([]);
    expect([code, out[0]]).toEqual([
      0,
      expect.stringMatching(/^Survives the loss of any one host\. Does not survive /),
    ]);
  });

  it('given a node without room for the machine of the other, then it exits with 1 and prints each case', async () => {
    const { code, out } = await runRisksWith([
      '--set',
      'vms.0.ramMB=8192',
      '--set',
      'hosts.1.ramMB=8192',
      '--singles',
      '--format',
      'ndjson',
    ]);
    const lines = out.map((line) => JSON.parse(line) as { kind: string });
    const cases = lines.filter(({ kind }) => kind === 'case').length;
    expect([code, lines[0], lines.at(-1)]).toMatchObject([
      1,
      { subject: 'NODE1', verdict: 'down', reasons: [{ kind: 'memory', vms: ['SQL01'] }] },
      { kind: 'total', failsWithOneHost: true, cases, played: cases },
    ]);
  });

  it('given a bad file, then it exits with 2 and prints no result', async () => {
    expect(await runRisksWith(['--set', 'hosts.1.ramMB=none'])).toMatchObject({ code: 2, out: [] });
  });

  it('given an inventory, then it says how to import it, and says so for no other bad file', async () => {
    const machines = [{ Name: 'SQL01', State: 2, MemoryAssigned: 2 ** 32, ComputerName: 'HV1' }];
    const { code, err } = await runRisksWith([], undefined, machines);
    expect([code, err.at(-1)]).toEqual([2, expect.stringContaining('"import small.json --out own.json"')]);
    expect((await runRisksWith(['--set', 'hosts.1.ramMB=none'])).err).toHaveLength(1);
  });

  it('given output that cannot be written, then it never exits with a verdict that it has not reached', async () => {
    const on = vi.spyOn(process.stdout, 'on').mockReturnThis();
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
    vi.spyOn(process, 'once').mockReturnThis();
    vi.spyOn(console, 'error').mockReturnValue();
    await runInTerminal(['weak-points', 'missing.json']);
    const onError = on.mock.calls[0][1] as (error: unknown) => void;
    for (const code of ['EPIPE', 'ENOSPC']) onError({ code });
    const exits = [...exit.mock.calls];
    vi.restoreAllMocks();
    expect(exits).toEqual([[3]]);
  });

  it('given a cancel, then its exit code is no verdict', async () => {
    expect(await runRisksWith([], AbortSignal.abort())).toMatchObject({ code: 130, err: ['Canceled.'] });
  });
});
