/**
 * From 2016, a cluster that survives the loss of a site, or of its nodes there, makes the synchronous copies of its
 * disks writable (R-1330, R-1331).
 */
import type { ArrayId, ClusterId, GroupId, SiteId } from '../../../domain/ids.ts';
import { SECOND } from '../../../domain/units.ts';
import { can } from '../../../domain/versions/versions.ts';
import { awaitWindow } from '../../cluster/groups/failback-window.ts';
import { firstFit, nodeList, targetAfterNodeLoss } from '../../cluster/groups/failover-policy.ts';
import { changeOwner } from '../../cluster/groups/group.ts';
import { lunsOfGroup } from '../../cluster/storage/site-storage.ts';
import { sitesReach, isSiteLost } from '../../hardware/sites.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { pending } from '../../kernel/queue.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { completeStep, endJob, openJob } from '../../vmm/job.ts';
import { copyStateOf } from '../array-replication/copy.ts';
import { updateReplicationState, updateReplicationStates } from '../array-replication/update.ts';
import { whyApart, replicationOf } from '../../hardware/array-pair.ts';
import { makeWritable } from '../array-replication/take-over.ts';
import { checkSitesAtRest, whyUnusable } from './checks.ts';
import { TAKES_OVER } from './due.ts';
import { clustersOfGroups, lunsOf, nodesIn, copySiteOf, groupsOn, rulesIn } from './scope.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';

/** How long the automatic switch takes. An estimate. */
const SWITCH_MS = 30 * SECOND;

const STEPS = ['Make the copies writable', 'Give the roles to nodes in the other site'];

/**
 * Whether an array's site is still reachable but has no active node left. All LUNs of the array switch together, so
 * another cluster or a virtual machine that still uses one prevents the switch.
 */
const isDeserted = (world: ReadWorld, cluster: ClusterId, source: ArrayId): boolean => {
  const site = world.arrays[source].site!;
  const hasLeft = (id: ClusterId) =>
    nodesIn(world, id, site).every((node) => world.nodes[node].phase.kind !== 'active');
  return (
    nodesIn(world, cluster, site).length > 0 &&
    hasLeft(cluster) &&
    sitesReach(world, site, copySiteOf(world, source)) &&
    clustersOfGroups(world, groupsOn(world, [source])).every(hasLeft) &&
    lunsOf(world, [source]).every((lun) => world.luns[lun].vms.every((vm) => !isActive(world.vms[vm].phase)))
  );
};

/** Whether an array that no node can use has a synchronous copy where the cluster runs. After a forced start, an administrator decides. */
const isCandidate = (world: ReadWorld, id: ClusterId, source: ArrayId): boolean => {
  const { os, component, forced } = world.clusters[id];
  const { site, replication } = world.arrays[source];
  return (
    can(os, 'siteAwareness') &&
    component !== forced &&
    replication?.kind === 'synchronous' &&
    !replication.suspended &&
    (isSiteLost(world, site) || isDeserted(world, id, source)) &&
    rulesIn(world, id, copySiteOf(world, source)) &&
    checkSitesAtRest(world) === null
  );
};

const isInSync = (world: ReadWorld, source: ArrayId): boolean =>
  whyUnusable(world, source) === null && copyStateOf(world, source).workLostMs === 0;

/** Whether the cluster will make the copies of an array writable, once no node can take a group whose disks are there. */
export const willTakeOver = (world: ReadWorld, cluster: ClusterId, source: ArrayId): boolean =>
  isCandidate(world, cluster, source) && isInSync(world, source);

const arraysOf = (world: ReadWorld, group: GroupId): Set<ArrayId> =>
  new Set(lunsOfGroup(world, group).map((lun) => world.luns[lun].array));

const awaitCopiesOf = (ctx: Ctx, group: GroupId): void => {
  const { world } = ctx;
  if (world.groups[group]?.stranded !== true) return;
  const { cluster } = world.groups[group];
  for (const array of arraysOf(world, group)) {
    if (pending(world.queue).some(({ rule, ids }) => rule === TAKES_OVER && ids.array === array)) continue;
    if (!isCandidate(world, cluster, array)) continue;
    // The queue entry names a site only if the switch will happen, which is how the diagnosis knows of it.
    const site: SiteId | undefined = isInSync(world, array) ? copySiteOf(world, array) : undefined;
    const [from, to] = [world.arrays[array].site!, copySiteOf(world, array)].map(
      (id) => world.sites[id].name,
    );
    const subject = `${from} to ${to} (automatic)`;
    const job = openJob(ctx, 'failOverSite', { subject, steps: STEPS }, ctx.cause);
    ctx.after(
      SWITCH_MS,
      TAKES_OVER,
      { cluster, array, job, ...(site && { site }) },
      { class: PRIORITY.action },
    );
  }
};

/**
 * Rule: schedules the switch when no node can take a group, or a node has left. In an orderly shutdown, groups are
 * stranded before the last node of their site leaves.
 */
const awaitCopies: Rule = (ctx, { group, node }) => {
  const { clusters, nodes } = ctx.world;
  for (const id of group ? [group] : (clusters[nodes[node!]?.cluster]?.groups ?? [])) awaitCopiesOf(ctx, id);
};

/** Rule: the copies become the source, unless they lack writes, or a node of the site has returned meanwhile. */
const takesOver: Rule<'cluster' | 'array'> = (ctx, ids) => {
  const { world } = ctx;
  const [cluster, source] = [ids.cluster, ids.array];
  // A datacenter that an earlier release stored during the wait has no job.
  const job = ids.job && ctx.edit('jobs', ids.job);
  if (!isCandidate(world, cluster, source)) return job && endJob(ctx, job, 'canceled', ctx.cause);
  const about = { cluster, site: copySiteOf(world, source), array: replicationOf(world, source).to };
  if (!isInSync(world, source)) {
    const stale = ctx.emit('siteCopyStale', about);
    return job && endJob(ctx, job, 'failed', stale);
  }
  const groups = groupsOn(world, [source]);
  const { eventId } = makeWritable(ctx, source, ctx.emit('siteTakesOver', about));
  // An array that still responds is identical to its copy, so the replication only reverses direction.
  if (whyApart(world, about.array) === null) updateReplicationState(ctx, about.array, { suspended: false });
  updateReplicationStates(ctx, eventId);
  for (const id of groups) {
    // Placement after a node loss excludes the owner. But a stranded group's owner is only nominal, and may be the last
    // node left.
    const to = world.groups[id].stranded
      ? (targetAfterNodeLoss(ctx, id) ?? firstFit(world, id, nodeList(world, id)))
      : null;
    if (to === null) awaitWindow(ctx, world.groups[id], eventId);
    else {
      ctx.edit('groups', id).stranded = false;
      changeOwner(ctx, id, to, 'placement', eventId);
      // The nodes of this site open a shared volume now, and wait for its coordinator.
      if (world.groups[id].kind === 'csv') ctx.request('volumeAccess', { group: id }, eventId);
    }
  }
  if (job) STEPS.forEach(() => completeStep(ctx, job.id, eventId));
};

export const automaticRules: Rules = {
  'sites.awaitCopies': awaitCopies,
  [TAKES_OVER]: takesOver,
};
