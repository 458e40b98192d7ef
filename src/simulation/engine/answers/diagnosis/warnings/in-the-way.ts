/** Tests of whether a fault cuts a host off from a network, a LUN, a domain controller or its peers. */
import type { Fault } from '../../../../domain/faults.ts';
import { takesPower } from '../../../../domain/faults/power.ts';
import { hasManagementLink, managementPorts } from '../../../../domain/hosts/adapters.ts';
import type { ArrayId, HostId, LunId, NetworkId, NodeId, SiteId } from '../../../../domain/ids.ts';
import { same } from '../../../../../lib/same.ts';
import { cutsAmong } from '../../../checks/sides.ts';
import { unsharedNetwork } from '../../../cluster/storage/file-sharing.ts';
import { reaches } from '../../../cluster/membership/routes.ts';
import { answers } from '../../../hardware/directory.ts';
import { pathPorts, pathsOf } from '../../../../domain/storage/fabrics.ts';
import type { ReadWorld } from '../../../kernel/context.ts';
import type { FaultTest } from './warning.ts';

export const takesLink = (fault: Fault, host: HostId, network: NetworkId | null): boolean =>
  (fault.kind === 'networkDown' || (fault.kind === 'nicFailure' && fault.host === host)) &&
  fault.network === network;

export const takesManagementLink = (fault: Fault, { id, nics }: ReadWorld['hosts'][string]): boolean =>
  !hasManagementLink(nics) && managementPorts(nics).some(({ network }) => takesLink(fault, id, network));

export const takesPath = (world: ReadWorld, fault: Fault, host: HostId): boolean =>
  fault.kind === 'storagePathLoss' || fault.kind === 'hostStorageLoss'
    ? fault.host === host
    : pathPorts(world.hosts[host]).some((nic) => takesLink(fault, host, nic.network));

export const stopsArray = (world: ReadWorld, fault: Fault, id: ArrayId): boolean => {
  const { site, dataLost, controllers, controllersOut, damage } = world.arrays[id];
  if (fault.kind === 'ransomwareAttack') return damage === 'attacked';
  if (!('array' in fault)) return takesPower(fault, undefined, site);
  if (fault.array !== id) return false;
  if (fault.kind === 'controllerFailover') return controllersOut.length === controllers;
  return (
    fault.kind === 'arrayDown' ||
    fault.kind === 'arrayDestroyed' ||
    (fault.kind === 'secondDiskFailure' && dataLost)
  );
};

export const hidesLun = (world: ReadWorld, fault: Fault, id: LunId): boolean => {
  const { array, witness, cluster } = world.luns[id];
  if (fault.kind === 'witnessDiskFail') return witness && fault.cluster === cluster;
  return fault.kind === 'lunLost' ? fault.lun === id : stopsArray(world, fault, array);
};

export const keepsFromLun = (world: ReadWorld, fault: Fault, host: HostId, lun: LunId): boolean => {
  if (fault.kind === 'lunPathLoss') return fault.host === host && fault.lun === lun;
  if (fault.kind === 'fileSharingOff') return fault.network === unsharedNetwork(world, host, lun);
  return (
    hidesLun(world, fault, lun) || (pathsOf(world.hosts[host]).up === 0 && takesPath(world, fault, host))
  );
};

/** Whether the fault cuts a host off from another site. */
export const keepsFromSite = (world: ReadWorld, fault: Fault, host: HostId, site: SiteId | null): boolean => {
  const own = world.hosts[host].site;
  if (site === null || own === null || site === own) return false;
  if (fault.kind === 'siteLoss' || fault.kind === 'siteDestroyed') return fault.site === site;
  return (
    fault.kind === 'siteLinkLoss' &&
    [site, own].every((it) => world.siteLinks[fault.siteLink].between.includes(it))
  );
};

export const keepsFromDirectory = (world: ReadWorld, fault: Fault, host: HostId): boolean =>
  !answers(world, 'directory', host) &&
  Object.values(world.servers).some(
    ({ id, roles, site }) =>
      roles.includes('directory') &&
      (fault.kind === 'dcDown' ? fault.server === id : keepsFromSite(world, fault, host, site)),
  );

/**
 * Returns a test for the faults that cut a node off. It checks only one unreachable peer, since a cluster of 64 nodes
 * has 2,016 pairs.
 */
export const cutsOff = (world: ReadWorld, id: NodeId): FaultTest => {
  const { cluster, host } = world.nodes[id];
  const { component, nodes } = world.clusters[cluster];
  const peer = (component === null ? nodes : world.components[component].members).find(
    (it) => it !== id && world.nodes[it].phase.kind !== 'stopped' && !reaches(world, id, it),
  );
  const all = cutsAmong(world, peer === undefined ? [id] : [id, peer]);
  // The peer's isolation does not count as a cause while the node itself is isolated.
  const own = all.filter((cut) => cut.kind === 'partition' && cut.host === host);
  const cuts = own.length > 0 ? own : all;
  return (fault) =>
    fault.kind === 'heartbeatJitter' ? fault.host === host : cuts.some((cut) => same(cut, fault));
};
