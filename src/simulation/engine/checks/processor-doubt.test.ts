import { describe, expect, it } from 'vitest';
import { runToCompletion } from '../../../lib/slices.ts';
import { MINUTE } from '../../domain/units.ts';
import { departures } from '../answers/forecast/departures.ts';
import { answer } from '../answers/queries.ts';
import { createEngine, reopenEngine, type Engine } from '../engine.ts';
import { ratings } from '../manage/placement/ratings.ts';
import { storedForm } from '../stored/form.ts';
import { datacenter } from '../testing/datacenters.ts';
import { accepted, hostNamed, vmNamed } from '../testing/run.ts';

const between = (from: string, to: string, cpuCompatibility = false): Engine => {
  const scenario = datacenter({ nodes: 2, vmsPerNode: 1, os: '2008R2' });
  for (const [i, family] of [from, to].entries()) scenario.hosts[i].cpu = { vendor: 'Intel', family };
  Object.assign(scenario.vms[0], { cpuCompatibility });
  return createEngine(scenario);
};

const doubtsOf = (engine: Engine) => {
  const [vm, from, to] = [vmNamed(engine, 'VM01'), hostNamed(engine, 'NODE1'), hostNamed(engine, 'NODE2')];
  return [
    answer(engine, 'migrationTargets', { vm })!.find(({ host }) => host === to)!.doubt,
    ratings(engine.world, { vms: [vm] }).items.find(({ host }) => host === to)!.doubt ?? null,
    runToCompletion(departures(engine.world, from, 'move'))!.items[0].doubt ?? null,
  ];
};

const validationOf = (engine: Engine) =>
  answer(engine, 'validation', { cluster: Object.values(engine.world.clusters)[0].id })!.tests.find(
    ({ name }) => name === 'Same processors',
  )!.findings[0].text;

describe('processors whose order is not known (R-81)', () => {
  it('given such a node, then targets, ratings, the evacuation and validation say so, and the migration succeeds', () => {
    const engine = between('Xeon Gold 6430', 'Xeon 6780E');
    const doubt =
      'It is not known whether the processors of NODE2 (Xeon 6780E) have all features of Xeon Gold 6430. The simulation assumes so, but a real migration may fail.';
    expect(doubtsOf(engine)).toEqual([doubt, doubt, doubt]);
    expect(validationOf(engine)).toContain('It is not known whether');

    const [vm, to] = [vmNamed(engine, 'VM01'), hostNamed(engine, 'NODE2')];
    accepted(engine, 'liveMigrate', { vm, to });
    engine.runUntil(5 * MINUTE);
    expect(engine.world.vms[vm].phase).toMatchObject({ kind: 'running', on: to });
  });

  it.each([
    ['a newer generation', 'Xeon Gold 5218', 'Xeon Gold 5318Y', false],
    ['an older generation', 'Xeon Gold 5318Y', 'Xeon Gold 5218', false],
    ['the same name', 'Xeon', 'Xeon', false],
    ['compatibility mode', 'Xeon Gold 6430', 'Xeon 6780E', true],
  ])('given %s, then nothing is in doubt', (_, from, to, isCompatible) => {
    expect(doubtsOf(between(from, to, isCompatible))).toEqual([null, null, null]);
  });
});

it.each([
  ['is on its way', 1_000],
  ['has moved', 5 * MINUTE],
])(
  'given a stored guest that %s to processors that were not known to be older, then it can be saved and restored there',
  (_, at) => {
    const before = between('Xeon Silver 4210', 'Xeon');
    const [vm, to] = [vmNamed(before, 'VM01'), hostNamed(before, 'NODE2')];
    accepted(before, 'liveMigrate', { vm, to });
    before.runUntil(at);
    const stored = structuredClone({ ...storedForm(before.world), version: 26 });
    stored.records.hosts[1].cpu.family = 'Xeon Silver 4110';

    const engine = reopenEngine(stored, null);
    engine.runUntil(10 * MINUTE);
    accepted(engine, 'saveVm', { vm });
    engine.runUntil(15 * MINUTE);
    accepted(engine, 'startVm', { vm });
    engine.runUntil(20 * MINUTE);
    expect(engine.world.vms[vm].phase).toMatchObject({ kind: 'running', on: to });
  },
);
