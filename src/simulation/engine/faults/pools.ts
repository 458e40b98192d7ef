/**
 * R-1505 to R-1507, R-1514: faults of a pool's drives and space. They only mark what is broken; the pool's own rules
 * react.
 */
import { isTarget, faultValues, type Fault } from '../../domain/faults.ts';
import type { CauseId, HostId } from '../../domain/ids.ts';
import { ARRAY_ONLY_FAULTS } from '../../domain/pools/faults-of-arrays.ts';
import { freeMB } from '../../domain/pools/layouts.ts';
import type { DriveOut, ReadPool } from '../../domain/pools/pool.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { SimMs } from '../../domain/units.ts';
import { updatePoolSpace } from '../hardware/pool-space.ts';
import { poolOfHost, poolsIn, serverIn, volumesIn } from '../hardware/pools.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

/** Returns the working drive with the lowest number. Capacity drives and cache drives are numbered separately. */
const nextDrive = (pool: ReadPool, host: HostId, why: DriveOut['why']): number | undefined => {
  const { drives, out } = serverIn(pool, host);
  const isCache = why === 'cacheFailed';
  return Array.from({ length: isCache ? pool.cacheDrives : drives }, (_, i) => i + 1).find(
    (drive) => !out.some((it) => it.drive === drive && (it.why === 'cacheFailed') === isCache),
  );
};

const EVENT_KINDS = {
  failed: 'poolDriveFailed',
  pulled: 'poolDrivePulled',
  cacheFailed: 'poolCacheFailed',
} as const;

const driveFault = (why: DriveOut['why']) => ({
  check: (world: ReadWorld, { host }: { host: HostId }): Refusal | null => {
    const facts = { host: world.hosts[host].name, what: why === 'cacheFailed' ? 'cache' : 'capacity' };
    const found = poolOfHost(world, host);
    if (found === undefined) return refuseFault('host-without-pool', 'host', facts);
    return nextDrive(found.pool, host, why) === undefined
      ? refuseFault('no-working-drive', 'host', facts)
      : null;
  },
  again: () => true,
  inject: (ctx: Ctx, { host }: { host: HostId }, cause: CauseId): void => {
    const { id: array } = poolOfHost(ctx.world, host)!;
    const pool = ctx.edit('arrays', array).pool!;
    const drive = nextDrive(pool, host, why)!;
    serverIn(pool, host).out.push({ drive, why, since: ctx.world.now, isRetired: false });
    ctx.emit(EVENT_KINDS[why], { host, array }, { data: { drive }, cause });
  },
  heal: (ctx: Ctx, { host }: { host: HostId }, cause: CauseId, since: SimMs): void => {
    const { id: array } = poolOfHost(ctx.world, host)!;
    const { out } = serverIn(ctx.edit('arrays', array).pool!, host);
    const [{ drive }] = out.splice(
      out.findIndex((it) => it.why === why && it.since === since),
      1,
    );
    const how = why === 'pulled' ? 'put back' : 'replaced';
    const what = why === 'cacheFailed' ? 'cache drive' : 'drive';
    ctx.emit('poolDriveBack', { host, array }, { data: { what, drive, how }, cause });
  },
});

export const driveFailure: FaultRule<'driveFailure'> = driveFault('failed');
export const drivePulled: FaultRule<'drivePulled'> = driveFault('pulled');
export const cacheDriveFailure: FaultRule<'cacheDriveFailure'> = driveFault('cacheFailed');

export const poolFill: FaultRule<'poolFill'> = {
  check: (world, { array }) => {
    const { pool, name } = world.arrays[array];
    if (pool === undefined) return refuseFault('array-is-no-pool', 'array', { array: name });
    return freeMB(pool, volumesIn(world, array)) < 1
      ? refuseFault('pool-is-full', 'array', { pool: name })
      : null;
  },
  inject: (ctx, { array }, cause) => {
    const pool = ctx.edit('arrays', array).pool!;
    pool.fillMB = freeMB(pool, volumesIn(ctx.world, array));
    updatePoolSpace(ctx, array, cause);
    ctx.emit('poolFull', { array }, { cause });
  },
  heal: (ctx, { array }) => {
    ctx.edit('arrays', array).pool!.fillMB = 0;
  },
};

export const checkPoolFault = (world: ReadWorld, fault: Fault): Refusal | null => {
  if (!ARRAY_ONLY_FAULTS.has(fault.kind)) return null;
  for (const [name, field, value] of faultValues(fault)) {
    const isPart = (ids: readonly string[]) => isTarget(field) && ids.includes(String(value));
    const found = poolsIn(world).find(({ id, luns, pool }) =>
      isPart([id, ...luns, ...pool.servers.map((it) => it.host)]),
    );
    if (found) return refuseFault('fault-not-of-pool', name, { pool: found.name });
  }
  return null;
};
