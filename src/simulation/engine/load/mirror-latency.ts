/** How much longer I/O takes on an array whose writes wait for the other site (R-1101). */
import type { ArrayId } from '../../domain/ids.ts';
import { queueFactor } from '../../domain/load/contention.ts';
import {
  LOCAL_WRITE_MS,
  synchronousWriteMs,
  WRITE_SHARE,
  writesMBs,
} from '../../domain/array-replication/backlog.ts';
import type { SimMs } from '../../domain/units.ts';
import { loggedAt, noteUntilNow } from '../kernel/activity-log.ts';
import type { ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';
import { replicationLinkOf, sendsMBs, sourceArrayOf } from '../hardware/array-pair.ts';

/** Returns the link's rate for synchronous writes in MB/s, or 0 if writes do not wait for it. */
const waitsOnMBs = (world: ReadWorld, array: ArrayId): number =>
  world.arrays[array].replication?.kind === 'synchronous' ? sendsMBs(world, array) : 0;

const waitKey = (array: ArrayId): string => `mirror|${array}`;

/** Logs the rate that applied until now at both ends, because the direction may be about to change. */
export const noteWait = (world: World, source: ArrayId): void => {
  for (const array of [source, world.arrays[source].replication!.to]) {
    const [log, value] = [world.series[waitKey(array)], waitsOnMBs(world, array)];
    if (log?.at(-1) === value) log[log.length - 2] = world.now;
    else noteUntilNow(world, waitKey(array), value);
  }
};

export type MirrorLatency = {
  changes: SimMs[];
  /** The time that the wait adds to an average I/O, as a multiple of its time when idle. */
  addedAt: (at: SimMs, iops: number) => number;
};

/** Returns null for an array that takes part in no replication. */
export const mirrorOf = (world: ReadWorld, array: ArrayId): MirrorLatency | null => {
  const source = sourceArrayOf(world, array);
  if (source === undefined) return null;
  const log = world.series[waitKey(array)] ?? [];
  const present = waitsOnMBs(world, array);
  const distancePenalty = synchronousWriteMs(replicationLinkOf(world, source).km) / LOCAL_WRITE_MS - 1;
  return {
    changes: log.filter((_, i) => i % 2 === 0),
    addedAt: (at, iops) => {
      const linkMBs = loggedAt(log, at) ?? present;
      return linkMBs > 0 ? WRITE_SHARE * (distancePenalty + queueFactor(writesMBs(iops) / linkMBs) - 1) : 0;
    },
  };
};
