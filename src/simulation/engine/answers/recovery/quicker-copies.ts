/**
 * Offers another clean copy beside the plan's. The plan takes the copy that loses least (R-1960), but a restore can take
 * hours where a failover or a checkpoint takes a minute, and only an administrator can weigh the two.
 */
import { copyId, type VmCopy } from '../../../domain/backup/copies.ts';
import { copyName } from '../../../domain/backup/copy-text.ts';
import { approximateTimeText } from '../../../domain/diagnosis/wording.ts';
import type { VmId } from '../../../domain/ids.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import type { PlanStep, QuickerCopy, RecoveryPlan } from '../../../domain/outages/recovery-plan.ts';
import { joinedFlaws, copyLossText } from '../../../domain/array-replication/loss.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { World } from '../../kernel/world.ts';
import { cleanCopiesOf, datedClockIn } from '../../manage/copies.ts';
import { wayTo } from '../copy-list.ts';
import { SLACK_MS } from './plan.ts';
import { playSteps } from './plays.ts';
import { CALM_MS, Rehearsal } from './rehearsal.ts';
import { copyRestoredBy } from './to-copy.ts';

/** Returns when a virtual machine is back for good after these steps, or null if that is not by `by`. */
function* backAfter(world: World, vm: VmId, steps: readonly PlanStep[], by: SimMs): Sliced<SimMs | null> {
  const others = Object.values(world.vms).flatMap(({ id }) => (id === vm ? [] : id));
  const play = new Rehearsal(world, new Set(others));
  yield* playSteps(play, steps, { until: by + CALM_MS, work: Infinity });
  const { at, down } = play.outcome();
  return down.size === 0 && at <= by ? at : null;
}

/** Copies of one kind take equally long, so only the best of each is tried. An array copy takes its whole site along. */
const rivalsOf = (world: World, vm: VmId, chosen: VmCopy): VmCopy[] =>
  cleanCopiesOf(world, world.vms[vm]).filter(
    ({ kind }, i, all) =>
      kind !== chosen.kind && kind !== 'arrayCopy' && all.findIndex((it) => it.kind === kind) === i,
  );

/** Much quicker means in at most half the time, and by more than the plan's slack. */
function* quickerThan(
  world: World,
  plan: RecoveryPlan,
  vm: VmId,
  chosen: VmCopy,
): Sliced<QuickerCopy | null> {
  const { now } = world;
  const rivals = rivalsOf(world, vm, chosen);
  const plannedAt = rivals.length > 0 ? yield* backAfter(world, vm, plan.steps, plan.backAt) : null;
  if (plannedAt === null) return null;
  const by = Math.min((now + plannedAt) / 2, plannedAt - SLACK_MS);
  for (const copy of by > now ? rivals : []) {
    const { steps } = wayTo(world, vm, copy);
    const backAt = yield* backAfter(
      world,
      vm,
      steps.map((step) => ({ ...step, at: now })),
      Math.floor(by),
    );
    if (backAt === null) continue;
    const [name, chosenName] = [copy, chosen].map((it) => copyName(it, datedClockIn(world)));
    const terms = (it: VmCopy, at: SimMs) =>
      `about ${approximateTimeText(at - now)}, and loses ${copyLossText(it)}`;
    const text = `Going back to ${name} instead makes ${world.vms[vm].name} available in ${terms(copy, backAt)}. With ${chosenName}, it takes ${terms(chosen, plannedAt)}.`;
    const { workLostMs, missingDisks } = copy;
    return {
      vm,
      copy: copyId(copy),
      name,
      steps,
      backAt,
      workLostMs,
      ...joinedFlaws([{ missingDisks }]),
      text,
    };
  }
  return null;
}

/** For data that is lost instead of encrypted, `other-site.ts` offers the replica. */
export function* quickerCopiesIn(world: World, plan: RecoveryPlan): Sliced<QuickerCopy[]> {
  const found: QuickerCopy[] = [];
  for (const step of plan.steps) {
    const vm = 'vm' in step.args ? world.vms[step.args.vm] : undefined;
    if (!vm || !isEncrypted(vm) || found.some((it) => it.vm === vm.id)) continue;
    const chosen = copyRestoredBy(world, step);
    const quicker = chosen && (yield* quickerThan(world, plan, vm.id, chosen));
    if (quicker) found.push(quicker);
  }
  return found;
}
