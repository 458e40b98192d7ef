import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { KINDS, type Kind } from '../../domain/records.ts';
import { parseScenarioText } from '../../scenario/parse.ts';
import { createEngine } from '../engine.ts';
import { checkInvariants } from '../invariants.ts';
import { stateHash } from '../kernel/hash.ts';
import { WORLD_VERSION } from '../kernel/world.ts';
import { storedForm, type StoredWorld } from './form.ts';
import { readWorld } from './read.ts';

const read = parseScenarioText(
  readFileSync(new URL('../../../../scenarios/checkpoints/case.json', import.meta.url), 'utf8'),
);
if (!read.ok) throw new Error('the case is a datacenter file');
const { scenario } = read;

/** A datacenter with a machine that has a checkpoint, a migration under way and a host that lost power. */
const stored = (): StoredWorld => {
  const engine = createEngine(scenario);
  const vm = Object.values(engine.world.vms).find(({ group, phase }) => group && phase.kind === 'running')!;
  engine.order('createCheckpoint', { vm: vm.id, checkpoint: 'Before SP2', description: '' });
  engine.runUntil(120_000);
  const to = Object.values(engine.world.nodes).find(({ host }) => host !== vm.lastHost)!.host;
  engine.order('quickMigrate', { vm: vm.id, to });
  engine.runUntil(123_000);
  engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: to } });
  return storedForm(engine.world);
};

type Plain = Record<string, unknown>;
/** The record, or what of it is looked at. */
type Part = (record: Plain) => Plain[];
const itself: Part = (record) => [record];
const within =
  (list: string): Part =>
  (record) =>
    record[list] as Plain[];

const partsIn = (records: StoredWorld['records'], kind: Kind, part: Part): Plain[] =>
  (records[kind] as unknown as Plain[]).flatMap(part);

describe('a datacenter that an older version stored', () => {
  // One field of each type that has a default: as if it had been added since.
  it.each<[Kind, string, Part, unknown]>([
    ['clusters', 'forced', itself, null],
    ['networks', 'down', itself, false],
    ['hosts', 'guestLink', itself, true],
    ['hosts', 'failed', within('nics'), false],
    ['nodes', 'paused', itself, false],
    ['components', 'epoch', itself, expect.any(Number)],
    ['arrays', 'autoFailback', itself, true],
    ['luns', 'stolen', itself, false],
    ['groups', 'stranded', itself, false],
    ['resources', 'retryAt', itself, null],
    ['vms', 'connected', itself, true],
    ['vms', 'parent', within('disks'), null],
    ['vms', 'deleted', within('checkpoints'), false],
    ['flows', 'done', itself, 0],
    ['migrations', 'endedAt', itself, null],
    ['jobs', 'error', itself, null],
    ['jobs', 'endedAt', within('steps'), null],
    ['servers', 'stopped', itself, []],
  ])('given %s without %s, when this version opens it, then they have it', (kind, field, part, value) => {
    const state = stored();
    const parts = partsIn(state.records, kind, part);
    expect(parts.length).toBeGreaterThan(0);
    for (const one of parts) delete one[field];
    const world = readWorld(state, scenario, WORLD_VERSION + 1);
    const opened = Object.values(world[kind]) as unknown as Plain[];
    for (const one of opened.flatMap(part)) expect(one[field]).toEqual(value);
    expect(checkInvariants(world)).toEqual([]);
  });

  it('given a field that only the datacenter file knows, when it is missing, then it has what the file says', () => {
    const state = stored();
    for (const host of state.records.hosts) delete (host as Partial<typeof host>).model;
    const world = readWorld(state, scenario, WORLD_VERSION + 1);
    expect(Object.values(world.hosts).map(({ model }) => model)).toEqual(
      scenario.hosts.map(({ model }) => model),
    );
  });

  it('given a field that records no longer have, when it is opened, then it is gone', () => {
    const state = stored();
    for (const kind of KINDS) for (const one of state.records[kind]) Object.assign(one, { former: 1 });
    const world = readWorld(state, scenario, WORLD_VERSION + 1);
    for (const kind of KINDS)
      for (const one of Object.values(world[kind])) expect(one).not.toHaveProperty('former');
  });

  it('given one of this version, when it is opened, then it is the same', () => {
    const engine = createEngine(scenario);
    engine.runUntil(60_000);
    const { world } = engine;
    expect(stateHash(readWorld(storedForm(world), null))).toBe(stateHash(world));
  });
});
