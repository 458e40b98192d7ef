import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { SERVICE_ANSWERS } from '../../../learn/worker/redaction/services.ts';
import { openDatacenter, type Opened } from '../testing/datacenter.ts';
import { faultIn } from '../testing/faults.ts';
import { flowOf } from './flow.ts';
import { serviceTilesOf } from './service-tiles.ts';

const drawn = (lab: Opened, { count = 6, isRedacted = false } = {}) => {
  const state = { ...lab.state(), isRedacted };
  const work = answer(lab.engine, 'work', {});
  const { services } = isRedacted ? SERVICE_ANSWERS.work(work) : work;
  const tiles = serviceTilesOf(services, state, { count, isPlain: false });
  const flow = flowOf(state, tiles, [...state.tables.hosts.keys()]);
  const { vms, networks, arrays, sites } = lab.engine.world;
  const nameOf = (id: string | null) => ({ ...vms, ...networks, ...arrays, ...sites })[id!]?.name;
  return {
    ...flow,
    tiles,
    words: tiles.map(({ title, counts, notes }) => [title, counts[0], notes[0]].filter(Boolean).join(', ')),
    piles: flow.ways
      .filter(({ piled }) => piled > 0)
      .map(({ to, piled, tone }) => `${nameOf(to)} ${piled} ${tone}`),
  };
};

/** The names of the things at which work piles up, each with the tone of its pile. */
const causesIn = (lab: Opened): string[] => [
  ...new Set(drawn(lab).piles.map((pile) => pile.replace(/ \d+ /, ' '))),
];

const failover = (ms: number): Opened => {
  const lab = openDatacenter('reference');
  kill(lab.engine, 'HVNODE02');
  lab.after(ms);
  return lab;
};

describe('work that flows in the reference datacenter', () => {
  it('given all is well, then five services and the rest have up to eight persons, and nothing waits', () => {
    const { words, tiles, piles, beats } = drawn(openDatacenter('reference'));
    expect(words).toEqual([
      'Mail, 98',
      'Files, 65',
      'Intranet, 22',
      'Order processing, 33',
      'Web shop, 38',
      '3 more',
    ]);
    expect(tiles.map(({ people }) => people)).toEqual([8, 5, 2, 3, 3, 7]);
    expect(piles).toEqual([]);
    expect(beats.map(({ from, to }) => `${from} ${to}`)).toEqual([
      'host:1 host:2',
      'host:2 host:3',
      'host:3 host:4',
    ]);
  });

  it('given the busiest hour, then at most 24 dots move', () => {
    const { ways } = drawn(openDatacenter('reference', { startsAt: '2008-11-04T10:30:00' }));
    expect(sumOf(ways, ({ dots }) => dots)).toBeLessThanOrEqual(24);
  });

  it('given heartbeats are missed, then each runs toward the dead node, and the others pass it', () => {
    const { beats } = drawn(failover(3 * SECOND));
    expect(beats).toMatchObject([
      { from: 'host:1', to: 'host:3', everyMs: 5_000 },
      { from: 'host:3', to: 'host:2', everyMs: 1_000 },
      { from: 'host:3', to: 'host:4', everyMs: 5_000 },
    ]);
  });

  it('given the machines boot, then work piles up at those that are needed', () => {
    const { words, piles } = drawn(failover(25 * SECOND));
    expect(words.slice(2)).toEqual([
      'Intranet, 22 waiting, Waits for Order database',
      'Order processing, 33 waiting, Waits for Order database',
      'Web shop, 38, 2 of 3 machines',
      'Till import, Waits for VM-LGY01',
    ]);
    expect(piles).toEqual(['VM-SQL01 5 error', 'VM-SQL01 8 error', 'VM-LGY01 3 error']);
  });

  it('given the database is back, then the piles wait at the machines of the services, drain in 2 s, and leave 10 s of green', () => {
    const lab = failover(0);
    while (lab.engine.world.vms[vmNamed(lab.engine, 'VM-SQL01')].outage) lab.engine.step();
    lab.after(20 * SECOND);
    expect(drawn(lab).words[2]).toMatch(/Reconnects in 40\ss$/);
    expect(drawn(lab).piles).toEqual(['VM-SP01 6 error', 'VM-APP01 9 error']);
    lab.after(41 * SECOND);
    expect(drawn(lab).piles).toEqual(['VM-SP01 3 good', 'VM-APP01 5 good']);
    lab.after(SECOND);
    expect([drawn(lab).piles, drawn(lab).tiles[2].tone]).toEqual([[], 'good']);
    lab.after(8 * SECOND);
    expect(drawn(lab).tiles[2].tone).toBe('ok');
  });

  it('given a dead switch, then all work waits before it', () => {
    const lab = openDatacenter('reference');
    const { id } = Object.values(lab.engine.world.networks).find(({ name }) => name === 'VM traffic')!;
    lab.inject({ kind: 'networkDown', network: id });
    lab.after(30 * SECOND);
    const { ways, cut, tiles } = drawn(lab);
    expect(new Set(ways.map(({ to }) => to))).toEqual(new Set([id]));
    expect(cut).toHaveLength(4);
    expect(tiles[0].notes[0]).toBe('Waits for network');
  });

  it.each([10, 90])('given an array that died %i s ago, then users wait for storage', (seconds) => {
    const lab = openDatacenter('reference');
    lab.inject({ kind: 'arrayDown', array: 'array:1' });
    lab.after(seconds * SECOND);
    expect(new Set(drawn(lab).tiles.map(({ notes }) => notes[0]))).toEqual(new Set(['Waits for storage']));
    expect(causesIn(lab)).toEqual(['MD3000i error']);
  });

  it('given a slow array, then work continues, and queues at the array', () => {
    const lab = openDatacenter('reference');
    lab.inject({ ...faultIn(lab, 'arraySlow'), percent: 10 } as Fault);
    lab.after(60 * SECOND);
    expect(causesIn(lab)).toEqual(['MD3000i warning']);
    expect(drawn(lab).tiles[0].notes).toEqual(['Slow']);
    expect(new Set(drawn(lab, { isRedacted: true }).ways.map(({ to }) => to))).toEqual(new Set([null]));
  });

  it('given a phone, then a failure does not change which services have a tile', () => {
    const keysIn = (lab: Opened) => drawn(lab, { count: 3 }).tiles.map(({ key }) => key);
    expect(keysIn(failover(25 * SECOND))).toEqual(keysIn(openDatacenter('reference')));
  });

  it('given a drill, then no way leads to a machine, no heartbeat is drawn, and no tile names a cause', () => {
    const { ways, beats, tiles } = drawn(failover(25 * SECOND), { isRedacted: true });
    expect(new Set(ways.map(({ to }) => to))).toEqual(new Set([null]));
    expect(beats).toEqual([]);
    expect(tiles[3]).toMatchObject({ tone: 'error', waiting: 3, notes: ['Unavailable'] });
    expect(JSON.stringify(tiles)).not.toMatch(/vm:|host:|VM-|database/);
  });
});

it.each([
  ['replica', 60, 'Site A error'],
  ['four-in-two-sites', 60, 'Site A error'],
  ['four-in-two-sites', 280, 'Site A error'],
  ['two-sites', 60, 'Site A error'],
] as const)('given %s, %i s after Site A was lost, then work waits at %s', (name, seconds, cause) => {
  const lab = openDatacenter(name);
  lab.inject({ kind: 'siteLoss', site: 'site:1' } as Fault);
  lab.after(seconds * SECOND);
  expect(causesIn(lab)).toEqual([cause]);
});

it('given a plain audience, then the tiles say who waits without counts, because services share their users', () => {
  const lab = failover(10_000);
  const { services } = answer(lab.engine, 'work', {});
  const tiles = serviceTilesOf(services, lab.state(), { count: 6, isPlain: true });
  expect(new Set(tiles.flatMap(({ counts }) => counts))).toEqual(new Set(['waiting']));
});

it.each([6, 3])(
  'given %i tiles, then the service of a guest cluster has one, beside the costliest',
  (count) => {
    const lab = openDatacenter('fuel-company');
    const keys = () => drawn(lab, { count }).tiles.map(({ key }) => key);
    const before = keys();
    expect(before.slice(0, 2)).toEqual(['Web shop', 'Fuel cards']);
    kill(lab.engine, 'HVNODE03');
    for (const seconds of [20, 200]) {
      lab.after(seconds * SECOND);
      expect(keys()).toEqual(before);
    }
  },
);

it('given a database has migrated live, then the green wires of all its services end at the database', () => {
  const lab = openDatacenter('r2-shared-volumes');
  const vm = vmNamed(lab.engine, 'R2-SQL01');
  const { hosts, vms } = lab.engine.world;
  Object.values(hosts).some(({ id }) => lab.engine.order('liveMigrate', { vm, to: id }).ok);
  while (vms[vm].migration) lab.engine.step();
  lab.after(SECOND);
  expect(new Set(drawn(lab).ways.flatMap(({ tone, to }) => (tone === 'good' ? to : [])))).toEqual(
    new Set([vm]),
  );
});
