/** The state of each volume, from the quorum of its pool and its gaps (R-1503, R-1504). */
import type { LunId } from '../../../domain/ids.ts';
import { hasPoolQuorum, isDestroyed, spareServers, workingDrives } from '../../../domain/pools/copies.ts';
import { isOnline, type ReadPool, type Resiliency, type VolumeState } from '../../../domain/pools/pool.ts';
import { volumesIn } from '../../hardware/pools.ts';
import { lunChanged } from '../../hardware/storage-changes.ts';
import { emitPoolEvent, type PoolUpdateContext } from './update-context.ts';

const stateOf = (pool: ReadPool, gaps: ReadPool['gaps'], resiliency: Resiliency): VolumeState => {
  if (!pool.hasQuorum || spareServers(gaps, resiliency) < 0) return 'detached';
  return gaps.length > 0 ? 'degraded' : 'healthy';
};

const STATE_EVENTS = {
  healthy: 'poolVolumeHealthy',
  degraded: 'poolVolumeDegraded',
  detached: 'poolVolumeDetached',
  lost: 'poolVolumeLost',
} as const;

/**
 * Lists what a volume that goes offline lacks, as pairs such as `host:2 failed`. Later repairs erase the gaps, so the
 * event keeps them for the incident. A server without a working drive has no vote, even if its data is rebuilt.
 */
const lacksOf = (pool: ReadPool, lun: LunId, state: VolumeState): string => {
  const gaps = pool.gaps.filter((gap) => gap.lun === lun && (state !== 'lost' || isDestroyed(gap)));
  const voteless =
    state === 'lost' || pool.hasQuorum ? [] : pool.servers.filter((it) => workingDrives(it) === 0);
  const all = [
    ...gaps.map(
      (gap) => `${gap.host} ${isDestroyed(gap) ? gap.kind : gap.drive === null ? 'away' : 'pulled'}`,
    ),
    ...voteless.flatMap(({ host, out }) => out.map(({ why }) => `${host} ${why}`)),
  ];
  return [...new Set(all)].join();
};

const setState = (it: PoolUpdateContext, lun: LunId, state: VolumeState): void => {
  const { ctx } = it;
  const before = ctx.world.luns[lun].inPool!.state;
  if (state === before || before === 'lost') return;
  ctx.edit('luns', lun).inPool!.state = state;
  const eventId = emitPoolEvent(
    it,
    STATE_EVENTS[state],
    { lun },
    isOnline(state) ? undefined : { lacks: lacksOf(it.pool, lun, state) },
  );
  if (isOnline(state) !== isOnline(before)) lunChanged(ctx, lun, eventId);
};

/**
 * Updates pool quorum and volume states. Lost volumes come first, because their gaps are dropped, and gaps can decide
 * the quorum.
 */
export const updatePoolVolumes = (it: PoolUpdateContext): void => {
  const { ctx, pool } = it;
  const volumes = volumesIn(ctx.world, it.array);
  const gapsOf = Map.groupBy(pool.gaps, ({ lun }) => lun);
  for (const { id: lun, inPool } of volumes) {
    if (spareServers(gapsOf.get(lun)?.filter(isDestroyed) ?? [], inPool!.resiliency) >= 0) continue;
    setState(it, lun, 'lost');
    pool.gaps = pool.gaps.filter((gap) => gap.lun !== lun);
  }
  if (pool.hasQuorum !== hasPoolQuorum(pool)) {
    pool.hasQuorum = !pool.hasQuorum;
    it.cause = emitPoolEvent(it, pool.hasQuorum ? 'poolQuorumBack' : 'poolQuorumLost', {});
  }
  for (const { id: lun, inPool } of volumes)
    setState(it, lun, stateOf(pool, gapsOf.get(lun) ?? [], inPool!.resiliency));
};
