/** The action that adds a node to a running cluster. */
import { isAhead, OS_NAMES, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { ClusterId, HostId, JobId } from '../../../domain/ids.ts';
import { canCluster } from '../../../domain/versions/limits.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { listed } from '../../../domain/text/listed.ts';
import { VERSIONS } from '../../../domain/versions/versions.ts';
import { unreachableMember, JOINS_MS, acceptedVersions } from '../../cluster/membership/add-node.ts';
import { otherOs } from '../../cluster/membership/start-failure.ts';
import { lacksDisk, witnessLun } from '../../cluster/quorum/witness-reach.ts';
import { answers } from '../../hardware/directory.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { checkClusterIsUp, checkDecided } from '../../checks/cluster-checks.ts';
import { checkNoTrunkIsCut } from './evict.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  checkKnownCluster,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { lacks } from '../../../domain/hosts/bare.ts';
import { awaitNode } from './free-disks.ts';
import { warnOfPreparations } from '../upgrades/preparations.ts';
import { checkHostOn } from '../../hardware/host-power.ts';

export const checkHostUnclustered = (world: ReadWorld, id: HostId): CheckResult => {
  const { name, cluster, power, goingDown, jobs, newCluster, formerCluster } = world.hosts[id];
  if (cluster !== null)
    return refuse('already-a-node', 'host', { host: name, cluster: world.clusters[cluster].name });
  if (goingDown !== null) return refuse('host-going-down', 'host', { host: name });
  if (power.kind !== 'on') return checkHostOn(world, id, 'host');
  if (formerCluster !== undefined)
    return refuse('node-not-cleared', 'host', { host: name, cluster: formerCluster });
  return newCluster !== null || jobs.some((job) => world.jobs[job].kind === 'addNode')
    ? refuse('operation-pending', 'host', { group: name, state: 'being added to a cluster' })
    : null;
};

export const checkHasClustering = (world: ReadWorld, id: HostId, os: ClusterOs): CheckResult => {
  const { name, edition } = world.hosts[id];
  if (lacks(world.hosts[id], 'clustering'))
    return refuse('feature-missing', 'host', { host: name, feature: 'Failover Clustering' });
  return canCluster(edition, world.hosts[id].os ?? os)
    ? null
    : refuse('edition-cannot-cluster', 'host', { host: name });
};

const checkHasCapacity = (world: ReadWorld, id: ClusterId): CheckResult => {
  const { name, nodes, os } = world.clusters[id];
  const max = VERSIONS[os].nodes;
  return nodes.length < max ? null : refuse('cluster-full', 'cluster', { cluster: name, most: max });
};

/** Every member must reach the host over a cluster network, as for any join (rule R-15). */
const checkReachable = (world: ReadWorld, id: ClusterId, host: HostId): CheckResult => {
  const unreachable = unreachableMember(world, id, host);
  return unreachable === undefined
    ? null
    : refuse('node-not-reached', 'host', {
        host: world.hosts[host].name,
        other: world.nodes[unreachable].name,
      });
};

const checkSeesDisk = (world: ReadWorld, id: ClusterId, host: HostId): CheckResult =>
  lacksDisk(world, id, host)
    ? refuse('lun-not-reached', 'host', { host: world.hosts[host].name, lun: witnessLun(world, id)!.name })
    : null;

/** A node runs the version of the functional level (F-44), or the next one (R-2000). */
export const checkAlike = (world: ReadWorld, cluster: ClusterId, id: HostId): CheckResult => {
  const { name: host, otherOs: differs, os } = world.hosts[id];
  const accepted = acceptedVersions(world.clusters[cluster]);
  const isBuiltOtherwise = os !== null && !accepted.includes(os) && world.hosts[id].cluster === null;
  return differs || isBuiltOtherwise
    ? refuse('other-os', 'host', {
        host,
        os: isBuiltOtherwise ? OS_NAMES[os] : otherOs(world, cluster),
        cluster: world.clusters[cluster].name,
        accepted: accepted.map((it) => OS_NAMES[it]).join(' or '),
      })
    : null;
};

/**
 * The host's computer account is looked up, as for any joining node (rule R-95). Hosts query only the datacenter's
 * servers, so the refusal names these if another virtual machine serves as a domain controller.
 */
export const checkAuthenticated = (world: ReadWorld, id: HostId): CheckResult => {
  if (answers(world, 'directory')) return null;
  const host = world.hosts[id].name;
  const asked = Object.values(world.servers).filter(({ roles }) => roles.includes('directory'));
  const hasOther = Object.values(world.vms).some(
    (vm) => vm.app === 'domain-controller' && isServing(vm) && !asked.some((it) => it.vm === vm.id),
  );
  const names = listed(asked.map(({ name }) => name));
  return refuse(
    'no-directory',
    'host',
    hasOther && asked.length > 0
      ? { host, used: ` that the hosts use (${names})`, controller: `the directory service on ${names}` }
      : { host, used: '', controller: 'a domain controller' },
  );
};

/** Starts the job that makes a host a node. */
export const beginToAdd = (ctx: Ctx, cluster: ClusterId, host: HostId): JobId => {
  const subject = `${ctx.world.hosts[host].name} to ${ctx.world.clusters[cluster].name}`;
  const { cause, job } = accept(ctx, 'addNode', { host }, subject);
  ctx.after(JOINS_MS, 'cluster.nodeIsAdded', { cluster, host }, { class: PRIORITY.regroup, cause });
  return job;
};

export const addNode: CommandRule<'addNode'> = (ctx, { cluster, host, noStorage }) => {
  const { world } = ctx;
  const refusal =
    checkKnownHost(world, host, 'host') ??
    checkKnownCluster(world, cluster) ??
    checkHostUnclustered(world, host) ??
    checkHasClustering(world, host, world.clusters[cluster].os) ??
    checkAlike(world, cluster, host) ??
    checkClusterIsUp(world, cluster, 'cluster') ??
    checkDecided(world, cluster, 'cluster') ??
    checkHasCapacity(world, cluster) ??
    checkNoTrunkIsCut(world, cluster, 'cluster') ??
    checkAuthenticated(world, host) ??
    checkReachable(world, cluster, host) ??
    checkSeesDisk(world, cluster, host);
  if (refusal) return refusal;
  const job = beginToAdd(ctx, cluster, host);
  const { because } = ctx.world.jobs[job];
  // A newer node begins mixed mode, in which no configuration version can be upgraded.
  const isNewer = isAhead(world.hosts[host], world.clusters[cluster]);
  const warned = isNewer && warnOfPreparations(ctx, { cluster }, because, ['vmVersions', 'backupsFinished']);
  if (!noStorage) awaitNode(ctx, { cluster, host }, JOINS_MS, because);
  return { ok: true, value: { job, ...warned } };
};
