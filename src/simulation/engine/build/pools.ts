/** Pools begin healthy, with all of their volumes shared, whether a virtual machine uses them or not. */
import { isOverThreshold } from '../../domain/pools/layouts.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { volumesIn } from '../hardware/pools.ts';
import type { World } from '../kernel/world.ts';
import { newPool, newPoolServer } from '../records/hardware.ts';
import { requireByName, type IdsByName } from './names.ts';
import { share } from './virtual-machines.ts';

export const addPools = (world: World, { arrays, hosts }: Scenario, names: IdsByName): void =>
  Object.values(world.arrays).forEach((array, i) => {
    const { pool } = arrays[i];
    if (!pool) return;
    const cluster = requireByName(names.cluster, pool.cluster);
    const servers = world.clusters[cluster].nodes.map((it) =>
      newPoolServer(
        world.nodes[it].host,
        hosts.find(({ name }) => name === world.nodes[it].name)!.poolDrives ?? pool.drives,
      ),
    );
    const { formerServers: _, ...settings } = pool;
    array.pool = newPool({ ...settings, cluster, servers });
    if (isOverThreshold(array.pool, volumesIn(world, array.id))) array.pool.isOverThreshold = true;
    for (const lun of array.luns) {
      world.luns[lun].cluster = cluster;
      share(world, lun);
    }
  });
