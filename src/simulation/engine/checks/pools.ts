/** Returns why a volume of a pool serves no host, or null if it is online. */
import type { PoolObstacle } from '../../domain/pools/diagnosis-text.ts';
import { isAway } from '../../domain/pools/copies.ts';
import { isOnline } from '../../domain/pools/pool.ts';
import type { ReadWorld } from '../kernel/context.ts';

export const poolObstacle = (
  world: ReadWorld,
  { id: lun, array, inPool }: ReadWorld['luns'][string],
): PoolObstacle | null => {
  if (inPool === undefined || isOnline(inPool.state)) return null;
  const pool = world.arrays[array].pool!;
  const gaps = pool.gaps.filter((gap) => gap.lun === lun);
  const hosts = pool.servers.map(({ host }) => host).filter((host) => gaps.some((gap) => gap.host === host));
  const away = hosts.filter((host) => gaps.some((gap) => gap.host === host && isAway(pool, gap)));
  const why = inPool.state === 'lost' ? 'dataLost' : pool.hasQuorum ? 'copies' : 'noQuorum';
  // Without quorum all volumes get the same obstacle, so that their virtual machines are reported together.
  const named = why === 'noQuorum' ? world.arrays[array].luns[0] : lun;
  const behind = hosts.filter((host) => !away.includes(host));
  const evicted = away.filter((host) => world.hosts[host].cluster === null);
  return { kind: 'pool', array, lun: named, why, away, behind, evicted };
};
