/** The two arrays of a replication: which LUNs it covers, and the link between them. */
import type { ArrayId, LunId } from '../../domain/ids.ts';
import { payloadMBs } from '../../domain/array-replication/backlog.ts';
import { serves } from './lun-access.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { timingOf } from '../kernel/timing.ts';
import { linkBetween } from './sites.ts';

/** The arrays that have the writable side of a replication. */
export const sourcesIn = (world: ReadWorld): ArrayId[] =>
  allOf(world.arrays).flatMap(({ id, replication }) => (replication === null ? [] : [id]));

export const replicationOf = (world: ReadWorld, source: ArrayId) => world.arrays[source].replication!;

/** The source of the replication that an array takes part in, at either end. */
export const sourceArrayOf = (world: ReadWorld, array: ArrayId): ArrayId | undefined =>
  sourcesIn(world).find((id) => id === array || replicationOf(world, id).to === array);

export const replicatedLuns = (world: ReadWorld, source: ArrayId): LunId[] => {
  const { skipped } = replicationOf(world, source);
  return world.arrays[source].luns.filter((id) => !world.luns[id].witness && !skipped.includes(id));
};

/** Returns the size of a full copy in MB. The array cannot see into a pass-through disk, so its whole size counts. */
export const fullCopyMB = (world: ReadWorld, source: ArrayId): number =>
  replicatedLuns(world, source)
    .map((id) => world.luns[id])
    .reduce((sum, { passThrough, sizeMB, usedMB }) => sum + (passThrough ? sizeMB : usedMB), 0) *
  timingOf(world).megabytesPerMiB;

/** The link always exists, because a datacenter file without it is refused. */
export const replicationLinkOf = (world: ReadWorld, source: ArrayId) =>
  linkBetween(world, source, replicationOf(world, source).to)!;

/** Why the arrays cannot exchange anything, as a clause; null if they can. */
export const whyApart = (world: ReadWorld, source: ArrayId): string | null => {
  const silent = [source, replicationOf(world, source).to].find((id) => !serves(world.arrays[id]));
  if (silent) return `${world.arrays[silent].name} does not respond`;
  return replicationLinkOf(world, source).up ? null : 'the link between their sites is down';
};

/** Returns the replication's current share of the link in MB/s. Replications in the same direction get equal shares. */
export const sendsMBs = (world: ReadWorld, source: ArrayId): number => {
  const sends = (id: ArrayId) => !replicationOf(world, id).suspended && whyApart(world, id) === null;
  if (!sends(source)) return 0;
  const wayOf = (id: ArrayId) => `${world.arrays[id].site} ${replicationLinkOf(world, id).id}`;
  const sharing = sourcesIn(world).filter((id) => wayOf(id) === wayOf(source) && sends(id));
  return payloadMBs(replicationLinkOf(world, source).mbits) / sharing.length;
};

/** Whether the array that took over is lost while the former source still has its data from before the failover (R-1105). */
export const mayFallBack = (world: ReadWorld, source: ArrayId): boolean => {
  const { to, suspended, interrupted, takenOver } = replicationOf(world, source);
  return (
    suspended &&
    !interrupted &&
    takenOver !== null &&
    !serves(world.arrays[source]) &&
    serves(world.arrays[to])
  );
};
