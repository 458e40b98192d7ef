/** The disks that a cluster has or could have, and which of them storage tests may use. */
import type { LunId } from '../../../domain/ids.ts';
import { isApart } from '../../../domain/sites/reach.ts';
import { reaches } from '../../hardware/lun-access.ts';
import { names, notApplicable, onceForSite, type Host, type Look, type Seen, type Site } from './site.ts';
import { allWhere } from '../../kernel/small-tables.ts';

export type Disk = Site['world']['luns'][string];

/** Every disk of the cluster: those of its services, the witness, and those in Available Storage. */
export const clustered = onceForSite(({ world, cluster }): Disk[] =>
  allWhere(world.luns, (lun) => lun.cluster === cluster.id),
);

/** LUNs that no cluster, host or guest cluster uses: disks that could be added to the cluster. */
const unclustered = onceForSite(({ world }): Disk[] => {
  const byGuests = new Set(Object.values(world.guestClusters).map(({ lun }) => lun));
  return allWhere(
    world.luns,
    ({ id, cluster, vms, reservedBy, kind }) =>
      kind !== 'vmfs' && cluster === null && vms.length === 0 && reservedBy === null && !byGuests.has(id),
  );
});

export const allDisks = (site: Site): Disk[] => [...clustered(site), ...unclustered(site)];

/** Disks whose resource is Offline, or in Available Storage and so assigned to no service, whatever its state. */
const free = ({ world, cluster }: Site): Set<LunId | null> => {
  const resources = cluster.groups.flatMap((group) => world.groups[group].resources);
  return new Set(
    resources
      .map((id) => world.resources[id])
      .filter(({ state, group }) => state === 'Offline' || world.groups[group].kind === 'storage')
      .map(({ lun }) => lun),
  );
};

/**
 * The disks that storage tests may take away from their nodes. Like the wizard, the tests leave alone what a service
 * of a running cluster needs: they run only on disks that are Offline or not assigned to a service.
 */
export const testableDisks = (site: Site): Disk[] => {
  const isFree = free(site);
  return [...clustered(site).filter(({ id }) => isFree.has(id)), ...unclustered(site)];
};

export const NONE_TESTABLE =
  'No disk could be tested: while a cluster is running, only disks that are Offline or not assigned to a service are tested.';

/** Makes a test that takes disks away from their nodes, and so runs only on those that are free. */
export const onTestable =
  (look: (site: Site, disks: readonly Disk[]) => Seen): Look =>
  (site) => {
    const disks = testableDisks(site);
    return disks.length === 0 ? notApplicable(NONE_TESTABLE) : look(site, disks);
  };

/** The nodes that are meant to see a disk. Those of another site use its copy. */
export const hostsNear = ({ world, hosts }: Site, disk: Disk): Host[] =>
  hosts.filter((host) => !isApart(host, world.arrays[disk.array]));

/** Groups the disks that have a problem by the nodes on which they have it, so that each group takes one sentence. */
export const byHosts = (
  site: Site,
  disks: readonly Disk[],
  isWrong: (host: Host, disk: Disk) => boolean,
): { hosts: Host[]; disks: Disk[] }[] => {
  const wrong = disks.map((disk) => ({
    disk,
    on: hostsNear(site, disk).filter((host) => isWrong(host, disk)),
  }));
  const same = Map.groupBy(
    wrong.filter(({ on }) => on.length > 0),
    ({ on }) => names(on),
  );
  return [...same.values()].map((some) => ({ hosts: some[0].on, disks: some.map(({ disk }) => disk) }));
};

export const isSeen = ({ world }: Site, host: Host, disk: Disk): boolean => reaches(world, host.id, disk);
