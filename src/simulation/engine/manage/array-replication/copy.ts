/**
 * Calculates the backlog of an array replication at any later instant (R-1102, R-1103). The record is updated before
 * each action and fault, so link and settings are constant since then, and the load logs show who wrote when.
 */
import { timeOfDay } from '../../../domain/clusters/failback.ts';
import type { ArrayId } from '../../../domain/ids.ts';
import {
  advanceBacklog,
  backlogMB,
  payloadMBs,
  type BacklogQueue,
} from '../../../domain/array-replication/backlog.ts';
import type { Backlog, CopyState } from '../../../domain/array-replication/replication.ts';
import { MINUTE, SECOND, type SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { replicationLinkOf, replicationOf, sendsMBs } from '../../hardware/array-pair.ts';
import { arrayLag } from '../copy-loss.ts';
import { writesSince } from './writes.ts';

/** Load curves are linear within each such step, so the midpoint gives the exact sum. */
const STEP_MS = 10 * MINUTE;

/** The next multiple of a period on the clock of the datacenter. */
export const nextMultiple = ({ datacenter }: ReadWorld, after: SimMs, period: SimMs): SimMs => {
  const offset = timeOfDay(datacenter.startsAt);
  return (Math.floor((after + offset) / period) + 1) * period - offset;
};

/**
 * Returns the backlog at `until`, calling `visit` at each full step. For a future instant, it assumes that nothing
 * changes.
 */
export const backlogAt = (
  world: ReadWorld,
  source: ArrayId,
  until: SimMs,
  visit?: { from: SimMs; everyMs?: SimMs; step: (backlog: Backlog) => void },
): Backlog => {
  const { backlog, kind, intervalMinutes } = replicationOf(world, source);
  const queue: BacklogQueue = { ...backlog, unsent: [...backlog.unsent] };
  if (queue.at >= until) return queue;
  const sends = sendsMBs(world, source);
  const { changes, peakMBs, whileAsAt } = writesSince(world, source, queue.at);
  // A synchronous write waits for the copy, however narrow the link is.
  const staysEmpty = sends > 0 && (kind === 'synchronous' || (kind === 'asynchronous' && peakMBs <= sends));
  const offset = timeOfDay(world.datacenter.startsAt);
  for (const end of [...changes.filter((at) => at < until), until]) {
    const writesAt = whileAsAt(queue.at);
    while (queue.at < end) {
      const isIdle = staysEmpty && queue.resyncMB === 0 && queue.unsent.length === 0;
      if (isIdle) queue.at = Math.min(end, Math.max(queue.at, (visit?.from ?? end) - 1));
      const stepMs = (visit && queue.at >= visit.from && visit.everyMs) || STEP_MS;
      const step = (Math.floor((queue.at + offset) / stepMs) + 1) * stepMs - offset;
      const snapshotAt =
        kind === 'scheduled' ? nextMultiple(world, queue.at, intervalMinutes * MINUTE) : null;
      const to = Math.min(end, step, snapshotAt ?? end);
      advanceBacklog(queue, {
        to,
        writesMBs: isIdle ? 0 : writesAt((queue.at + to) / 2),
        sendsMBs: sends,
        snapshotAt,
      });
      if (visit && to === step && to >= visit.from) visit.step(queue);
    }
  }
  return queue;
};

const msFor = (megabytes: number, rateMBs: number): SimMs => Math.ceil((megabytes / rateMBs) * SECOND);

export const copyStateOf = (world: ReadWorld, source: ArrayId): CopyState => {
  const { suspended } = replicationOf(world, source);
  const backlog = backlogAt(world, source, world.now);
  const [megabytes, sends] = [backlogMB(backlog), sendsMBs(world, source)];
  const lag = arrayLag(world, source, backlog);
  const sending = backlog.resyncMB > 0 ? 'resynchronizing' : megabytes > 0 ? 'behind' : 'current';
  return {
    state: suspended ? 'suspended' : sends === 0 ? 'interrupted' : sending,
    backlogMB: megabytes,
    currentTo: lag?.currentTo ?? null,
    workLostMs: lag?.workLostMs ?? null,
    drainMs: sends === 0 ? null : msFor(megabytes, sends),
  };
};

/** How long a working link needs to send the whole backlog, if nothing more is written. */
export const resyncMs = (world: ReadWorld, source: ArrayId): SimMs =>
  msFor(backlogMB(backlogAt(world, source, world.now)), payloadMBs(replicationLinkOf(world, source).mbits));
