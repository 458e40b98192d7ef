/** Which clusters a failure can affect, so that its verdict is not said to rest on the assumptions of others. */
import type { FailureCase } from '../model/analysis.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { clusterNameOf } from './single-cases.ts';

/** Returns null for a part that any cluster may use, such as a switch. A stand-alone host affects none. */
export const affectedClusters = (world: World, { hosts, cluster, faults }: FailureCase): string[] | null => {
  if (cluster !== null) return [cluster];
  if (hosts.length > 0)
    return hosts.flatMap((name) => clusterNameOf(world, named(world, 'hosts', name)!) ?? []);
  const array = named(world, 'arrays', String(faults[0].array ?? ''));
  if (!array) return null;
  const stored = Object.values(world.vms).filter(({ luns }) =>
    luns.some((lun) => world.luns[lun].array === array.id),
  );
  return [...new Set(stored.flatMap(({ lastHost }) => clusterNameOf(world, world.hosts[lastHost]) ?? []))];
};
