/** When a site can be failed over (R-1145, R-1146). */
import type { ArrayId, ClusterId, SiteId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { answers, needsDirectory } from '../../hardware/directory.ts';
import { serves } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { firstOf, refuse, type Check } from '../../checks/order.ts';
import { copyOf } from '../replication/copy.ts';
import { mayFallBack, replicationOf, whyApart } from '../../hardware/array-pair.ts';
import { clustersOf, groupsOn, lunsOf, nodesIn, rulesIn, runsIn } from './scope.ts';

export type Way = { readonly site: SiteId; readonly to: SiteId; readonly arrays: readonly ArrayId[] };

const firstAmong = <T, R>(all: readonly T[], find: (one: T) => R | null): R | null =>
  all.map(find).find((found) => found !== null) ?? null;

const clustersOn = (world: ReadWorld, { arrays }: Way) => clustersOf(world, groupsOn(world, arrays));

export const knownSite = (world: ReadWorld, site: SiteId, field: string): Check =>
  Object.hasOwn(world.sites, site) ? null : refuse('unknown-site', field, { id: site });

export const isAtRest = (world: ReadWorld): Check =>
  firstAmong(Object.values(world.sites), ({ name: site, failover }) => {
    if (failover === null) return null;
    const facts = { site, to: world.sites[failover.to].name };
    if (failover.endedAt === null) return refuse('site-failover-running', 'site', facts);
    return failover.twoTruths?.until === null ? refuse('site-runs-twice', 'site', facts) : null;
  });

/** Why the copy of an array cannot be made writable, as a clause. */
export const whyUnusable = (world: ReadWorld, source: ArrayId): string | null => {
  const target = world.arrays[replicationOf(world, source).to];
  if (!serves(target)) return `${target.name} does not respond`;
  if (copyOf(world, source).currentTo !== null) return null;
  return replicationOf(world, source).suspended
    ? `${world.arrays[source].name} has newer data`
    : 'the resynchronization has not finished';
};

const hasCopy = (world: ReadWorld, source: ArrayId): Check => {
  const { to, suspended } = replicationOf(world, source);
  const array = world.arrays[to].name;
  if (suspended && !mayFallBack(world, source)) return refuse('site-copy-suspended', 'site', { array });
  const why = whyUnusable(world, source);
  return why === null ? null : refuse('site-copy-unusable', 'site', { array, why });
};

/** The nodes that are on in the target site either run the cluster already, or can be forced to. */
export const canRunIn = (world: ReadWorld, cluster: ClusterId, to: SiteId): Check => {
  const facts = { cluster: world.clusters[cluster].name, to: world.sites[to].name };
  const host = nodesIn(world, cluster, to)
    .map((node) => world.nodes[node].host)
    .find((id) => world.hosts[id].power.kind === 'on');
  if (host === undefined) return refuse('site-has-no-node', 'to', facts);
  return runsIn(world, cluster, to) || !needsDirectory(world, cluster) || answers(world, 'directory', host)
    ? null
    : refuse('site-has-no-directory', 'to', facts);
};

/** What keeps a site from handing over in good order, as a clause. */
export const whyNotPlanned = (world: ReadWorld, way: Way): string | null =>
  firstAmong(way.arrays, (source) => whyApart(world, source)) ??
  firstAmong(clustersOn(world, way), (cluster) =>
    rulesIn(world, cluster, way.to)
      ? null
      : `${world.clusters[cluster].name} is not running in ${world.sites[way.to].name}`,
  );

/** A virtual machine that no cluster stops would keep writing. */
export const localMachineOn = (world: ReadWorld, { arrays }: Way): string | null =>
  lunsOf(world, arrays)
    .flatMap((lun) => world.luns[lun].vms.map((vm) => world.vms[vm]))
    .find(({ group, phase }) => group === null && isActive(phase))?.name ?? null;

const fitsKind = (world: ReadWorld, way: Way, forced: boolean): Check => {
  const why = whyNotPlanned(world, way);
  const names = { site: world.sites[way.site].name, to: world.sites[way.to].name };
  if (forced) return why === null ? refuse('site-is-working', 'forced', names) : null;
  if (why !== null) return refuse('site-not-ready', 'forced', { why });
  const vm = localMachineOn(world, way);
  return vm === null ? null : refuse('site-has-local-machine', 'site', { vm });
};

export const checkWay = (world: ReadWorld, way: Way, forced: boolean): Check =>
  firstOf(
    () => firstAmong(way.arrays, (source) => hasCopy(world, source)),
    () => firstAmong(clustersOn(world, way), (cluster) => canRunIn(world, cluster, way.to)),
    () => fitsKind(world, way, forced),
  );
