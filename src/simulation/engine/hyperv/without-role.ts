/**
 * Unclustered virtual machines on a shared volume, which their host can access only while its cluster service runs
 * (R-1404).
 */
import { accessOf } from '../hardware/shared-volume.ts';
import type { Rule } from '../kernel/context.ts';
import { loseFiles } from './inside.ts';
import { startAsSet } from './start-with-host.ts';
import { activeOn } from './virtual-machine.ts';

/** Rule: a node has closed or opened a volume. Machines that could not start with the host start once it is open. */
export const updateUnclusteredVms: Rule<'lun' | 'host'> = (ctx, ids) => {
  const { world } = ctx;
  const [lun, host] = [ids.lun, ids.host];
  const how = accessOf(world.luns[lun], host)?.how;
  const { power, goingDown, node } = world.hosts[host];
  // A quarantined node joins only to hand its roles over, and closes the volume again.
  const stays = power.kind === 'on' && goingDown === null && !(node && world.nodes[node].quarantine);
  for (const vm of world.luns[lun].vms) {
    const { group, phase } = world.vms[vm];
    if (group !== null) continue;
    if (how === undefined && activeOn(ctx, host).includes(vm)) loseFiles(ctx, vm, lun, host);
    const isOpen = (how === 'direct' || how === 'redirected') && stays;
    if (isOpen && phase.since < power.since) startAsSet(ctx, vm, host);
  }
};
