import { supportNotes } from '../../../domain/clusters/guest-support.ts';
import { vmsOf } from './machines.ts';
import { checkResult, warning, type ValidationCheck } from './context.ts';

/** Checks guest clusters that have a node on this cluster or on one of its hosts. */
export const clustersOfGuests: ValidationCheck = (context) => {
  const { world } = context;
  const here = new Set([...vmsOf(context).map(({ id }) => id), ...context.hosts.flatMap(({ vms }) => vms)]);
  const clusters = Object.values(world.guestClusters).filter(({ members }) =>
    members.some(({ vm }) => here.has(vm)),
  );
  if (clusters.length === 0)
    return checkResult('No virtual machine of this cluster is a node of a guest cluster.');
  const tables = {
    vm: (id: keyof typeof world.vms) => world.vms[id],
    group: (id: keyof typeof world.groups) => world.groups[id],
  };
  return checkResult(
    'All guest clusters are in a supported configuration, and their nodes are kept on different hosts.',
    clusters.flatMap((cluster) =>
      supportNotes(cluster, tables).map(({ text, next }) =>
        warning(
          cluster.members.map(({ vm }) => world.vms[vm]),
          `${cluster.name}: ${text}`,
          next,
        ),
      ),
    ),
  );
};
