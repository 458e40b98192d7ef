import { describe, expect, it } from 'vitest';
import { createEngine } from '../../engine/engine.ts';
import { storedForm } from '../../engine/stored/form.ts';
import { datacenter } from '../../engine/testing/datacenters.ts';
import type { Saved } from '../../protocol/saved.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { toFile } from '../../scenario/to-file.ts';
import { save } from '../timeline/saved.ts';
import { readFile } from './saved-file.ts';
import { savedFile } from './to-saved-file.ts';

const read = parseScenario(toFile(datacenter({ nodes: 3, vmsPerNode: 2 })));
if (!read.ok) throw new Error('it is a datacenter');
const { scenario } = read;

const lived = (): Saved => {
  const engine = createEngine(scenario);
  engine.runUntil(60_000);
  const record = { version: 12, build: 'a', run: 1, scenario, exact: true };
  return save({ record, entries: [], engine }, storedForm);
};

type Plain = Record<string, unknown>;
/** The file as it comes from a disk, changed at one place. */
const fileWith = (path: string, value: unknown): Plain => {
  const file = JSON.parse(JSON.stringify(savedFile(scenario, lived()))) as Plain;
  const parts = path.split('.');
  const last = parts.pop()!;
  const place = parts.reduce<Plain>((at, part) => at[part] as Plain, file);
  place[last] = value;
  return file;
};

describe('a saved datacenter as a file', () => {
  it('given a node whose isolation has ended, when it is read, then it opens', async () => {
    expect(await readFile(fileWith('state.records.nodes.0.isolation', null))).toMatchObject({ ok: true });
  });

  it('given one that was saved, when it is read, then it is the same', async () => {
    const past = lived();
    const text = JSON.stringify(savedFile(scenario, past));
    expect(await readFile(JSON.parse(text))).toEqual({
      ok: true,
      scenario,
      past: JSON.parse(JSON.stringify(past)),
    });
  });

  it('given a name that shows nothing, when it is read, then it is refused in a new file and kept in a saved one', async () => {
    const name = '\u200B';
    expect(await readFile({ ...toFile(scenario), name })).toMatchObject({ problems: [{ field: 'name' }] });
    expect(await readFile(fileWith('datacenter.name', name))).toMatchObject({ ok: true });
  });

  it.each([
    [{ name: 'pauseVm', args: { vm: 42 } }, 'actions[0].args.vm', 'This field cannot be 42.'],
    [{ name: 'pauseVm', args: {} }, 'actions[0].args.vm', 'This field is missing.'],
    [{ name: 'pauze', args: {} }, 'actions[0].name', 'This field cannot be "pauze".'],
  ])(
    'given the action %j, when it is read, then the refusal has the field and its value',
    async (action, field, reason) => {
      expect(await readFile(fileWith('actions', [{ at: 0, ...action }]))).toMatchObject({
        problems: [{ field, reason: expect.stringContaining(reason) }],
      });
    },
  );

  it('given a plain datacenter file, when it is read, then nothing has happened to it', async () => {
    expect(await readFile(toFile(scenario))).toEqual({ ok: true, scenario, past: null });
  });

  it.each<[string, unknown]>([
    ['actions', [{ at: 0, name: 'cloneVm', args: {} }]],
    ['datacenter.satellites', []],
    ['format', 'failover-lab/saved-2'],
  ])(
    'given a newer version and %s that is %j, when it is read, then it asks for an update',
    async (path, value) => {
      expect(await readFile({ ...fileWith(path, value), version: 999 })).toMatchObject({
        problems: [
          { reason: expect.stringContaining('newer version'), next: expect.stringMatching(/^Update/) },
        ],
      });
    },
  );

  it.each<[string, unknown, string]>([
    ['datacenter', null, 'datacenter'],
    ['datacenter.hosts', 'three', 'datacenter.hosts'],
    ['at', -1, 'at'],
    ['at', 'noon', 'at'],
    ['actions', {}, 'actions'],
    ['actions', [null], 'actions[0]'],
    ['state.now', null, 'state.now'],
    ['state.pending', 'soon', 'state.pending'],
    ['state.records', {}, 'state.records.clusters'],
    ['state.records.vms.0.phase', { kind: 'asleep', since: 0 }, 'state.records.vms[0].phase.kind'],
    ['state.records.hosts.0.ramMB', '<b>much</b>', 'state.records.hosts[0].ramMB'],
    ['state.records.luns.0.id', '__proto__', 'state.records.luns[0].id'],
  ])(
    'given %s that is %j, when it is read, then it is refused and the place is named',
    async (path, value, field) => {
      expect(await readFile(fileWith(path, value))).toMatchObject({ ok: false, problems: [{ field }] });
    },
  );
});
