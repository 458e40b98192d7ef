/** Preconditions for extending a cluster to a second site (R-1150). */
import type { ArrayId, ClusterId } from '../../../domain/ids.ts';
import { nameKey } from '../../../domain/names.ts';
import { LINK_MBITS } from '../../../domain/array-replication/replication.ts';
import { LINK_KM, newSiteNamesOf, worksInSites } from '../../../domain/sites/new-site.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import type { Args } from '../../../protocol/commands.ts';
import { checkArrayResponds } from '../../checks/lun-checks.ts';
import {
  checkInOrder,
  checkRange,
  refuse,
  checkKnownCluster,
  type CheckResult,
} from '../../checks/command-rule.ts';
import { lunsOfOwner } from '../../cluster/storage/presentation.ts';
import { isActiveNode } from '../../cluster/resources/resource.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkAuthenticated } from '../clusters/add-node.ts';
import { checkNoTrunkIsCut } from '../clusters/evict.ts';
import { checkCoreIsFree, checkStorageIsFree } from '../clusters/quorum.ts';
import { checkNewComputer } from '../hosts/add-host.ts';
import { checkHasCapacityFor } from '../hosts/host-groups.ts';

type Plan = Args<'addSite'>;

export const hostsIn = (world: ReadWorld, cluster: ClusterId) =>
  world.clusters[cluster].nodes.map((node) => world.hosts[world.nodes[node].host]);

/** The arrays that get a copy: those with a LUN of the cluster other than its witness. */
export const arraysToCopy = (world: ReadWorld, cluster: ClusterId): ArrayId[] => [
  ...new Set(lunsOfOwner(world, { cluster }).flatMap(({ array, witness }) => (witness ? [] : array))),
];

export const hostCount = (world: ReadWorld, { cluster, hosts }: Plan): number =>
  hosts ?? world.clusters[cluster].nodes.length;

const checkHasFitStorage = (world: ReadWorld, id: ClusterId): CheckResult => {
  const { name: cluster, os } = world.clusters[id];
  const shared = lunsOfOwner(world, { cluster: id }).find(({ kind }) => !worksInSites(kind, os));
  if (shared) return refuse('site-with-shared-volume', 'cluster', { cluster, lun: shared.name });
  if (hostsIn(world, id).some(({ fabric }) => fabric === 'sas-3g'))
    return refuse('site-with-sas', 'cluster', { cluster });
  const arrays = arraysToCopy(world, id);
  if (arrays.length === 0) return refuse('site-without-luns', 'cluster', { cluster });
  return checkInOrder(...arrays.map((array) => () => checkArrayResponds(world, array, 'cluster')));
};

/** Requires at least two nodes, all up. Otherwise, changing the witness could cost quorum. */
const checkWhole = (world: ReadWorld, id: ClusterId): CheckResult => {
  const { name: cluster, nodes, component } = world.clusters[id];
  if (nodes.length < 2) return refuse('site-needs-two-nodes', 'cluster', { cluster });
  const isHeard = world.components[component!].silences.length === 0;
  return isHeard && nodes.every((node) => isActiveNode(world, node))
    ? null
    : refuse('site-needs-all-nodes', 'cluster', { cluster });
};

const checkHasCapacity = (world: ReadWorld, plan: Plan): CheckResult => {
  const { name: cluster, nodes, os } = world.clusters[plan.cluster];
  const max = VERSIONS[os].nodes;
  const count = hostCount(world, plan);
  if (nodes.length >= max) return refuse('cluster-full', 'cluster', { cluster, most: max });
  return (
    checkRange('hosts', 'The number of new nodes', count, [1, max - nodes.length]) ??
    checkHasCapacityFor(world, 'hosts', count)
  );
};

const checkNewNames = (world: ReadWorld, plan: Plan): CheckResult => {
  const { host, array, server } = newSiteNamesOf(plan.name);
  const others = [...Object.values(world.arrays), ...Object.values(world.servers)].map(({ name }) => name);
  const own = [server, ...arraysToCopy(world, plan.cluster).map((_, place) => array(place))].map(nameKey);
  const name =
    nameKey(plan.name) === nameKey(plan.firstSite)
      ? plan.name
      : others.find((other) => own.includes(nameKey(other)));
  if (name !== undefined) return refuse('site-name-taken', 'name', { name });
  return checkInOrder(
    ...Array.from(
      { length: hostCount(world, plan) },
      (_, place) => () => checkNewComputer(world, host(place)),
    ),
  );
};

export const checkNewSite = (world: ReadWorld, plan: Plan): CheckResult => {
  const { cluster, mbits, km } = plan;
  return checkInOrder(
    () => checkKnownCluster(world, cluster),
    () => (Object.keys(world.sites).length > 0 ? refuse('has-sites', 'cluster', {}) : null),
    () => checkHasFitStorage(world, cluster),
    () => checkHasCapacity(world, plan),
    () => checkNewNames(world, plan),
    () => checkRange('mbits', 'The speed of the link in Mbit/s', mbits, [LINK_MBITS.min, LINK_MBITS.max]),
    () => checkRange('km', 'The distance in km', km, [LINK_KM.min, LINK_KM.max]),
    () => checkCoreIsFree(world, cluster),
    () => checkStorageIsFree(world, cluster),
    () => checkWhole(world, cluster),
    () => checkNoTrunkIsCut(world, cluster, 'cluster'),
    () => {
      const unknown = checkAuthenticated(world, hostsIn(world, cluster)[0].id);
      return unknown && { ...unknown, field: 'cluster' };
    },
  );
};
