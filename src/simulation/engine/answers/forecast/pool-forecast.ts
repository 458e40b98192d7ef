/** Forecasts the state of a storage pool after an action. The pool itself calculates repairs that outlast the play. */
import type { PoolForecast } from '../../../domain/forecasts/action-forecast.ts';
import type { ArrayId, ClusterId, LunId } from '../../../domain/ids.ts';
import { freeMB } from '../../../domain/pools/layouts.ts';
import type { SimMs } from '../../../domain/units.ts';
import { volumesIn } from '../../hardware/pools.ts';
import type { World } from '../../kernel/world.ts';
import type { PlayEnding } from './play.ts';

/** Returns when all remaining volumes are healthy again, or null if they stay healthy or need intervention. */
const healthyAt = (array: ArrayId, { after, events }: PlayEnding): SimMs | null => {
  const pool = after.arrays[array].pool!;
  if (pool.gaps.length > 0) return pool.healthyAt;
  return events.findLast(({ kind, ids }) => kind === 'poolVolumeHealthy' && ids.array === array)?.at ?? null;
};

/** A server that loses heartbeats may drop out at any time, and each time sets the repairs back. */
const mayDropOut = ({ faults, hosts }: World, cluster: ClusterId): boolean =>
  Object.values(faults).some(
    ({ fault }) => fault.kind === 'heartbeatJitter' && hosts[fault.host].cluster === cluster,
  );

const outcomeOf = (array: ArrayId, ending: PlayEnding): PoolForecast['outcome'] => {
  const { gaps, cluster } = ending.after.arrays[array].pool!;
  if (!ending.isComplete || mayDropOut(ending.after, cluster)) return 'unknown';
  if (healthyAt(array, ending) !== null) return 'repaired';
  if (gaps.length === 0) return 'healthy';
  return gaps.some(({ state }) => state === 'suspended') ? 'needsSpace' : 'waits';
};

/** `spare` is the pool's value at the instant of the action. */
export const poolForecast = (
  world: World,
  array: ArrayId,
  ending: PlayEnding,
  spare: number,
): PoolForecast => {
  const { after } = ending;
  const outcome = outcomeOf(array, ending);
  const isLost = ({ luns }: World, lun: LunId) => luns[lun].inPool!.state === 'lost';
  return {
    array,
    outcome,
    healthyAfter: outcome === 'repaired' ? healthyAt(array, ending)! - world.now : null,
    spare,
    freeMB: Math.max(0, Math.floor(freeMB(after.arrays[array].pool!, volumesIn(after, array)))),
    lost: world.arrays[array].luns.filter((lun) => isLost(after, lun) && !isLost(world, lun)),
  };
};
