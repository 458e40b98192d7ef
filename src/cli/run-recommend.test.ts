import { describe, expect, it } from 'vitest';
import { hostRows, machineRows, sheetOf } from '../plan/options/worker/testing/exports.ts';
import { PRESETS } from '../simulation/domain/targets/targets.ts';
import { readArguments } from './arguments.ts';
import { runRecommend } from './run-recommend.ts';
import { smallCase } from './testing/outside.ts';
import { FAILURE_KINDS } from '../simulation/domain/failures/strike.ts';

const recommend = async (options: string[], more = {}) => {
  const [out, err, statuses]: string[][] = [[], [], []];
  const read = readArguments(['recommend', 'small.json', ...options]);
  if (!read.ok) return { code: 2, out, err: [read.reason], statuses };
  const code = await runRecommend(read.value, {
    read: () =>
      new TextEncoder().encode(
        JSON.stringify({ ...smallCase(), backupStores: [{ name: 'Backup', outside: true }], ...more }),
      ),
    write: () => {},
    out: (line) => void out.push(line),
    err: (line) => void err.push(line),
    progress: (status) => void statuses.push(status),
  });
  return { code, out, err, statuses };
};

type Line = { name: string; price: number; missed: string[]; recommended: boolean };

describe('the command recommend', () => {
  it('given a preset, then each design is a line, and the cheapest without a miss is recommended', async () => {
    const { code, out, statuses } = await recommend(['--targets', 'standard', '--format', 'ndjson'], {
      targets: PRESETS.basic.targets,
    });
    const lines = out.map((line) => JSON.parse(line) as Line).toSorted((a, b) => a.price - b.price);
    expect(code).toBe(0);
    expect(statuses[0]).toMatch(/^Comparing options: /);
    expect(lines[0]).toMatchObject({
      name: 'A way back',
      missed: expect.arrayContaining(['host', 'patching']) as unknown,
    });
    expect(Object.keys(JSON.parse(out[0]).failures as object)).toEqual([...FAILURE_KINDS, 'fire']);
    expect(lines.filter((it) => it.recommended)).toEqual([lines.find((it) => it.missed.length === 0)]);
  });

  it('given targets in the file that no design meets, then it says so, and exits with 1', async () => {
    const { code, out } = await recommend([], { targets: { ...PRESETS.standard.targets, hostMinutes: 0 } });
    expect([code, out[0]]).toEqual([1, expect.stringMatching(/^No option meets all targets/)]);
  });

  it('given a file without a backup store, then a store is bought, and it says what to add', async () => {
    const { code, out } = await recommend(['--targets', 'basic'], { backupStores: undefined });
    expect([code, out]).toEqual([
      0,
      expect.arrayContaining(['- We have no backup store yet. None is entered.']),
    ]);
    expect(out).toContainEqual(expect.stringContaining('write "backupStores"'));
  });

  it('given an owner, then the text names the changes of the proposal', async () => {
    const { out } = await recommend(['--targets', 'basic', '--keep', 'nothing'], { alreadyOwned: true });
    expect(out).toContainEqual(expect.stringMatching(/^- Give up the cluster/));
  });

  it('given an owner who keeps the storage, then the cheaper host with local disks is not recommended', async () => {
    const linesWith = async (keep: string) => {
      const options = ['--targets', 'basic', '--keep', keep, '--format', 'ndjson'];
      return (await recommend(options, { alreadyOwned: true })).out.map((line) => JSON.parse(line) as Line);
    };
    const free = (await linesWith('nothing')).find((it) => it.recommended);
    const kept = await linesWith('storage');
    expect(kept.find((it) => it.recommended)!.price).toBeGreaterThan(free!.price);
  });

  it.each([
    [[], 'has no targets'],
    [['--targets', 'gold'], '--targets is gold'],
    [['--targets', 'basic', '--keep', 'hosts'], '--keep is hosts'],
    [['--targets', 'basic', '--keep', 'storage'], 'needs hardware that is owned'],
    [['--targets', 'basic', '--workers', '0'], '--workers is 0'],
  ])('given %j, then it is refused', async (options, reason) => {
    const { code, out, err } = await recommend(options);
    expect([code, out]).toEqual([2, []]);
    expect(err[0]).toContain(reason);
  });
});

describe('given inventory files', () => {
  const files: Record<string, string> = {
    'vInfo.csv': sheetOf(machineRows(4, 2)),
    'vHost.csv': sheetOf(hostRows(2)),
  };
  const run = async (...answers: string[]) => {
    const lines: string[] = [];
    const options = answers.flatMap((it) => ['--answer', it]);
    const read = readArguments(['recommend', ...Object.keys(files), '--targets', 'standard', ...options]);
    if (!read.ok) throw new Error(read.reason);
    const print = (line: string) => void lines.push(line);
    const code = await runRecommend(read.value, {
      read: (name) => new TextEncoder().encode(files[name]),
      write: () => {},
      out: print,
      err: print,
    });
    return { code, text: lines.join('\n') };
  };

  it('when one deciding fact is open, then it prints its answers, the range and the conditions', async () => {
    const { code, text } = await run('paths=two', 'one-site=yes', 'renewal=9000');
    expect(code).toBe(0);
    expect(text).toMatch(
      /^So far, meeting all targets costs \$[\d,]+ to \$[\d,]+ over three years\.\nAnswer 1.question/,
    );
    expect(text).toMatch(
      /--answer switches=two {2}Yes: adds nothing\n +--answer switches=one {2}No: adds \$/,
    );
    expect(text).toContain('- VMware HA is turned on. [ha]');
  });

  it('when an answer is impossible, then it names the possible ones', async () => {
    expect(await run('switches=three')).toEqual({
      code: 2,
      text: '--answer switches=three is not possible. Choose one of two, one.',
    });
  });
});
