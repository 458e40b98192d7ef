/** I-41: a pool reflects every change of its servers, and has a queue entry pending exactly while something will change. */
import { hasPoolQuorum } from '../../domain/pools/copies.ts';
import { isOnline } from '../../domain/pools/pool.ts';
import { isServerPresent, poolsIn, volumesIn } from '../hardware/pools.ts';
import type { InvariantCheck } from './check.ts';

export const pools: InvariantCheck = (world) =>
  poolsIn(world).flatMap(({ id, name, pool }) => {
    const volumes = volumesIn(world, id);
    const hasGaps = (lun: string) => pool.gaps.some((gap) => gap.lun === lun);
    const isBusy =
      pool.gaps.some(({ state }) => state === 'repairing') ||
      pool.servers.some(({ out }) => out.some(({ isRetired }) => !isRetired));
    const holds = {
      'knows which servers are present': pool.servers.every(
        (it) => it.isPresent === isServerPresent(world, pool, it),
      ),
      'serves volumes only with quorum':
        pool.hasQuorum === hasPoolQuorum(pool) &&
        (pool.hasQuorum || volumes.every(({ inPool }) => !isOnline(inPool!.state))),
      'calls only complete volumes healthy': volumes.every(
        (it) => it.inPool!.state !== 'healthy' || !hasGaps(it.id),
      ),
      'waits for the end of its work': isBusy === (pool.nextAt !== null && pool.nextAt > world.now),
    };
    return Object.entries(holds).flatMap(([what, isSo]) =>
      isSo ? [] : `I-41 it is false that ${name} ${what}`,
    );
  });
