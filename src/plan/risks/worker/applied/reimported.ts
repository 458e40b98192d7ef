/** Moves the user's work to a new import of the same files: first the applied changes, then the actions. */
import { hardwareOf, withRetired } from '../../../../simulation/domain/targets/owned.ts';
import type { NotApplicable } from '../../../../simulation/domain/replay/comparison.ts';
import {
  isTried,
  type AppliedChange,
  type Fix,
} from '../../../../simulation/domain/replay/applied-change.ts';
import { triedText } from '../../model/applied.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import type { History } from '../../../../simulation/what-if/history.ts';
import { revised } from '../fixes.ts';
import { Variants } from '../variants.ts';
import { replayed, type AppliedDatacenter } from './answer.ts';

/** `leftOut`: a sentence for each change or action that does not fit the new import. */
export type Reimported = AppliedDatacenter & { leftOut: string[] };

/** An earlier answer gives way to one from the review, and to files that now show the fact. */
const isSuperseded = (fix: Fix, { assumptions = [] }: Scenario): boolean =>
  fix.kind === 'answer' &&
  !assumptions.some(
    ({ topic, cluster, answered }) =>
      !answered && topic === fix.assumption.topic && cluster === fix.assumption.cluster,
  );

export const withChanges = (imported: Scenario, { applied = [], ownedHardware }: Scenario) => {
  const leftOut: string[] = [];
  let scenario = imported;
  for (const earlier of applied) {
    const change: AppliedChange = {
      ...earlier,
      ...(earlier.fixes && { fixes: earlier.fixes.filter((it) => !isSuperseded(it, imported)) }),
    };
    if (!isTried(change) && !change.fixes?.length) continue;
    const next = revised(scenario, change);
    if ('reason' in next) {
      leftOut.push(`${triedText(change)} ${next.reason}`);
      continue;
    }
    const had = scenario.ownedHardware ?? (ownedHardware && isTried(change) && hardwareOf(scenario));
    scenario = {
      ...next,
      applied: [...(scenario.applied ?? []), change],
      ...(had && { ownedHardware: withRetired(had, scenario, next) }),
    };
  }
  return { scenario, leftOut };
};

/** Replays the actions of `history` in another file. Pass `variants` that have already run the same history. */
export const withActions = (
  history: History,
  { scenario, leftOut }: Pick<Reimported, 'scenario' | 'leftOut'>,
  variants = new Variants(history),
): { made: Reimported; world: World } | NotApplicable => {
  const plan = variants.planOf(scenario);
  if ('reason' in plan) return plan;
  const { world, actions, refused } = replayed(plan, history.at);
  const all = [...leftOut, ...refused.map(({ action, reason }) => `${action}: ${reason}`)];
  return { made: { scenario, actions, at: world.now, leftOut: all }, world };
};

export const reimported = (history: History, imported: Scenario): Reimported | NotApplicable => {
  const result = withActions(history, withChanges(imported, history.scenario));
  return 'reason' in result ? result : result.made;
};
