/** Preconditions for failing over a site (R-1145, R-1146). */
import type { ArrayId, ClusterId, SiteId } from '../../../domain/ids.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { answers, needsDirectory } from '../../hardware/directory.ts';
import { serves } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { checkInOrder, refuse, type CheckResult } from '../../checks/command-rule.ts';
import { copyStateOf } from '../array-replication/copy.ts';
import { mayFallBack, replicationOf, whyApart } from '../../hardware/array-pair.ts';
import { clustersOfGroups, groupsOn, lunsOf, nodesIn, rulesIn, runsInSite } from './scope.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { cleanCopiesOf } from '../copies.ts';
import { machinesOnLuns } from '../copy-loss.ts';

export type FailoverDirection = {
  readonly site: SiteId;
  readonly to: SiteId;
  readonly arrays: readonly ArrayId[];
};

const firstAmong = <T, R>(all: readonly T[], find: (one: T) => R | null): R | null =>
  all.map(find).find((found) => found !== null) ?? null;

const clustersOn = (world: ReadWorld, { arrays }: FailoverDirection) =>
  clustersOfGroups(world, groupsOn(world, arrays));

export const checkKnownSite = (world: ReadWorld, site: SiteId, field: string): CheckResult =>
  Object.hasOwn(world.sites, site) ? null : refuse('unknown-site', field, { id: site });

export const checkSitesAtRest = (world: ReadWorld): CheckResult =>
  firstAmong(Object.values(world.sites), ({ name: site, failover }) => {
    if (failover === null) return null;
    const details = { site, to: world.sites[failover.to].name };
    if (failover.endedAt === null) return refuse('site-failover-running', 'site', details);
    return failover.twoTruths?.until === null ? refuse('site-runs-twice', 'site', details) : null;
  });

/** Why the copy of an array cannot be made writable, as a clause. */
export const whyUnusable = (world: ReadWorld, source: ArrayId): string | null => {
  const target = world.arrays[replicationOf(world, source).to];
  if (!serves(target)) return `${target.name} does not respond`;
  if (copyStateOf(world, source).currentTo !== null) return null;
  return replicationOf(world, source).suspended
    ? `${world.arrays[source].name} has newer data`
    : 'the resynchronization has not finished';
};

const checkHasCopy = (world: ReadWorld, source: ArrayId): CheckResult => {
  const { to, suspended } = replicationOf(world, source);
  const array = world.arrays[to].name;
  if (suspended && !mayFallBack(world, source)) return refuse('site-copy-suspended', 'site', { array });
  const why = whyUnusable(world, source);
  return why === null ? null : refuse('site-copy-unusable', 'site', { array, why });
};

/** Checks that the powered-on nodes in the target site already run the cluster, or can be forced to. */
export const checkCanRunIn = (world: ReadWorld, cluster: ClusterId, to: SiteId): CheckResult => {
  const details = { cluster: world.clusters[cluster].name, to: world.sites[to].name };
  const host = nodesIn(world, cluster, to)
    .map((node) => world.nodes[node].host)
    .find((id) => world.hosts[id].power.kind === 'on');
  if (host === undefined) return refuse('site-has-no-node', 'to', details);
  return runsInSite(world, cluster, to) ||
    !needsDirectory(world, cluster) ||
    answers(world, 'directory', host)
    ? null
    : refuse('site-has-no-directory', 'to', details);
};

/** Returns why a planned failover is not possible, as a clause, or null. */
export const whyNotPlanned = (world: ReadWorld, direction: FailoverDirection): string | null =>
  firstAmong(direction.arrays, (source) => whyApart(world, source)) ??
  firstAmong(clustersOn(world, direction), (cluster) =>
    rulesIn(world, cluster, direction.to)
      ? null
      : `${world.clusters[cluster].name} is not running in ${world.sites[direction.to].name}`,
  );

/**
 * Returns the name of an active, nonclustered virtual machine on these arrays. No cluster would stop it, so it would
 * keep writing.
 */
export const localMachineOn = (world: ReadWorld, { arrays }: FailoverDirection): string | null =>
  lunsOf(world, arrays)
    .flatMap((lun) => world.luns[lun].vms.map((vm) => world.vms[vm]))
    .find(({ group, phase }) => group === null && isActive(phase))?.name ?? null;

/** A planned failover first sends the last writes, so it is no advice while they would overwrite a clean copy. */
const sparingCopy = (world: ReadWorld, { arrays }: FailoverDirection): { nextStep?: string } => {
  const vm = machinesOnLuns(world, lunsOf(world, arrays)).find(
    (it) => isEncrypted(it) && cleanCopiesOf(world, it, ['arrayCopy']).length > 0,
  );
  return vm ? { nextStep: `A planned failover would overwrite the clean copy of ${vm.name}.` } : {};
};

const checkFitsKind = (world: ReadWorld, direction: FailoverDirection, forced: boolean): CheckResult => {
  const why = whyNotPlanned(world, direction);
  const names = { site: world.sites[direction.site].name, to: world.sites[direction.to].name };
  if (forced)
    return why === null
      ? refuse('site-is-working', 'forced', { ...names, ...sparingCopy(world, direction) })
      : null;
  if (why !== null) return refuse('site-not-ready', 'forced', { why });
  const vm = localMachineOn(world, direction);
  return vm === null ? null : refuse('site-has-local-machine', 'site', { vm });
};

export const checkFailoverDirection = (
  world: ReadWorld,
  direction: FailoverDirection,
  forced: boolean,
): CheckResult =>
  checkInOrder(
    () => firstAmong(direction.arrays, (source) => checkHasCopy(world, source)),
    () => firstAmong(clustersOn(world, direction), (cluster) => checkCanRunIn(world, cluster, direction.to)),
    () => checkFitsKind(world, direction, forced),
  );
