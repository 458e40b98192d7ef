/** Measures how much of an outage a change would have saved, by running the history with it. */
import type { Change } from '../domain/replay/changes.ts';
import type { ExaminedOutage, MeasuredDowntime, Proof } from '../domain/replay/comparison.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import type { DowntimeReason } from '../domain/outages/report.ts';
import { MINUTE, type SimMs } from '../domain/units.ts';
import type { Engine } from '../engine/wiring/core.ts';
import type { World } from '../engine/kernel/world.ts';
import { named, nameIn } from '../engine/checks/names.ts';
import { replayPlansOf, type History } from './history.ts';
import { ReasonTracker } from './reasons.ts';
import {
  runAsPart,
  Replay,
  type ReplayPlan,
  type ReplayRun,
  type VmOutage,
  type InterruptibleWork,
} from './replay.ts';

/** The runs continue after the outage, because a change can also make it longer or later. */
export const AFTERWARDS_MS = 10 * MINUTE;

export const NOT_REPEATED = 'This version does not come to the same outage when it runs the history again.';

type Period = { from: SimMs; until: SimMs };

/**
 * Returns a replay that records which virtual machine is meant when the outage begins. The machine may be renamed
 * later, and have another id in a changed datacenter, so `find` is called at that instant.
 */
const watching = (plan: ReplayPlan, { from }: ExaminedOutage, find: (world: World) => Vm | undefined) => {
  const found: { vm?: Pick<Vm, 'id' | 'name'>; host?: string } = {};
  const take = ({ world }: Engine): undefined => {
    const vm = find(world);
    found.vm = vm && { id: vm.id, name: vm.name };
    found.host = vm && nameIn(world)(vm.lastHost);
  };
  const steps = [...plan.steps, { at: from, take }].toSorted((a, b) => a.at - b.at);
  return { replay: new Replay({ ...plan, steps }), found };
};

const inOriginal = (plan: ReplayPlan, examined: ExaminedOutage) =>
  watching(plan, examined, (world) =>
    examined.id ? world.vms[examined.id] : named(world, 'vms', examined.vm),
  );

const outagesOf = ({ outages }: ReplayRun, of: Pick<Vm, 'id'> | undefined): VmOutage[] =>
  outages.filter(({ vm }) => vm === of?.id);

export const measureDowntime = (outages: readonly VmOutage[], { from, until }: Period): MeasuredDowntime => {
  const within = outages.filter((outage) => outage.from < until && (outage.to ?? Infinity) > from);
  return {
    downtimeMs: within.reduce(
      (sum, it) => sum + Math.min(it.to ?? until, until) - Math.max(it.from, from),
      0,
    ),
    isStillDown: within.some(({ to }) => to === null || to > until),
  };
};

/**
 * Returns the reasons that kept the virtual machine down, longest first. An ongoing outage continues without new
 * actions.
 */
export function* outageReasonsOf(
  history: History,
  examined: ExaminedOutage,
): InterruptibleWork<DowntimeReason[]> {
  const { from, to } = examined;
  const { replay, found } = inOriginal(replayPlansOf(history).original, examined);
  const reasons = new ReasonTracker(replay, { from, to: to ?? history.at + AFTERWARDS_MS });
  yield* reasons.run();
  return found.vm ? reasons.of(found.vm.id) : [];
}

/** Returns a proof for each change that applies. Changes that the datacenter had from its start, for example, do not. */
export function* proveChanges(
  history: History,
  examined: ExaminedOutage,
  changes: readonly Change[],
): InterruptibleWork<Proof[]> {
  const plans = replayPlansOf(history);
  const parts = changes.length + 1;
  const horizon = (examined.to ?? history.at) + AFTERWARDS_MS;
  const { replay, found } = inOriginal(plans.original, examined);
  const outages = outagesOf(yield* runAsPart(replay.run(horizon), 0, parts), found.vm);
  const place = outages.findIndex(({ from, to }) => from === examined.from && to === (examined.to ?? to));
  if (place === -1) return changes.map((change) => ({ change, reason: NOT_REPEATED }));
  // The period contains no other outage of the original, so that no savings from those are credited.
  const whole: Period = {
    from: Math.max(Math.min(examined.causedAt, examined.from), outages[place - 1]?.to ?? 0),
    until: outages[place + 1]?.from ?? horizon,
  };
  const proofs: Proof[] = [];
  for (const [i, change] of changes.entries()) {
    const plan = plans.changed(change);
    if ('reason' in plan) continue;
    const changed = watching(plan, examined, (world) => named(world, 'vms', found.vm!.name));
    const run = yield* runAsPart(changed.replay.run(whole.until), i + 1, parts);
    const left = measureDowntime(outages, whole);
    const { downtimeMs, isStillDown } = measureDowntime(outagesOf(run, changed.found.vm), whole);
    const isCut = isStillDown && place + 1 < outages.length && examined.to !== null;
    const right = { downtimeMs, isStillDown: isStillDown && !isCut };
    if (!changed.found.vm)
      proofs.push({ change, reason: `${examined.vm} would not have existed at the time of this outage.` });
    // Every migration has some downtime. Without any, the virtual machine only stayed on a node that kept its power.
    else if (change.kind === 'evacuation' && right.downtimeMs === 0)
      proofs.push({ change, reason: `${examined.vm} was not migrated within the time that was run.` });
    else if (change.kind === 'oneMoreNode' && right.downtimeMs === 0 && changed.found.host !== found.host)
      proofs.push({ change, reason: `${examined.vm} would only have been on another host, by chance.` });
    else
      proofs.push({
        change,
        ...whole,
        left,
        right,
        isContinued: examined.to === null,
        isCut,
        refused: run.refused.length,
      });
  }
  return proofs;
}
