/** Tracks the gaps of a pool, the data that servers lack: missed writes, and the contents of retired drives. */
import type { LunId } from '../../../domain/ids.ts';
import { drivesInUse, footprintMB, MIB_PER_MB } from '../../../domain/pools/layouts.ts';
import type { DriveOut, VolumeGap, PoolServer, ReadPool } from '../../../domain/pools/pool.ts';
import { HOUR, MINUTE, type SimMs } from '../../../domain/units.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { serverIn, volumesIn } from '../../hardware/pools.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { readEach } from '../../kernel/small-tables.ts';
import { emitPoolEvent, type PoolUpdateContext } from './update-context.ts';
import { isAway } from '../../../domain/pools/copies.ts';

/** The time until a pulled drive is retired: the Health Service's default (R-1505). */
const RETIRED_AFTER_MS = 15 * MINUTE;
/** Our estimate of the data copied per byte written, since whole regions are copied (R-1509). */
const REGION_FACTOR = 10;
/** R-1507, our estimate of what a cache drive has not yet written to the capacity drives: 100 GB. */
const UNWRITTEN_MB = 100_000 * MIB_PER_MB;

type Volume = ReadWorld['luns'][string];
type GapLocation = Pick<VolumeGap, 'host' | 'drive'>;

/** The share of every volume on a server or one of its drives. Data is assumed to be always spread evenly. */
const shareOf = (pool: ReadPool, { host, drive }: GapLocation): number =>
  Math.min(
    1,
    (drive === null ? drivesInUse(serverIn(pool, host)) : 1) / (sumOf(pool.servers, drivesInUse) || 1),
  );

const isAt = (gap: VolumeGap, { host, drive }: GapLocation): boolean =>
  gap.host === host && gap.drive === drive;

const livingVolumes = ({ ctx, array }: PoolUpdateContext): Volume[] =>
  volumesIn(ctx.world, array).filter(({ inPool }) => inPool!.state !== 'lost');

const open = (it: PoolUpdateContext, gap: GapLocation & Pick<VolumeGap, 'lun' | 'kind' | 'leftMB'>): void =>
  void it.pool.gaps.push({
    ...gap,
    state: 'waiting',
    rate: 0,
    totalMB: gap.leftMB,
    mostMB: gap.leftMB,
    since: it.ctx.world.now,
    because: it.cause,
  });

export const retiredAt = ({ why, since }: Readonly<DriveOut>): SimMs =>
  why === 'pulled' ? since + RETIRED_AFTER_MS : since;

const retire = (it: PoolUpdateContext, { host }: PoolServer, out: DriveOut): void => {
  const { pool } = it;
  const isCache = out.why === 'cacheFailed';
  const place = { host, drive: isCache ? null : out.drive };
  const volumes = livingVolumes(it);
  const share = Math.min(shareOf(pool, place), isCache ? UNWRITTEN_MB / sumOf(volumes, footprintMB) : 1);
  const kind = out.why === 'pulled' ? 'retired' : out.why;
  out.isRetired = true;
  it.cause = emitPoolEvent(
    it,
    'poolDriveRetired',
    { host },
    { what: isCache ? 'cache drive' : 'drive', drive: out.drive },
  );
  // If a new drive fails before it is filled, the repair done for its predecessor is lost.
  if (kind === 'failed') pool.gaps = pool.gaps.filter((gap) => !isAt(gap, place));
  for (const lun of volumes) open(it, { ...place, lun: lun.id, kind, leftMB: footprintMB(lun) * share });
};

/** Opens a gap for each server and drive that has just gone, and drops those of deleted volumes and returned drives. */
export const updateGaps = (it: PoolUpdateContext): void => {
  const { ctx, pool } = it;
  const volumes = livingVolumes(it);
  const ids = new Set<LunId>(volumes.map(({ id }) => id));
  pool.gaps = pool.gaps.filter((gap) => ids.has(gap.lun) && (gap.kind !== 'retired' || isAway(pool, gap)));
  for (const server of pool.servers) {
    const { host, out } = server;
    const pulled = out.flatMap(({ why, isRetired, drive }) => (why === 'pulled' && !isRetired ? drive : []));
    for (const place of [null, ...pulled].map((drive) => ({ host, drive }))) {
      if (!isAway(pool, place)) continue;
      const known = new Set(
        pool.gaps.flatMap((gap) => (gap.kind === 'missed' && isAt(gap, place) ? gap.lun : [])),
      );
      for (const lun of ids) if (!known.has(lun)) open(it, { ...place, lun, kind: 'missed', leftMB: 0 });
    }
    for (const drive of out)
      if (!drive.isRetired && retiredAt(drive) <= ctx.world.now) retire(it, server, drive);
  }
  pool.gaps = pool.gaps.filter((gap) => gap.leftMB > 0 || isAway(pool, gap));
};

/**
 * The write rate of a volume, MiB per millisecond. A virtual machine that should run counts even during a failover, so
 * the pool need not track each one.
 */
export const writesOn = (world: ReadWorld, { id, vms }: Volume): number =>
  sumOf(readEach(world.vms, vms), ({ resource, disks, changesMBh }) =>
    resource !== null && world.resources[resource].wanted
      ? disks.filter(({ lun }) => lun === id).length * changesMBh
      : 0,
  ) / HOUR;

/** How fast a gap grows while its server or drive is away, and its maximum size (R-1509). */
export const gapGrowthOf = (pool: ReadPool, gap: VolumeGap, volume: Volume, writes: number) => {
  const share = shareOf(pool, gap);
  return {
    rate: writes * volume.inPool!.footprint * share * REGION_FACTOR,
    mostMB: Math.max(gap.leftMB, footprintMB(volume) * share),
  };
};
