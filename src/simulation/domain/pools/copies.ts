/**
 * Derives a pool's quorum, the copies of its volumes, and the time until all is repaired, from its gaps (the data that
 * servers lack).
 */
import { clamp, sumOf } from '../../../lib/format/numbers.ts';
import type { HostId, LunId } from '../ids.ts';
import type { SimMs } from '../units.ts';
import { LAYOUTS, MIB_PER_MB } from './layouts.ts';
import type { VolumeGap, ReadPool, ReadServer, Resiliency } from './pool.ts';

type Gaps = readonly Pick<VolumeGap, 'host' | 'drive'>[];

export const workingDrives = ({ drives, out }: ReadServer): number =>
  drives - out.filter(({ why }) => why !== 'cacheFailed').length;

/** R-1504. Only a running cluster has servers that are present, so its database can break a tie. */
export const hasPoolQuorum = ({ servers, gaps }: ReadPool): boolean => {
  const voters = servers.filter((it) => it.isPresent && workingDrives(it) > 0);
  if (voters.length * 2 !== servers.length) return voters.length * 2 > servers.length;
  const lacksDrive = (host: HostId) => gaps.some((gap) => gap.host === host && gap.drive !== null);
  return servers.length < 4 || !voters.some(({ host }) => lacksDrive(host));
};

/** The servers that these gaps of one volume leave without a usable copy. Nesting hides one drive of each server. */
const affectedBy = (gaps: Gaps, resiliency: Resiliency): HostId[] =>
  [...Map.groupBy(gaps, ({ host }) => host)]
    .filter(
      ([, own]) => !LAYOUTS[resiliency].isNested || own.some(({ drive }) => drive !== own[0].drive || !drive),
    )
    .map(([host]) => host);

/** Returns how many more servers a volume with these gaps can lose; below zero it is offline (R-1503). */
export const spareServers = (gaps: Gaps, resiliency: Resiliency): number =>
  LAYOUTS[resiliency].survives - affectedBy(gaps, resiliency).length;

/** Whether an online volume has only one copy of some data. A nested one has two while either server is whole. */
export const isLastCopy = (gaps: Gaps, resiliency: Resiliency): boolean =>
  spareServers(gaps, resiliency) === 0 &&
  (!LAYOUTS[resiliency].isNested || gaps.some(({ host }) => host !== gaps[0].host));

/** How many more servers may fail with all volumes staying online, whichever servers they are. */
export const spareServersOf = (
  pool: ReadPool,
  volumes: readonly { id: LunId; resiliency: Resiliency }[],
): number => {
  const present = pool.servers.filter((it) => it.isPresent);
  // Servers that lack a drive are removed last, because they decide a tie.
  const lacksDrive = ({ host }: ReadServer) =>
    Number(pool.gaps.some((gap) => gap.host === host && gap.drive));
  const inTurn = present.toSorted(
    (a, b) => lacksDrive(a) - lacksDrive(b) || workingDrives(b) - workingDrives(a),
  );
  const without = (count: number) =>
    pool.servers.map((it) => (inTurn.slice(0, count).includes(it) ? { ...it, isPresent: false } : it));
  const forQuorum = present.findIndex((_, i) => !hasPoolQuorum({ ...pool, servers: without(i + 1) }));
  const ofVolumes = volumes.map(({ id, resiliency }) =>
    spareServers(
      pool.gaps.filter(({ lun }) => lun === id),
      resiliency,
    ),
  );
  return Math.max(0, Math.min(forQuorum, ...ofVolumes));
};

/** Whether the server or drive of a gap is unreachable for writes. */
export const isAway = (pool: ReadPool, { host, drive }: Pick<VolumeGap, 'host' | 'drive'>): boolean => {
  const { isPresent, maintenance, out } = pool.servers.find((it) => it.host === host)!;
  return drive === null
    ? !isPresent || maintenance !== null
    : out.some((it) => it.drive === drive && it.why === 'pulled');
};

export const isDestroyed = ({ kind }: Readonly<VolumeGap>): boolean =>
  kind === 'failed' || kind === 'cacheFailed';

export const leftMBAt = (pool: ReadPool, { leftMB, rate, mostMB }: Readonly<VolumeGap>, now: SimMs): number =>
  clamp(leftMB + rate * (now - pool.at), 0, mostMB);

/** MiB per millisecond, for all repairs together. `speed` is 1 unless something slows the pool (R-1967). */
export const repairRate = ({ repairMBs }: ReadPool, speed: number): number =>
  (speed * repairMBs * MIB_PER_MB) / 1_000;

/** When the repairs that are running will have ended; null if none is. */
const repairsEndAt = (pool: ReadPool, speed: number): SimMs | null => {
  const running = pool.gaps.filter(({ state }) => state === 'repairing');
  if (running.length === 0) return null;
  return pool.at + Math.ceil(sumOf(running, ({ leftMB }) => leftMB) / repairRate(pool, speed));
};

/** Returns when every volume will be healthy without intervention; null if all are, or if some will not be. */
export const healthyAt = (pool: ReadPool, speed: number): SimMs | null => {
  const endsWith = (gap: Readonly<VolumeGap>, other: Readonly<VolumeGap>) =>
    other.state === 'repairing' &&
    other.lun === gap.lun &&
    other.host === gap.host &&
    other.drive === gap.drive;
  return pool.gaps.every((gap) => pool.gaps.some((other) => endsWith(gap, other)))
    ? repairsEndAt(pool, speed)
    : null;
};
