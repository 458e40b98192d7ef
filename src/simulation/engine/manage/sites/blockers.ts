/** Why a virtual machine stays down in a datacenter with sites: its disks are where no node of the running cluster is. */
import type { Blocker } from '../../../domain/diagnosis.ts';
import type { GroupId, LunId, SiteId } from '../../../domain/ids.ts';
import { afterFreeze, isFreeze } from '../../../domain/outages/freezes.ts';
import { isAboutToStop } from '../../checks/about-to-stop.ts';
import { sidesAmong } from '../../checks/sides.ts';
import { livingMembers } from '../../cluster/membership/component.ts';
import { votesOf } from '../../cluster/quorum/quorum.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { isSiteLost, sitesReach } from '../../hardware/sites.ts';
import { lunsOfGroup } from '../../cluster/storage/site-storage.ts';
import { willTakeOver } from './automatic.ts';
import { takingOver } from './due.ts';
import { nodesIn } from './scope.ts';
import { serves } from '../../hardware/lun-access.ts';
import { mayFallBack } from '../../hardware/array-pair.ts';

/** The site with a copy of a LUN that can be made writable. */
export const copySite = (world: ReadWorld, id: LunId): SiteId | null => {
  const { id: source, replication } = world.arrays[world.luns[id].array];
  if (!replication) return null;
  if ((replication.suspended || replication.backlog.resyncMB > 0) && !mayFallBack(world, source)) return null;
  const copy = world.arrays[replication.to];
  return replication.skipped.includes(id) || !serves(copy) ? null : copy.site;
};

/** Returns how the sites block a group that no node of a running cluster can take, or null if they are not the reason. */
export const siteBlocker = (world: ReadWorld, group: GroupId): Blocker | null => {
  const luns = lunsOfGroup(world, group);
  const sites = luns.flatMap((lun) => world.arrays[world.luns[lun].array].site ?? []);
  if (sites.length === 0) return null;
  const { cluster, stranded } = world.groups[group];
  const { nodes, component } = world.clusters[cluster];
  const siteOf = (node: string) => world.hosts[world.nodes[node].host].site;
  const [site] = sites;
  if (sites.some((other) => other !== site) || nodes.every((node) => siteOf(node) !== site))
    return { kind: 'site', site, why: 'noNode', copyIn: null };
  const members = livingMembers(world, component!);
  const isReached = members.some((node) => sitesReach(world, siteOf(node), site));
  const willSwitch = luns.every((lun) => willTakeOver(world, cluster, world.luns[lun].array));
  const [copy, ...others] = luns.map((lun) => copySite(world, lun));
  const copyIn = others.every((other) => other === copy) ? copy : null;
  if (copyIn !== null && willSwitch && luns.every((lun) => takingOver(world, world.luns[lun].array)))
    return { kind: 'siteFailover', site, to: copyIn };
  const isAutomatic =
    !stranded &&
    willSwitch &&
    !isAboutToStop(world, world.clusters[cluster]) &&
    // The witness may be online and still too slow to win in arbitration.
    sidesAmong(world, cluster, members).some(({ votes }) => votes >= votesOf(world, cluster, [], false).need);
  // A node that is on may be back before the switch.
  const isOff = (node: string) => world.hosts[world.nodes[node].host].power.kind === 'off';
  if (isReached && !(isAutomatic && copyIn !== null && nodesIn(world, cluster, site).every(isOff)))
    return null;
  const why = isReached ? 'nodesOff' : isSiteLost(world, site) ? 'lost' : 'cutOff';
  return { kind: 'site', site, why, copyIn, ...(isAutomatic && { isAutomatic }) };
};

type Machine = ReadWorld['vms'][string];

const hasNoHost = ({ faults, hosts }: ReadWorld, site: SiteId): boolean =>
  allOf(hosts).every(
    ({ id, power, site: own }) =>
      own !== site ||
      power.kind === 'off' ||
      allOf(faults).some(({ fault }) => fault.kind === 'partition' && fault.host === id),
  );

/** Returns a blocker if a site failover in progress will start this virtual machine. */
export const failoverBlocker = (world: ReadWorld, { group, resource }: Machine): Blocker | null => {
  if (group === null) return null;
  for (const { id: site, failover } of allOf(world.sites)) {
    if (failover === null || failover.endedAt !== null) continue;
    const isAwaited =
      failover.forced &&
      failover.workLostMs === null &&
      world.resources[resource!].wanted &&
      lunsOfGroup(world, group).every(
        (lun) => world.arrays[world.luns[lun].array].site === site && copySite(world, lun) === failover.to,
      );
    if (isAwaited || failover.held.includes(resource!))
      return {
        kind: 'siteFailover',
        site,
        to: failover.to,
        ...(hasNoHost(world, failover.to) && { lacksHosts: true }),
      };
  }
  return null;
};

/**
 * Whether a virtual machine has been down ever since a failover found no node for it. A stop by an administrator
 * removes it from the failover's `vms`.
 */
export const isLeftOff = (world: ReadWorld, { id, outage }: Machine): boolean =>
  outage !== null &&
  !isFreeze(outage) &&
  allOf(world.sites).some(
    ({ failover }) =>
      failover?.leftOff.includes(id) === true &&
      failover.vms.includes(id) &&
      afterFreeze(outage).from <= (failover.endedAt ?? world.now),
  );
