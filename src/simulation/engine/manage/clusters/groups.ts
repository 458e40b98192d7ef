/** The actions on whole groups: move, take offline, bring online. */
import type { CauseId, GroupId, NodeId, ResourceId } from '../../../domain/ids.ts';
import { groupState } from '../../../domain/records/groups.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { checkGroupTarget, checkDisksInSite, checkGroupCommand } from '../../checks/cluster-checks.ts';
import { adviseApart } from '../../cluster/quorum/advice.ts';
import { onlineByRequest } from '../../cluster/resources/failure.ts';
import { bestTarget, isPossibleOwner } from '../../cluster/groups/failover-policy.ts';
import { beginOffline } from '../../cluster/groups/group.ts';
import { beginMove } from '../../cluster/groups/move.ts';
import { placedIn, resourcesOf, vmsOf } from '../../cluster/resources/resource.ts';
import { dropRestarts } from '../machines/stop.ts';
import { setWanted } from '../../cluster/resources/wanted.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { checkStorageReached } from '../../checks/storage-checks.ts';
import {
  accept,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';
import { whyNotTo } from '../../checks/reasons.ts';

const stateOf = (world: ReadWorld, id: GroupId) =>
  groupState(resourcesOf(world, world.groups[id]).map((it) => it.state));

/** The best possible node, of those that reach the storage of the group. */
const chosenTarget = (world: ReadWorld, id: GroupId): NodeId | null =>
  bestTarget(world, id, (node) => checkStorageReached(world, id, world.nodes[node].host) === null);

/**
 * Explains for each other node why it is no target. A node that passes the checks but was not chosen is across a
 * partition.
 */
const whyNoTarget = (world: ReadWorld, id: GroupId): string => {
  const { cluster, owner, name } = world.groups[id];
  const reasons = world.clusters[cluster].nodes
    .filter((node) => node !== owner)
    .map((node) => {
      const { host } = world.nodes[node];
      const refusal = checkGroupTarget(world, id, host, name);
      return refusal === null
        ? `${world.hosts[host].name} is not an active member`
        : whyNotTo(world, host, refusal);
    });
  return reasons.join('; ') || 'its cluster has only one node';
};

export const moveGroup: CommandRule<'moveGroup'> = (ctx, { group: id, to }) => {
  const { world } = ctx;
  const refusal = checkGroupCommand(
    world,
    id,
    () => (to === null ? null : checkKnownHost(world, to, 'to')),
    () => (to === null ? null : checkGroupTarget(world, id, to, world.groups[id].name)),
    () =>
      to === null && chosenTarget(world, id) === null
        ? refuse('no-eligible-node', 'to', { group: world.groups[id].name, reasons: whyNoTarget(world, id) })
        : null,
  );
  if (refusal) return refusal;
  const target = to === null ? chosenTarget(world, id)! : world.hosts[to].node!;
  const { cause, job } = accept(ctx, 'moveGroup', { group: id, target: world.nodes[target].host });
  if (to !== null) adviseApart(ctx, id, target, cause);
  beginMove(ctx, id, target, 'move', cause);
  return { ok: true, value: { job } };
};

const wantAll = (ctx: Ctx, id: GroupId, wanted: boolean, cause: CauseId): readonly ResourceId[] => {
  const group = ctx.world.groups[id];
  const placed = placedIn(ctx.world, group).map((resource) => resource.id);
  return setWanted(ctx, placed, wanted, group.name, cause);
};

/** Refuses while virtual machines on any node run from the Cluster Shared Volume: they would lose their files. */
const checkVolumeUnused = (world: ReadWorld, id: GroupId): CheckResult => {
  const { kind, resources, name } = world.groups[id];
  if (kind !== 'csv') return null;
  const { vms } = world.luns[world.resources[resources[0]].lun!];
  const count = vms.filter((vm) => isActive(world.vms[vm].phase)).length;
  return count === 0 ? null : refuse('volume-serves', 'group', { group: name, count });
};

/** Whether the group would start automatically as soon as a possible owner is up. */
const waitsToStart = (world: ReadWorld, id: GroupId): boolean =>
  placedIn(world, world.groups[id]).some(({ wanted }) => wanted);

const isOffline = (world: ReadWorld, id: GroupId): boolean =>
  placedIn(world, world.groups[id]).every(({ state }) => state === 'Offline');

/** Takes a settled group Offline until an administrator brings it back. */
export const stayOffline = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  const stopped = wantAll(ctx, id, false, cause);
  const group = ctx.edit('groups', id);
  if (isOffline(ctx.world, id)) {
    group.because = ctx.emit('groupStaysOffline', { group: id }, { cause });
    return;
  }
  group.retryAt = null;
  group.tried = [];
  beginOffline(ctx, id, null, 'admin', cause);
  group.work = { kind: 'goingOffline', to: null, reason: 'admin', stopped };
};

/**
 * Taking an Offline group offline records that it must stay Offline (MS-CMRP 3.1.4.2.19): it may be waiting for its
 * only possible owner.
 */
export const offlineGroup: CommandRule<'offlineGroup'> = (ctx, { group: id }) => {
  const { world } = ctx;
  const refusal = checkGroupCommand(world, id, () =>
    isOffline(world, id) && !waitsToStart(world, id)
      ? refuse('group-is-offline', 'group', { group: world.groups[id].name })
      : null,
  );
  const inUse = refusal ?? checkVolumeUnused(world, id);
  if (inUse) return inUse;
  const { cause, job } = accept(ctx, 'offlineGroup', { group: id });
  for (const vm of vmsOf(world, id)) dropRestarts(ctx, vm);
  stayOffline(ctx, id, cause);
  return { ok: true, value: { job } };
};

/** A node that is Paused, leaving, or not a possible owner cannot start the group. */
const checkOwnerCanStart = (world: ReadWorld, id: GroupId): CheckResult => {
  const { owner, kind, name } = world.groups[id];
  const node = world.nodes[owner!];
  const no = (state: string) =>
    refuse('owner-cannot-start', 'group', { group: name, host: node.name, state });
  if (node.leaving !== null) return no('stopping its cluster service');
  if (node.paused && kind !== 'core') return no('Paused');
  if (isPossibleOwner(world, id, owner!)) return null;
  return checkDisksInSite(world, id, name, 'group') ?? no('not one of its possible owners');
};

export const onlineGroup: CommandRule<'onlineGroup'> = (ctx, { group: id }) => {
  const { world } = ctx;
  const refusal = checkGroupCommand(
    world,
    id,
    () =>
      stateOf(world, id) === 'Online'
        ? refuse('group-is-online', 'group', { group: world.groups[id].name })
        : null,
    () => checkOwnerCanStart(world, id),
  );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'onlineGroup', { group: id });
  wantAll(ctx, id, true, cause);
  onlineByRequest(ctx, id, cause);
  return { ok: true, value: { job } };
};
