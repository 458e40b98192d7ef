/** Prepares the stages of a plan for display. */
import type { Sliced } from '../../../../lib/slices.ts';
import type { stagesOf } from '../../../domain/diagnosis/plan-text.ts';
import type { World } from '../../kernel/world.ts';
import { Rehearsal, TIMEOUT_MS } from './rehearsal.ts';
import { playSteps } from './plays.ts';
import type { RecoveryPlan, RecoveryStep } from '../../../domain/outages/recovery-plan.ts';
import { diskOf } from '../../cluster/resources/resource.ts';

/**
 * A plan replaces a failed controller if the guests boot much faster with two. Users should not have to wait for the
 * spare part, so this tests whether the other steps suffice.
 */
function* isOnlyForSpeed(world: World, plan: RecoveryPlan, step: RecoveryStep): Sliced<boolean> {
  const others = plan.steps.filter((it) => it !== step);
  if (step.fault?.kind !== 'controllerFailover' || others.length === plan.steps.length) return false;
  const play = new Rehearsal(world, new Set(plan.keptDown));
  yield* playSteps(play, others, { until: plan.backAt + TIMEOUT_MS, work: Infinity });
  const { down, hit } = play.outcome();
  return !plan.back.some((vm) => down.has(vm)) && !plan.spared.some((vm) => hit.has(vm));
}

/**
 * Sorts freeing space after bringing its volume online, since files can be deleted only then. Within one instant, the
 * order changes nothing else.
 */
const inWorkingOrder = (world: World, stages: ReturnType<typeof stagesOf>): typeof stages => {
  const placeOf = (stage: (typeof stages)[number]) => {
    const [{ fault, at }] = stage.steps;
    const disk =
      fault?.kind === 'lunFill' && world.luns[fault.lun].kind === 'csv' && diskOf(world, fault.lun);
    const online = stages.findIndex(
      ({ steps: [it] }) =>
        disk && it.name === 'onlineGroup' && it.at === at && it.args.group === world.resources[disk].group,
    );
    return Math.max(stages.indexOf(stage), online + 0.5);
  };
  return stages.toSorted((a, b) => placeOf(a) - placeOf(b));
};

export function* shownStages(
  world: World,
  plan: RecoveryPlan,
  stages: ReturnType<typeof stagesOf>,
): Sliced<typeof stages> {
  const shown: typeof stages = [];
  for (const stage of inWorkingOrder(world, stages))
    shown.push(
      (yield* isOnlyForSpeed(world, plan, stage.steps[0]))
        ? { ...stage, text: `${stage.text} (optional, for a faster start)` }
        : stage,
    );
  return shown;
}
