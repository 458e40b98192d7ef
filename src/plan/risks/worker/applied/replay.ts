/** Repeats the user's actions in another import of the same datacenter. */
import type { NotApplicable, RefusedAction } from '../../../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import { buildWorld } from '../../../../simulation/engine/build.ts';
import type { World } from '../../../../simulation/engine/kernel/world.ts';
import { timedActionsOf } from '../../../../simulation/engine/random-faults.ts';
import { engineOn, type Engine } from '../../../../simulation/engine/wiring/core.ts';
import { lazyEngineParts } from '../../../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../../../simulation/engine/wiring/wiring.ts';
import type { Saved, SavedAction } from '../../../../simulation/protocol/saved.ts';
import { createPlayer, type Step } from '../../../../simulation/replay/play/player.ts';
import {
  replayPlansOf,
  type History,
  type RedesignedPlan,
  type ReplayPlans,
} from '../../../../simulation/what-if/history.ts';
import { Replay } from '../../../../simulation/what-if/replay.ts';
import { runToCompletion } from '../../../../lib/slices.ts';

/** A datacenter to open. `leftOut`: a sentence for each change or action that does not fit it. */
export type ChangedDatacenter = { scenario: Scenario; leftOut: string[] } & Pick<Saved, 'actions' | 'at'>;

const NOT_REPEATABLE =
  'Your actions cannot be repeated, because this version does not reach the same state when it runs them again. Choose File, Start over first.';

/** Plays a plan until the given time, and returns the actions as its datacenter accepted them. */
const replayed = (plan: RedesignedPlan, until: SimMs) => {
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
  createPlayer(engine, steps).runUntil(until);
  return { world: engine.world, actions, refused };
};

/** Returns a function that replays a history in another file. The original runs only once, to learn what its actions meant. */
export const replayerOf = (history: History) => {
  let plans: ReplayPlans | undefined;
  return ({
    scenario,
    leftOut,
  }: Pick<ChangedDatacenter, 'scenario' | 'leftOut'>):
    | { made: ChangedDatacenter; world: World }
    | NotApplicable => {
    if (plans === undefined) {
      plans = replayPlansOf(history);
      runToCompletion(new Replay(plans.original).run(history.at));
    }
    if (!plans.isFaithful()) return { reason: NOT_REPEATABLE };
    const { world, actions, refused } = replayed(plans.redesigned(scenario), history.at);
    const all = [...leftOut, ...refused.map(({ action, reason }) => `${action}: ${reason}`)];
    return { made: { scenario, actions, at: world.now, leftOut: all }, world };
  };
};
