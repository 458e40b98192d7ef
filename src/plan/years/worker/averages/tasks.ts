/** Calculates the yearly averages of designs in a worker. */
import type { CostAnswer, PlanProgress } from '../../../../simulation/domain/business-figures/planning.ts';
import { listedAmounts } from '../../../../simulation/engine/business/figures/figures.ts';
import { reopenEngine } from '../../../../simulation/engine/engine.ts';
import { copy } from '../../../../simulation/engine/kernel/copy.ts';
import { planning } from './plan.ts';

const PLAYS_PER_STEP = 16;

function* plan(state: { version: number }, isAlone = false): Generator<PlanProgress, CostAnswer> {
  const { world } = reopenEngine(copy(state), null);
  const amounts = listedAmounts(world);
  const plays = planning(world, undefined, isAlone ? [] : undefined);
  for (let played = 1; ; played += 1) {
    const step = plays.next();
    if (step.done) return { plan: step.value, amounts };
    if (step.value.estimate || played % PLAYS_PER_STEP === 0) yield step.value;
  }
}

export const averageTasks = { plan };
