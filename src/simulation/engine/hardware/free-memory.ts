/** Calculates a host's free memory, for starts and for the cluster's choice of a node. */
import { parentMB } from '../../domain/hosts/memory.ts';
import type { HostId } from '../../domain/ids.ts';
import type { SeriesKey } from '../../protocol/queries.ts';
import type { Ctx } from '../kernel/context.ts';
import { memoizeById } from '../kernel/memoize-by-id.ts';
import { latest } from '../kernel/series.ts';
import type { World } from '../kernel/world.ts';

export const memoryOf = memoizeById((host: HostId): SeriesKey => `memory|${host}`);

/**
 * Returns the MiB that a host has free for another VM. The parent partition keeps its reserve, and memory beyond other
 * VMs' startup RAM counts as reclaimable. Usage is updated when it changes, instead of summed over all VMs at each
 * start.
 */
export const freeMemoryMB = ({ world }: Pick<Ctx, 'world'>, host: HostId): number => {
  const it = world.hosts[host];
  return it.ramMB - parentMB(it) - it.pressureMB - latest(world as World, memoryOf(host));
};
