/** The figures and the verdict of Compare, against what the Overview shows after two separate runs. */
import { expect, it } from 'vitest';
import type { Change } from '../domain/replay/changes.ts';
import { SIDES } from '../domain/replay/comparison.ts';
import type { Scenario, TimedAction } from '../domain/scenario.ts';
import { MINUTE, SECOND } from '../domain/units.ts';
import { businessImpactIn } from '../engine/answers/business-impact.ts';
import type { World } from '../engine/kernel/world.ts';
import { diceOf } from '../engine/testing/dice.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { runToCompletion } from '../../lib/slices.ts';
import { PRODUCT_DATACENTERS } from '../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import { applyChange } from './changes/apply.ts';
import { compareRuns, type ComparedRuns } from './compare.ts';
import { widestGapOf } from './widest-gap.ts';
import { provenOffersFor } from './offers.ts';
import { headless, headlessWith } from './testing/headless.ts';
import { finished, historyOf } from './testing/histories.ts';

const [REFERENCE] = PRODUCT_DATACENTERS;
const UNTIL = 20 * MINUTE;
const ofCluster = (kind: Change['kind']): Change => ({ kind, name: 'HVCLUSTER01' });
const on2025 = () => applyChange(REFERENCE, ofCluster('newestVersion')) as Scenario;
const powerLoss = (host: string, at = 4 * SECOND): TimedAction => ({
  at,
  do: 'injectFault',
  fault: 'nodePowerLoss',
  host,
});

const overviewOf = (world: World) => {
  const { incident } = runToCompletion(businessImpactIn(world));
  const waits = incident?.ending?.parts.filter(({ kind }) => kind !== 'slow') ?? [];
  return { ms: sumOf(waits, ({ ms }) => ms), cost: Math.round(incident?.cost ?? 0) };
};

it('given a random failure and change, then the wait and the cost of each side equal those of a separate run', () => {
  const changes: Change[] = [
    ...(['shorterIsolation', 'oneMoreNode', 'moreMemory'] as const).map(ofCluster),
    { kind: 'fullInstallation' },
    { kind: 'evacuation' },
  ];
  const outcomes = Array.from({ length: sampleSize(5, 100) }, (_, number) => {
    const seed = `figures/${number}`;
    const dice = diceOf(seed);
    const change = changes[number % changes.length];
    const scenario = {
      ...(change.kind === 'shorterIsolation' || dice.below(2) ? on2025() : REFERENCE),
      seed,
    };
    const orders = [powerLoss(`HVNODE0${1 + dice.below(4)}`, (1 + dice.below(200)) * SECOND)];
    const { comparison } = finished(
      compareRuns(historyOf(scenario, orders, UNTIL), change, UNTIL),
    ) as ComparedRuns;
    const file = { ...scenario, orders, expect: [], untilMs: UNTIL };
    const original = headless(file);
    const [left, right] = [original, headlessWith(file, change, original)].map(overviewOf);
    const shown = SIDES.map((side) => ({ ms: comparison[side].bar.ms, cost: comparison[side].cost }));
    expect.soft(shown, seed).toEqual([left, right]);
    const isAlike = (key: 'ms' | 'cost', min: number) =>
      Math.abs(left[key] - right[key]) < Math.max(min, Math.max(left[key], right[key]) / 20);
    expect
      .soft(comparison.verdict.outcome === 'same', seed)
      .toBe(isAlike('ms', 10 * SECOND) && isAlike('cost', 5));
    return comparison.verdict.outcome;
  });
  expect(outcomes).toEqual(expect.arrayContaining(['same', 'better']));
});

it('given a host that loses power on 2025, then the change against the longest phase is offered first, with the verdict of its comparison', () => {
  const history = historyOf(on2025(), [powerLoss('HVNODE02')], UNTIL);
  const changes = [
    ofCluster('oneMoreNode'),
    ofCluster('witness'),
    { kind: 'evacuation' } as const,
    ofCluster('shorterIsolation'),
  ];
  const offers = finished(provenOffersFor(history, UNTIL, changes));
  expect(offers.map(({ change, verdict }) => `${change.kind}: ${verdict.brief}`)).toEqual([
    expect.stringMatching(/^shorterIsolation: 3 min \d+ s less, \$\d+ less$/),
    expect.stringMatching(/^evacuation: No waiting, \$\d+ less$/),
    expect.stringMatching(/^oneMoreNode: No real difference/),
  ]);
  for (const { change, verdict } of offers)
    expect((finished(compareRuns(history, change, UNTIL)) as ComparedRuns).comparison.verdict).toEqual(
      verdict,
    );
});

it('given the outages of two sides, then the widest gap is the longest period in which their numbers differ most', () => {
  const spans = (...ends: number[]) => ends.map((to) => ({ from: 0, to: to * SECOND }));
  expect(widestGapOf(spans(100, 100), spans(30, 60))).toMatchObject({ from: 60 * SECOND, to: 100 * SECOND });
  expect(widestGapOf(spans(100), spans(95))).toBeUndefined();
});
