/** What ended the outages of one cause. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { Fact } from '../../domain/facts.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { isTold, sharedText } from '../../engine/answers/moments.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { chainOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { VmOutage } from './replay.ts';
import { MINUTE } from '../../domain/units.ts';
import type { Effect } from './report-trials.ts';
import { actionNoun } from '../../domain/outages/action-text.ts';

/** The repair of a fault, if all its outages lasted until then. */
export const repairBefore = (
  outages: readonly VmOutage[],
  root: Fact | null | undefined,
  facts: readonly Fact[],
): Fact | undefined => {
  const repair =
    root &&
    facts.find(
      (it) =>
        it.id > root.id &&
        it.kind === 'faultHealed' &&
        it.data!.kind === root.data?.kind &&
        it.data!.subject === root.data?.subject,
    );
  if (!repair || !isTold(repair)) return undefined;
  // A host helps only once it has booted.
  const usableAt =
    repair.data!.kind === 'nodePowerLoss'
      ? (facts.find(
          ({ id, kind, ids }) =>
            id > repair.id &&
            (kind === 'hostBooted' || kind === 'hostStarted') &&
            ids.host === repair.ids.host,
        )?.at ?? Infinity)
      : repair.at;
  return outages.every(({ to }) => to !== null && to >= usableAt) ? repair : undefined;
};

/** The last repair or start that the outages needed, with others like it of the same instant. */
export const remedyAmong = (world: World, helped: readonly Effect[]): Harm['repair'] => {
  const remedies = helped.flatMap(({ event, isMajor }) =>
    isMajor && (event.kind === 'faultHealed' || (event.kind === 'ordered' && !actionNoun(event)))
      ? event
      : [],
  );
  const last = remedies.findLast(({ kind }) => kind === 'faultHealed') ?? remedies.at(-1);
  if (!last) return undefined;
  const together = remedies.filter(
    ({ at, kind, data }) => at === last.at && kind === last.kind && data!.command === last.data!.command,
  );
  const isAlike = together.every(({ data }) => data!.kind === last.data!.kind);
  return {
    at: last.at,
    isStarted:
      last.kind === 'faultHealed' &&
      helped.some(({ event }) => event.id > last.id && event.data?.command === jobLabel('startVm')),
    text:
      isAlike && (together.length === 1 || last.kind === 'ordered' || last.data!.kind === 'nodePowerLoss')
        ? sharedText(together, world)
        : `${together.length} faults were repaired`,
  };
};

export const takeover = (
  world: World,
  { vm, from, to }: VmOutage,
  facts: readonly Fact[],
): Harm['repair'] => {
  const fact = facts.find(
    ({ kind, at, ids }) =>
      from <= at &&
      at <= (to ?? Infinity) &&
      ((kind === 'copyMadeWritable' &&
        world.vms[vm]?.luns.some(
          (lun) =>
            world.luns[lun].array === ids.array ||
            world.arrays[world.luns[lun].array].replication?.to === ids.array,
        )) ||
        (kind === 'replicaFailedOver' && ids.vm === vm)),
  );
  return (
    fact && {
      at: fact.at,
      text: fact.ids.vm
        ? 'An administrator failed over to the replicas'
        : `The storage failed over to its copy on ${nameIn(world)(fact.ids.array!)} in ${nameIn(world)(world.arrays[fact.ids.array!].site!)}`,
    }
  );
};

export const hasMoved = ({ history }: World, { vm, because, endedBy }: VmOutage): boolean => {
  const [from, to] = [because, endedBy ?? 0].map(
    (id) => chainOf(history, id).findLast(({ ids }) => ids.vm === vm && ids.host)?.ids.host,
  );
  return from !== undefined && to !== undefined && from !== to;
};

const FAR = { factor: 3, ms: 2 * MINUTE };

/** "Up to an hour" would hide that most machines were back in minutes. Each machine counts with its longest outage. */
export const earlyAmong = (world: World, outages: readonly VmOutage[]): Harm['early'] => {
  if (outages.some(({ to }) => to === null)) return undefined;
  const lengths = Array.from(Map.groupBy(outages, ({ vm }) => vm).values(), (own) =>
    Math.max(...own.map(({ from, to }) => to! - from)),
  ).sort((a, b) => a - b);
  const last = lengths.findLastIndex(
    (ms, i) => (lengths.at(i + 1) ?? 0) > Math.max(FAR.factor * ms, ms + FAR.ms),
  );
  if (last < 0) return undefined;
  const late = new Set(outages.flatMap(({ vm, from, to }) => (to! - from > lengths[last] ? vm : [])));
  return { count: last + 1, ms: lengths[last], late: [...late].map(nameIn(world)) };
};
