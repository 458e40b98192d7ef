/** Checks that many actions share: the cluster is up with settled quorum, and a group is idle and may move to a node. */
import { refusalOfStopped } from '../../domain/diagnosis/refusal.ts';
import type { ClusterId, GroupId, HostId, JobId } from '../../domain/ids.ts';
import { unsettledAs } from '../../domain/records/groups.ts';
import { FILE_WORK, isActive, vmStatus } from '../../domain/machines/vm-status.ts';
import { hardConflict } from '../cluster/groups/affinity.ts';
import { shownState } from '../cluster/membership/component.ts';
import { isPossibleOwner } from '../cluster/groups/failover-policy.ts';
import { isActiveNode, isPending, resourcesOf, vmsOf } from '../cluster/resources/resource.ts';
import { diagnoseStopped } from './stopped-cluster.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { lunElsewhere } from '../cluster/storage/site-storage.ts';
import { checkStorageReached } from './storage-checks.ts';
import { checkInOrder, refuse, type CheckResult } from './command-rule.ts';
import { checkRunsVersionOf } from './vm-version.ts';

export const checkGroupExists = (world: ReadWorld, group: GroupId): CheckResult =>
  Object.hasOwn(world.groups, group) ? null : refuse('unknown-group', 'group', { id: group });

export const checkClusterIsUp = (world: ReadWorld, id: ClusterId, field: string): CheckResult => {
  const { component, name } = world.clusters[id];
  return component === null ? refusalOfStopped(name, diagnoseStopped(world, id), field) : null;
};

/** Returns the state that makes a group busy because a virtual machine is moving, changing phase or being checkpointed. */
const vmBusy = (world: ReadWorld, id: GroupId, besides?: JobId): string | null => {
  for (const { phase, fileWork, move } of vmsOf(world, id).map((vm) => world.vms[vm])) {
    if (move !== null && move.job !== besides) return 'moving with its files';
    if (isActive(phase) && phase.kind !== 'running' && phase.kind !== 'paused') return vmStatus(phase);
    if (fileWork?.kind === 'checkpoint') return FILE_WORK.checkpoint;
  }
  return null;
};

/** Refuses while a group has pending work. `besides` is the calling job, which must not wait for itself. */
export const checkSettled = (
  world: ReadWorld,
  id: GroupId,
  field = 'group',
  besides?: JobId,
): CheckResult => {
  const group = world.groups[id];
  const { work, owner, heldFailure, name } = group;
  if (group.unmonitored) return refuse('operation-pending', field, { group: name, state: 'Unmonitored' });
  const busy = vmBusy(world, id, besides);
  if (busy !== null) return refuse('operation-pending', field, { group: name, state: busy });
  const pending = resourcesOf(world, group).some(({ state }) => isPending(state));
  return work.kind !== 'none' || owner === null || heldFailure !== null || pending
    ? refuse('operation-pending', field, {
        group: name,
        state: unsettledAs({ work }, work.kind !== 'changingOwner'),
      })
    : null;
};

/**
 * Refuses if the owner node is hung or dead. A dead node stays the owner until the others remove it and take over the
 * group.
 */
export const checkOwnerAnswers = (world: ReadWorld, id: GroupId, field = 'group'): CheckResult => {
  const { owner, cluster } = world.groups[id];
  const { hungUntil, name } = world.nodes[owner!];
  if (hungUntil !== null) return refuse('service-hung', field, { host: name });
  return isActiveNode(world, owner)
    ? null
    : refuse('quorum-undecided', field, {
        cluster: world.clusters[cluster].name,
        state: `missing heartbeats from ${name}`,
      });
};

export const checkGroupCommand = (
  world: ReadWorld,
  id: GroupId,
  ...more: (() => CheckResult)[]
): CheckResult =>
  checkInOrder(
    () => checkGroupExists(world, id),
    () => checkClusterIsUp(world, world.groups[id].cluster, 'group'),
    () => checkSettled(world, id),
    () => checkOwnerAnswers(world, id),
    ...more,
  );

/**
 * Refuses if a disk of the group is in another site than its owner. A group without an eligible node still has an owner
 * possibly in a site with only a copy of its disks.
 */
export const checkDisksInSite = (world: ReadWorld, id: GroupId, name: string, field: string): CheckResult => {
  const host = world.hosts[world.nodes[world.groups[id].owner!].host];
  const far = lunElsewhere(world, id, host.id);
  if (far === null) return null;
  const { site, replication } = world.arrays[world.luns[far].array];
  const to = replication && !replication.skipped.includes(far) ? world.arrays[replication.to] : null;
  const copy =
    to?.site === host.site ? `its copy on ${to.name} is not writable yet` : 'this site has no copy';
  const facts = { name, host: host.name, lun: world.luns[far].name, site: world.sites[site!].name, copy };
  return refuse('disks-in-other-site', field, facts);
};

/** Whether a node may be the target of a planned move of a group. */
export const checkGroupTarget = (world: ReadWorld, id: GroupId, to: HostId, subject: string): CheckResult => {
  const group = world.groups[id];
  const host = world.hosts[to];
  if (host.node === null || host.cluster !== group.cluster)
    return refuse('target-not-in-cluster', 'to', {
      host: host.name,
      cluster: world.clusters[group.cluster].name,
    });
  if (group.owner === host.node) return refuse('already-there', 'to', { vm: subject, host: host.name });
  const node = world.nodes[host.node];
  const state = shownState(world, host.node);
  if (state === 'Paused') return refuse('target-paused', 'to', { host: host.name });
  if (state !== 'Up') return refuse('target-down', 'to', { host: host.name, state });
  if (node.hungUntil !== null) return refuse('service-hung', 'to', { host: host.name });
  if (node.leaving !== null) return refuse('target-leaving', 'to', { host: host.name });
  const other = hardConflict(world, id, host.node, true)?.by;
  if (other) return refuse('target-breaks-affinity', 'to', { host: host.name, group: group.name, other });
  const far = lunElsewhere(world, id, to);
  if (far !== null)
    return refuse('target-in-other-site', 'to', { host: host.name, lun: world.luns[far].name });
  return isPossibleOwner(world, id, host.node)
    ? checkStorageReached(world, id, to)
    : (checkInOrder(...vmsOf(world, id).map((vm) => () => checkRunsVersionOf(world, vm, to))) ??
        refuse('target-not-possible-owner', 'to', { host: host.name, group: group.name }));
};

/** Refuses while quorum is undecided, which includes the time when a member is silent but not yet declared lost. */
export const checkDecided = (world: ReadWorld, id: ClusterId, field: string): CheckResult => {
  const { component, name } = world.clusters[id];
  const { phase, silences } = world.components[component!];
  if (phase.kind === 'stable' && silences.length === 0) return null;
  const state =
    phase.kind === 'arbitrating' ? 'arbitrating for the witness' : 'missing heartbeats or regrouping';
  return refuse('quorum-undecided', field, { cluster: name, state });
};
