/** The arithmetic of replication (R-1101 to R-1103). All figures are our own model. */
import { SECOND, type SimMs } from '../units.ts';
import type { Backlog, Unsent } from './replication.ts';

/** Three of ten I/Os are writes of 8 KB. */
export const WRITE_SHARE = 0.3;
const WRITE_MB = 0.008_192;
/** Headers and other traffic take a fifth of a link. */
const PAYLOAD_SHARE = 0.8;

export const writesMBs = (iops: number): number => iops * WRITE_SHARE * WRITE_MB;
export const payloadMBs = (mbits: number): number => (PAYLOAD_SHARE * mbits) / 8;

export const LOCAL_WRITE_MS = 6;
/** Light in fiber needs 1 ms for 100 km and back, and a write takes two round trips. */
export const synchronousWriteMs = (km: number): number => LOCAL_WRITE_MS + (2 * km) / 100;

export const backlogMB = ({ resyncMB, unsent }: Backlog): number =>
  unsent.reduce((sum, { megabytes }) => sum + megabytes, resyncMB);

/** A day in steps of ten minutes. A longer backlog is kept in longer intervals, so that its record stays small. */
const MAX_UNSENT = 144;

const joined = (a: Unsent, b: Unsent): Unsent => ({
  ...b,
  from: a.from,
  megabytes: a.megabytes + b.megabytes,
});

/**
 * Joins the two neighbors that are shortest together. The first entry is being sent and the last may still grow, so
 * both are left alone.
 */
const thin = (unsent: Unsent[]): void => {
  const span = (i: number) => unsent[i + 1].to - unsent[i].from;
  let best = 1;
  for (let i = 2; i < unsent.length - 2; i += 1) if (span(i) < span(best)) best = i;
  unsent.splice(best, 2, joined(unsent[best], unsent[best + 1]));
};

/** A mutable backlog, for `advance`. */
export type BacklogQueue = Backlog & { unsent: Unsent[] };

const append = ({ unsent }: BacklogQueue, written: Unsent): void => {
  const last = unsent.at(-1);
  if (last && written.snapshotAt !== null && last.snapshotAt === written.snapshotAt)
    unsent[unsent.length - 1] = joined(last, written);
  else if (unsent.push(written) > MAX_UNSENT) thin(unsent);
};

/** Sends the oldest writes first. A partly sent snapshot does not advance the copy. */
const send = (queue: BacklogQueue, megabytes: number): void => {
  let left = Math.max(0, megabytes - queue.resyncMB);
  queue.resyncMB = Math.max(0, queue.resyncMB - megabytes);
  while (left > 0 && queue.unsent.length > 0) {
    const first = queue.unsent[0];
    if (first.snapshotAt !== null && first.snapshotAt > queue.at) return;
    if (first.megabytes > left) {
      const sentMs = first.snapshotAt === null ? ((first.to - first.from) * left) / first.megabytes : 0;
      queue.unsent[0] = { ...first, from: first.from + sentMs, megabytes: first.megabytes - left };
      return;
    }
    left -= first.megabytes;
    queue.unsent.shift();
  }
};

/** An interval with constant rates, MB/s, within which no snapshot is taken. */
export type RateInterval = { to: SimMs; writesMBs: number; sendsMBs: number; snapshotAt: SimMs | null };

export const advanceBacklog = (
  queue: BacklogQueue,
  { to, writesMBs: writes, sendsMBs, snapshotAt }: RateInterval,
): void => {
  const seconds = (to - queue.at) / SECOND;
  if (writes > 0) append(queue, { from: queue.at, to, megabytes: writes * seconds, snapshotAt });
  send(queue, sendsMBs * seconds);
  queue.at = to;
};

/** Returns the instant up to which the copy has every write, and the work since then; null during a full copy. */
export const lagOf = ({ at, resyncMB, unsent }: Backlog): { currentTo: SimMs; workLostMs: SimMs } | null => {
  if (resyncMB > 0) return null;
  if (unsent.length === 0) return { currentTo: at, workLostMs: 0 };
  const currentTo = Math.floor(unsent[0].from);
  return { currentTo, workLostMs: unsent.at(-1)!.to - currentTo };
};
