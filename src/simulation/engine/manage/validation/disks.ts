/** The disks that a cluster has or could have, and which of them storage tests may use. */
import type { LunId } from '../../../domain/ids.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import { reachesLun } from '../../hardware/lun-access.ts';
import {
  listedNames,
  notApplicable,
  oncePerContext,
  type Host,
  type ValidationCheck,
  type ValidationCheckResult,
  type ValidationContext,
} from './context.ts';
import { allWhere } from '../../kernel/small-tables.ts';

export type Disk = ValidationContext['world']['luns'][string];

/** Every disk of the cluster: those of its services, the witness, and those in Available Storage. */
export const clustered = oncePerContext(({ world, cluster }): Disk[] =>
  allWhere(world.luns, (lun) => lun.cluster === cluster.id),
);

/** LUNs that no cluster, host or guest cluster uses: disks that could be added to the cluster. */
const unclustered = oncePerContext(({ world }): Disk[] => {
  const byGuests = new Set(Object.values(world.guestClusters).map(({ lun }) => lun));
  return allWhere(
    world.luns,
    ({ id, cluster, vms, reservedBy, kind }) =>
      kind !== 'vmfs' && cluster === null && vms.length === 0 && reservedBy === null && !byGuests.has(id),
  );
});

export const allDisks = (context: ValidationContext): Disk[] => [
  ...clustered(context),
  ...unclustered(context),
];

/** Disks whose resource is Offline, or in Available Storage and so assigned to no service, whatever its state. */
const free = ({ world, cluster }: ValidationContext): Set<LunId | null> => {
  const resources = cluster.groups.flatMap((group) => world.groups[group].resources);
  return new Set(
    resources
      .map((id) => world.resources[id])
      .filter(({ state, group }) => state === 'Offline' || world.groups[group].kind === 'storage')
      .map(({ lun }) => lun),
  );
};

/**
 * The disks that storage tests may take away from their nodes. As in the wizard, these are only disks that are Offline
 * or not assigned to a service, so that a running cluster is not disturbed.
 */
export const testableDisks = (context: ValidationContext): Disk[] => {
  const isFree = free(context);
  return [...clustered(context).filter(({ id }) => isFree.has(id)), ...unclustered(context)];
};

export const NONE_TESTABLE =
  'No disk could be tested: while a cluster is running, only disks that are Offline or not assigned to a service are tested.';

/** Makes a test that takes disks away from their nodes, and so runs only on those that are free. */
export const onTestable =
  (check: (context: ValidationContext, disks: readonly Disk[]) => ValidationCheckResult): ValidationCheck =>
  (context) => {
    const disks = testableDisks(context);
    return disks.length === 0 ? notApplicable(NONE_TESTABLE) : check(context, disks);
  };

/** The nodes that are meant to see a disk. Those of another site use its copy. */
export const hostsNear = ({ world, hosts }: ValidationContext, disk: Disk): Host[] =>
  hosts.filter((host) => !isApart(host, world.arrays[disk.array]));

/** Groups the disks that have a problem by the nodes on which they have it, so that each group takes one sentence. */
export const byHosts = (
  context: ValidationContext,
  disks: readonly Disk[],
  isWrong: (host: Host, disk: Disk) => boolean,
): { hosts: Host[]; disks: Disk[] }[] => {
  const wrong = disks.map((disk) => ({
    disk,
    on: hostsNear(context, disk).filter((host) => isWrong(host, disk)),
  }));
  const same = Map.groupBy(
    wrong.filter(({ on }) => on.length > 0),
    ({ on }) => listedNames(on),
  );
  return [...same.values()].map((some) => ({ hosts: some[0].on, disks: some.map(({ disk }) => disk) }));
};

export const isSeen = ({ world }: ValidationContext, host: Host, disk: Disk): boolean =>
  reachesLun(world, host.id, disk);
