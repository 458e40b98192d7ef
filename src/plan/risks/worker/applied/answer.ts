/** Builds the datacenter on which a fix candidate was tested, as a file with its actions, so that it can be opened. */
import type { NotApplicable, RefusedAction } from '../../../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { hardwareOf, withRetired } from '../../../../simulation/domain/targets/owned.ts';
import { isTried, type FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { buildWorld } from '../../../../simulation/engine/build.ts';
import { targetsIn } from '../../../../simulation/engine/business/figures/targets.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { timedActionsOf } from '../../../../simulation/engine/random-faults.ts';
import { engineOn, type Engine } from '../../../../simulation/engine/wiring/core.ts';
import { lazyEngineParts } from '../../../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../../../simulation/engine/wiring/wiring.ts';
import type { Saved, SavedAction } from '../../../../simulation/protocol/saved.ts';
import { createPlayer, type Step } from '../../../../simulation/replay/play/player.ts';
import type { History, RedesignedPlan } from '../../../../simulation/what-if/history.ts';
import { repairAll, Variants } from '../variants.ts';

export type AppliedDatacenter = { scenario: Scenario } & Pick<Saved, 'actions' | 'at'>;

/** Plays a plan until the given time, and returns the actions as its datacenter accepted them. */
export const replayed = (plan: RedesignedPlan, until: SimMs, repairs = false) => {
  const { scenario } = plan;
  const engine = engineOn(buildWorld(scenario, scenario.seed), wiring, () => lazyEngineParts);
  const actions: SavedAction[] = [];
  const refused: RefusedAction[] = [];
  // The changed datacenter has other ids, so the actions are recorded again as it accepts them.
  const noting = (place?: number): Engine => {
    const runAction: Engine['order'] = (name, args) => {
      const reply = engine.order(name, args);
      if (reply.ok)
        actions.push({
          at: engine.world.now,
          name,
          args,
          ...(place !== undefined && { order: place }),
        } as SavedAction);
      return reply;
    };
    return { ...engine, order: runAction };
  };
  const places = Map.groupBy(timedActionsOf(scenario).entries(), ([, action]) => JSON.stringify(action));
  const steps = plan.steps.map(({ at, take, order }): Step => {
    const place = order && places.get(JSON.stringify(order))?.shift()?.[0];
    return { at, take: () => void refused.push(...(take(noting(place)) ?? [])) };
  });
  const player = createPlayer(engine, steps);
  player.runUntil(until);
  if (repairs) repairAll({ ...noting(), runUntil: player.runUntil });
  return { world: engine.world, actions, refused };
};

/** Returns the changed datacenter and its resulting world. Pass `variants` that have already run the same history. */
export const appliedWorld = (
  history: History,
  fixCandidate: FixCandidate,
  variants = new Variants(history),
): { made: AppliedDatacenter; world: World } | NotApplicable => {
  const plan = variants.planWith(fixCandidate);
  if ('reason' in plan) return plan;
  const { scenario } = plan;
  const { world, actions } = replayed(plan, history.at, fixCandidate.repairs);
  const remembered = [...(history.scenario.applied ?? []), fixCandidate];
  const isFirstPurchase = !scenario.ownedHardware && isTried(fixCandidate) && targetsIn(world).alreadyOwned;
  const had = isFirstPurchase ? hardwareOf(history.scenario) : scenario.ownedHardware;
  const owned = had && { ownedHardware: withRetired(had, history.scenario, scenario) };
  return {
    made: { scenario: { ...scenario, applied: remembered, ...owned }, actions, at: world.now },
    world,
  };
};

export const applied = (history: History, fixCandidate: FixCandidate): AppliedDatacenter | NotApplicable => {
  const result = appliedWorld(history, fixCandidate);
  return 'reason' in result ? result : result.made;
};
