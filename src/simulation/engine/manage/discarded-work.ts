/**
 * Finds the work that going back to a copy discards after earlier recoveries (R-1820). Each recovery drops a part of the
 * past from the data, and that part cannot be lost again. The recoveries are read from the event history.
 */
import { backupLoss, type Backup } from '../../domain/backup/backup.ts';
import type { SimEvent, SimEventName } from '../../domain/events.ts';
import type { SimEventId, VmId } from '../../domain/ids.ts';
import type { CopyLoss } from '../../domain/array-replication/loss.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { cachedIn } from '../../../lib/cached-in.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { eventOf, eventsSince, type History } from '../kernel/history.ts';
import { pointsNow, stopsOf, workDoneSince } from './copy-loss.ts';
import type { Machine, Replicated } from './replica/ends.ts';
import { clockIn } from './replica/record.ts';

/** At `at`, the data went back to its state at `to`. A replication accounts for its failovers, but not for restores. */
type Recovery = { at: SimMs; to: SimMs; isRestore: boolean };
type Period = { from: SimMs; to: SimMs };
export type DiscardedWork = Period & { workLostMs: SimMs };

const KINDS: ReadonlySet<SimEventName> = new Set([
  'backupRestored',
  'vmRunsFromStore',
  'checkpointTaken',
  'checkpointRestored',
  'replicaPrepared',
  'replicaFailedOver',
  'replicaFailoverChanged',
  'copyMadeWritable',
]);

const isFromBackup = (kind: SimEventName): boolean => kind === 'backupRestored' || kind === 'vmRunsFromStore';

/**
 * The events of these kinds up to `next`, by machine, so that a play reads each event once. Those of arrays have no
 * machine. Trimming the history changes `from`.
 */
type Scan = { from: SimEventId; next: SimEventId; events: Map<VmId | undefined, SimEvent[]> };
const scans = new WeakMap<object, Scan>();

/** Returns those of a machine, and those of all arrays. */
const eventsOf = ({ history, nextFact }: ReadWorld, vm: VmId): SimEvent[] => {
  let scan = scans.get(history);
  if (scan?.from !== history.from || scan.next > nextFact)
    scans.set(history, (scan = { from: history.from, next: 0, events: new Map() }));
  const { events, next } = scan;
  for (const event of next < nextFact ? eventsSince(history as History, next) : [])
    if (KINDS.has(event.kind)) cachedIn(events, event.ids.vm, () => []).push(event);
  scan.next = nextFact;
  return [...(events.get(vm) ?? []), ...(events.get(undefined) ?? [])].sort((a, b) => a.id - b.id);
};

/** A copy from the instant of a recovery, such as a former primary, has the data from before it. */
const precedingOf = (recoveries: readonly Recovery[], at: SimMs) => recoveries.filter((it) => it.at < at);

/** Returns the periods whose work the data had at an instant, after these recoveries. The oldest comes first. */
const periodsAt = (recoveries: readonly Recovery[], to: SimMs): Period[] => {
  const last = recoveries.at(-1);
  if (!last) return [{ from: -Infinity, to }];
  return [...periodsAt(precedingOf(recoveries.slice(0, -1), last.to), last.to), { from: last.at, to }];
};

/** A replication counts a boot as work, so up to this much work before an outage means a point inside the outage. */
const BOOT_MS = 90 * SECOND;

/** Returns the instant since which a replication had recorded this much work, skipping outages and earlier failovers. */
const startOfWork = (
  world: ReadWorld,
  vm: Machine,
  { at, ids, data }: SimEvent,
  earlier: readonly Recovery[],
): SimMs => {
  const periods = periodsAt(
    earlier.filter(({ isRestore }) => !isRestore),
    at,
  );
  const gaps = [
    ...periods.slice(1).map(({ from }, i) => ({ from: periods[i].to, to: from })),
    ...stopsOf(world, vm).map(({ from, to }) => ({ from, to: to ?? at })),
  ];
  let [start, leftMs] = [at, Number(data!.workLostMs)];
  for (const { from, to } of gaps.toSorted((a, b) => b.to - a.to)) {
    if (start - to >= leftMs) break;
    leftMs -= Math.max(0, start - to);
    if (start > to && leftMs < BOOT_MS) return from;
    start = Math.min(start, from);
  }
  // A recovery point is the end of a cycle.
  const cycleMs = (ids.vm && vm.replica ? vm.replica.frequencySeconds : 1) * SECOND;
  return Math.min(at, clockIn(world).last(start - leftMs + cycleMs / 2, cycleMs));
};

/**
 * Only the last failover has a record of its copy. That of an earlier one follows from the work that it lost, unless a
 * restore had discarded some of that work: then its event has the time.
 */
const failedOverTo = (
  world: ReadWorld,
  vm: Machine,
  event: SimEvent,
  earlier: readonly Recovery[],
): SimMs => {
  const { at, ids } = event;
  const [own, ofArray] = [
    vm.replica?.lastFailover,
    ids.array && world.arrays[ids.array]?.replication?.takenOver,
  ];
  if (ids.vm && own?.at === at) return own.pointAt;
  return ofArray && ofArray.at === at ? ofArray.currentTo : startOfWork(world, vm, event, earlier);
};

/** Returns the time of the data to which the last of these events went back, or undefined if it discarded nothing. */
const wentBackTo = (
  world: ReadWorld,
  vm: Machine,
  events: readonly SimEvent[],
  earlier: readonly Recovery[],
) => {
  const event = events.at(-1)!;
  const { id, kind, at, data, cause } = event;
  if (isFromBackup(kind)) return Number(data!.backupAt);
  if (kind === 'checkpointRestored')
    return (
      vm.checkpoints.findLast((it) => it.name === data!.checkpoint && it.at <= at) ??
      events.findLast((it) => it.kind === 'checkpointTaken' && it.data!.checkpoint === data!.checkpoint)
    )?.at;
  // A return to the former primary first removes the replication there.
  const isReturn =
    kind === 'replicaFailedOver' && eventOf(world.history as History, cause)?.kind === 'replicaChanged';
  if (!isReturn && data?.pointAt !== undefined) return Number(data.pointAt);
  if (!isReturn && data?.what !== 'canceled')
    return Number(data?.workLostMs) > 0 ? failedOverTo(world, vm, event, earlier) : undefined;
  const undone = events.findLast(
    (it) => it.id < id && (it.kind === 'replicaPrepared' || it.kind === 'replicaFailedOver'),
  );
  return undone?.kind === 'replicaFailedOver' ? undone.at : undefined;
};

const concerns = (world: ReadWorld, vm: Machine, { ids }: SimEvent): boolean => {
  if (ids.vm) return ids.vm === vm.id;
  const { id, replication } = world.arrays[world.luns[vm.luns[0]].array];
  return (ids.array === id || ids.array === replication?.to) && !replication?.skipped.includes(vm.luns[0]);
};

const recoveriesOf = (world: ReadWorld, vm: Machine, before: SimEventId): Recovery[] => {
  const own = eventsOf(world, vm.id).filter((event) => event.id < before && concerns(world, vm, event));
  const recoveries: Recovery[] = [];
  for (const [i, { kind, at }] of own.entries()) {
    const to = wentBackTo(world, vm, own.slice(0, i + 1), recoveries);
    const isRestore = isFromBackup(kind) || kind === 'checkpointRestored';
    if (to !== undefined) recoveries.push({ at, to, isRestore });
  }
  return recoveries;
};

/**
 * Returns the work that the virtual machine has and its copy of `at` lacks, or null if no recovery came after the copy.
 * `isOfReplication`: the copy's own figure has accounted for failovers. `before`: later events are ignored.
 */
export const discardedWork = (
  world: ReadWorld,
  vm: Machine,
  at: SimMs,
  { isOfReplication = false, before = Infinity } = {},
): DiscardedWork[] | null => {
  const all = recoveriesOf(world, vm, before);
  if (!all.some((it) => it.at >= at && (it.isRestore || !isOfReplication))) return null;
  const kept = periodsAt(precedingOf(all, at), at);
  // A backup can be older than the simulation, before which users worked without a break.
  const workSince = (since: SimMs) => workDoneSince(world, vm, since) + Math.max(0, -since);
  return periodsAt(all, world.now).flatMap((period) => {
    const from = kept.findLast((it) => it.from === period.from)?.to ?? period.from;
    return from < period.to
      ? { from, to: period.to, workLostMs: workSince(from) - workSince(period.to) }
      : [];
  });
};

/** Returns a copy with the loss of going back to it now. */
export const afterRecoveries = <T extends CopyLoss & { at: SimMs }>(
  world: ReadWorld,
  vm: Machine,
  copy: T,
  isOfReplication: boolean,
): T => {
  const work = discardedWork(world, vm, copy.at, { isOfReplication });
  return work ? { ...copy, workLostMs: sumOf(work, ({ workLostMs }) => workLostMs) } : copy;
};

/** Like `pointsNow`, but leaves out the work that a restore has already discarded. */
export const pointsAtStake = (world: ReadWorld, vm: Replicated): ReturnType<typeof pointsNow> =>
  pointsNow(world, vm).map((point) => afterRecoveries(world, vm, point, true));

/** Returns what restoring a backup of a stopped virtual machine loses now. */
export const restoreLossMs = (world: ReadWorld, vm: Machine, { at }: Pick<Backup, 'at'>): SimMs =>
  afterRecoveries(world, vm, { at, ...backupLoss(vm, { at }) }, false).workLostMs;

/** Returns what going back to a checkpoint of this time loses now. */
export const revertLossMs = (world: ReadWorld, vm: Machine, at: SimMs): SimMs =>
  afterRecoveries(world, vm, { at, workLostMs: workDoneSince(world, vm, at) }, false).workLostMs;
