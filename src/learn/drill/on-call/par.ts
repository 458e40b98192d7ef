/** The par (reference result) of a night: the recovery plan, with repairs that take time. */
import { sameFault } from '../../../simulation/domain/faults.ts';
import { risksData, type PlanStep } from '../../../simulation/domain/outages/recovery-plan.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { runToCompletion } from '../../../lib/slices.ts';
import type { Engine } from '../../../simulation/engine/engine.ts';
import { planRecovery } from '../../../simulation/engine/answers/recovery/plan.ts';
import { improvise } from '../../../simulation/engine/answers/recovery/plays.ts';
import { Rehearsal } from '../../../simulation/engine/answers/recovery/rehearsal.ts';
import { createPlayer } from '../../../simulation/replay/play/player.ts';
import { repairMsOf, type NightFault } from './night-faults.ts';

/** All repairs are requested at the takeover. Each action follows as soon as it can help. */
export type Par = { repairs: NightFault[]; actions: PlanStep[] };

/** The maximum number of queue entries to simulate between two repairs. */
const MAX_WORK = 100_000;

const take = (engine: Engine, steps: readonly PlanStep[], until: SimMs): void => {
  const timed = steps.map(({ at, name, args }) => ({ at, take: () => void engine.order(name, args) }));
  createPlayer(engine, timed).runUntil(until);
};

/** Plays the par on `engine`, up to `end`. Returns null if there is no plan, or nothing to do. */
export const playPar = (engine: Engine, faults: readonly NightFault[], end: SimMs): Par | null => {
  const { world } = engine;
  const plan = runToCompletion(planRecovery(world));
  if (plan.steps.length === 0 || plan.lost.machines.length > 0) return null;
  const due = Object.values(world.faults);
  const repairs = faults
    .filter((one) => repairMsOf(one) !== null && due.some(({ fault }) => sameFault(fault, one)))
    .toSorted((a, b) => repairMsOf(a)! - repairMsOf(b)!);
  // The plan's steps on hosts that risk no data. The plan assumes instant repairs and omits steps that these make
  // unnecessary, so `actUntil` works out the remaining actions again after each repair.
  const onHosts = plan.steps.filter(({ args }) => 'host' in args).filter((step) => !risksData(step));
  const actions: PlanStep[] = [];
  const actUntil = (until: SimMs, mayRiskData: boolean) => {
    const play = new Rehearsal(world, new Set(plan.keptDown));
    runToCompletion(improvise(play, { repairs: onHosts, mayRiskData }, { until, work: MAX_WORK }));
    const steps = play.outcome().steps.filter(({ at }) => at < until);
    actions.push(...steps);
    take(engine, steps, until);
  };
  for (const repair of repairs) {
    const doneAt = plan.at + repairMsOf(repair)!;
    if (doneAt > world.now) actUntil(doneAt, false);
    const active = Object.values(world.faults).find(({ fault }) => sameFault(fault, repair));
    if (active) engine.order('healFault', { fault: active.id });
  }
  actUntil(end, plan.steps.some(risksData));
  return { repairs, actions };
};
