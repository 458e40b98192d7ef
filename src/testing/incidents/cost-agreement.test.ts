import { expect, it } from 'vitest';
import { amountText } from '../../simulation/domain/business-figures/amount-text.ts';
import type { Scenario, TimedAction } from '../../simulation/domain/scenario.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { intervalsIn } from '../../simulation/engine/business/services/states.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { createSeekableRun } from '../../present/story/seekable-run.ts';
import { costByHand } from './cost-by-hand.ts';
import { PRODUCT_DATACENTERS } from '../datacenters/product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';

const [REFERENCE] = PRODUCT_DATACENTERS;

const failureOf = (dice: Dice, at: number): TimedAction => {
  const [host, vm] = [dice.pick(REFERENCE.hosts).name, dice.pick(REFERENCE.vms).name];
  return dice.pick<TimedAction>([
    { at, do: 'injectFault', fault: 'nodePowerLoss', host },
    { at, do: 'injectFault', fault: 'nodePowerLoss', host },
    { at, do: 'injectFault', fault: 'blueScreen', host },
    { at, do: 'injectFault', fault: 'guestBugcheck', vm },
    { at, do: 'injectFault', fault: 'arrayDown', array: REFERENCE.arrays[0].name },
    { at, do: 'quickMigrate', vm, to: host },
    { at, do: 'turnOffVm', vm },
  ]);
};

/** One to three blows at any time of a week, looked at while they last or after their repair. */
const incidentOf = (seed: string): Scenario => {
  const dice = diceOf(seed);
  const hour = String(dice.below(24)).padStart(2, '0');
  const failures = Array.from({ length: 1 + dice.below(3) }, (_, i) =>
    failureOf(dice, 5_300 + i * 7 * SECOND),
  );
  const untilMs = 30 * SECOND + dice.below(dice.pick([2, 15]) * MINUTE);
  const orders = [...failures, { at: 3 * MINUTE, do: 'healEverything' } as const].filter(
    ({ at }) => at < untilMs,
  );
  return {
    ...REFERENCE,
    seed,
    startsAt: `2008-11-0${3 + dice.below(7)}T${hour}:58:00`,
    orders,
    expect: [],
    untilMs,
  };
};

it('given random incidents, then Overview, stage and report have the same amount, which is the sum over the trace', () => {
  for (let number = 0, found = 0; found < sampleSize(4, 100); number += 1) {
    const file = incidentOf(`cost/${number}`);
    const { engine } = runCase(file);
    const { now } = engine.world;
    const incidents = answer(engine, 'incidents', {});
    if (incidents.length !== 1) continue;
    const overview = answer(engine, 'cost', {});
    const shown = amountText(overview.total, overview.currency);
    const slow = intervalsIn(engine.world).filter(({ cause }) => cause.kind === 'slow');
    const isSlow = (name: string, at: number) =>
      slow.some((one) => one.service === name && one.from <= at && at < one.to);
    expect.soft(answer(engine, 'cost', { from: 0, to: now }).total, file.seed).toBeCloseTo(overview.total, 0);
    expect.soft(createSeekableRun(file, null).measure('cost', 0).value, file.seed).toBe(shown);
    expect.soft(overview.total, file.seed).toBeCloseTo(costByHand(file, isSlow), 0);
    if (overview.total >= 1) found += 1;
  }
}, 120_000);
