/** What the cluster does when a resource fails: restart in place, then fail the group over, then wait an hour. */
import type { CauseId, GroupId, ResourceId } from '../../../domain/ids.ts';
import { policiesOf } from '../../../domain/clusters/policies.ts';
import { SECOND, type SimMs } from '../../../domain/units.ts';
import type { Ctx, ReadWorld, Rule } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { budgetIsSpent, failOverTo, nextTry, emitGivenUp } from '../groups/failover-budget.ts';
import { targetAfterFailure } from '../groups/failover-policy.ts';
import { advance, beginOnline, isFrozen, noteLeaving, setWork } from '../groups/group.ts';
import { dependentsOf, isActiveNode, placedIn, setState } from './resource.ts';
import { retryPeriodOf } from '../storage/volume-retry.ts';
import { unmountAndRelease } from '../../hardware/lun.ts';

/** Takes the dependents of a failed resource offline immediately, without saving or shutting anything down. */
const terminateDependents = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  for (const other of dependentsOf(ctx.world, id)) {
    terminateDependents(ctx, other, cause);
    const { state, vm, type, group, lun } = ctx.world.resources[other];
    if (state === 'Offline' || state === 'Failed') continue;
    setState(ctx, other, 'Offline', cause);
    if (lun !== null) unmountAndRelease(ctx, lun);
    if (type === 'Virtual Machine') ctx.request('vmTerminate', { vm: vm!, resource: other, group }, cause);
  }
};

/**
 * Marks a resource Failed, after a failed online attempt or health check, and starts its recovery. `reason` ends the
 * text of event 1069.
 */
export const resourceHasFailed = (ctx: Ctx, id: ResourceId, reason: string, cause: CauseId): void => {
  const { group, vm } = ctx.world.resources[id];
  const eventId = ctx.emit(
    'resourceFailed',
    { resource: id, group, node: ctx.world.groups[group].owner ?? undefined, vm: vm ?? undefined },
    { data: { reason }, cause },
  );
  setState(ctx, id, 'Failed', eventId);
  terminateDependents(ctx, id, eventId);
  decideSoon(ctx, id, eventId);
};

/**
 * Handles a failure immediately, or holds it while quorum is being decided (rule R-33) or the cluster service hangs
 * (F-05).
 */
const decideSoon = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const { group } = ctx.world.resources[id];
  if (isFrozen(ctx.world, group) || !isActiveNode(ctx.world, ctx.world.groups[group].owner))
    ctx.edit('groups', group).heldFailure ??= id;
  else handleFailure(ctx, id, cause);
};

/** Whether a group is going offline regardless, so that a resource that fails meanwhile just counts as Offline. */
export const leavesAnyway = ({ work }: ReadWorld['groups'][string]): boolean =>
  work.kind === 'goingOffline' && ['resourceFailure', 'return', 'leave', 'admin'].includes(work.reason);

const handleFailure = (ctx: Ctx, id: ResourceId, cause: CauseId): void => {
  const group = ctx.world.groups[ctx.world.resources[id].group];
  const policies = policiesOf(ctx.world.resources[id]);
  const retryMs = retryPeriodOf(ctx.world, ctx.world.resources[id]);
  if (policies.restartAction === 0) return leaveFailed(ctx, id, null, cause);
  if (leavesAnyway(group))
    return ctx.after(0, 'cluster.advance', { group: group.id }, { class: PRIORITY.group, cause });
  const tried = group.tried.includes(group.owner!);
  // The group came back to an already tried node for lack of another, so nothing is restarted there.
  if (tried && group.work.kind === 'comingOnline') return failOver(ctx, group.id, retryMs, cause);
  const resource = ctx.edit('resources', id);
  resource.restartTimes = resource.restartTimes.filter((at) => at > ctx.world.now - policies.restartPeriodMs);
  // A paused node restarts nothing (rule R-85).
  const may = resource.restartTimes.length < policies.restartThreshold;
  if (may && !ctx.world.nodes[group.owner!].paused) return restart(ctx, id, policies.restartDelayMs, cause);
  if (policies.restartAction === 1) return leaveFailed(ctx, id, retryMs, cause);
  if (tried) return waitForGroup(ctx, id, retryMs, cause);
  failOver(ctx, group.id, retryMs, cause);
};

const restart = (ctx: Ctx, id: ResourceId, ms: SimMs, cause: CauseId): void => {
  const resource = ctx.edit('resources', id);
  const { owner, work, retryAt } = ctx.world.groups[resource.group];
  resource.restartTimes = [...resource.restartTimes, ctx.world.now];
  // A restart cancels a planned move. If the group awaits a retry, only the resource restarts, because bringing the
  // group online would cancel that retry.
  if (work.kind === 'goingOffline' || (work.kind === 'none' && retryAt === null))
    setWork(ctx, resource.group, { kind: 'comingOnline', reason: 'restart' }).cameFrom = null;
  ctx.after(
    ms,
    'cluster.restartResource',
    { resource: id, group: resource.group, node: owner! },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause },
  );
};

/** Leaves a resource Failed without affecting the rest of its group (rule R-75). `ms` is the time until its retry. */
const leaveFailed = (ctx: Ctx, id: ResourceId, ms: SimMs | null, cause: CauseId): void => {
  const { group, vm } = ctx.world.resources[id];
  const eventId = ctx.emit(
    'resourceLeftFailed',
    { resource: id, group, node: ctx.world.groups[group].owner ?? undefined, vm: vm ?? undefined },
    { data: { next: nextTry(ms) }, cause },
  );
  retryLater(ctx, id, ms, eventId);
  ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause: eventId });
  noteLeaving(ctx, ctx.world.groups[group].owner);
};

/** Leaves a resource Failed until the retry of its group, which the cluster has already given up on. */
const waitForGroup = (ctx: Ctx, id: ResourceId, ms: SimMs | null, cause: CauseId): void => {
  const { group, vm } = ctx.world.resources[id];
  const { owner, name, retryAt } = ctx.world.groups[group];
  const until =
    ms === null && retryAt === null ? 'an administrator brings it online' : `the cluster tries ${name} again`;
  const eventId = ctx.emit(
    'resourceStaysFailed',
    { resource: id, group, node: owner!, vm: vm ?? undefined },
    { data: { until }, cause },
  );
  armRetry(ctx, group, ms, eventId);
};

/** Schedules a resource's retry. With null, its policy allows none. */
const retryLater = (ctx: Ctx, id: ResourceId, ms: SimMs | null, cause: CauseId): void => {
  ctx.edit('resources', id).retryAt = ms === null ? null : ctx.world.now + ms;
  if (ms === null) return;
  ctx.after(
    ms,
    'cluster.retryResource',
    { resource: id, group: ctx.world.resources[id].group },
    { class: PRIORITY.resource, owner: { kind: 'resources', id }, cause },
  );
};

/** Rule: retries a resource that was left Failed, unless its node is paused (rule R-85). */
export const retryResource: Rule<'resource' | 'group'> = (ctx, ids) => {
  const { resource: id, group } = ids;
  const { owner, work, retryAt } = ctx.world.groups[group];
  if (!isActiveNode(ctx.world, owner)) return;
  const retryMs = retryPeriodOf(ctx.world, ctx.world.resources[id]);
  if (ctx.world.nodes[owner].paused) {
    // The policy may have changed meanwhile. One that allows failover does not wait for the paused node.
    const mayLeave = policiesOf(ctx.world.resources[id]).restartAction === 2 && work.kind === 'none';
    retryLater(ctx, id, mayLeave ? null : retryMs, ctx.cause);
    return mayLeave ? armRetry(ctx, group, 0, ctx.cause) : undefined;
  }
  const eventId = ctx.emit('resourceRetried', { resource: id, group, node: owner });
  setState(ctx, id, 'Offline', eventId);
  ctx.edit('resources', id).restartTimes = [];
  // Bringing the group online would cancel its own pending retry, so the earlier retry covers both.
  if (retryAt !== null) return retryNow(ctx, group, eventId, 'retry');
  ctx.edit('groups', group).tried = [];
  if (work.kind === 'none') beginOnline(ctx, group, 'retry', eventId);
  else ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause: eventId });
};

/**
 * Rule: restarts a resource in place. If its node was paused since the failure (rule R-85), the policy of R-406 is
 * applied again instead.
 */
export const restartResource: Rule<'group' | 'node' | 'resource'> = (ctx, ids) => {
  const { kind } = ctx.world.groups[ids.group];
  const { paused } = ctx.world.nodes[ids.node];
  if (!isActiveNode(ctx.world, ids.node) || (kind !== 'core' && paused))
    return decideSoon(ctx, ids.resource, ctx.cause);
  const eventId = ctx.emit('resourceRestarting', {
    resource: ids.resource,
    node: ids.node,
    group: ids.group,
    vm: ctx.world.resources[ids.resource].vm ?? undefined,
  });
  setState(ctx, ids.resource, 'Offline', eventId);
  ctx.after(0, 'cluster.advance', { group: ids.group }, { class: PRIORITY.group, cause: eventId });
};

/** Fails a group over, unless no node is left or it has reached its failover limit. */
const failOver = (ctx: Ctx, id: GroupId, retryMs: SimMs | null, cause: CauseId): void => {
  const group = ctx.edit('groups', id);
  const from = group.owner!;
  const isFirst = group.cameFrom !== null && group.tried.length === 0;
  const why = isFirst ? ctx.emit('moveNotCompleted', { group: id, node: from }, { cause }) : cause;
  // The node may already be listed: once all have been tried, one still has to own the group.
  if (!group.tried.includes(from)) group.tried = [...group.tried, from];
  const spent = budgetIsSpent(ctx, id);
  const target = targetAfterFailure(ctx.world, id, from);
  if (target === null) return giveUp(ctx, id, 'no other node is available', retryMs, why);
  if (spent) return giveUp(ctx, id, 'its failover threshold was reached', retryMs, why);
  failOverTo(ctx, id, target, why);
};

const giveUp = (ctx: Ctx, id: GroupId, reason: string, retryMs: SimMs | null, cause: CauseId): void => {
  const { owner } = ctx.world.groups[id];
  const eventId = emitGivenUp(ctx, id, reason, retryMs, cause);
  setWork(ctx, id, { kind: 'none' });
  noteLeaving(ctx, owner);
  const group = ctx.edit('groups', id);
  group.cameFrom = null;
  group.pace = 1;
  group.because = eventId;
  armRetry(ctx, id, retryMs, eventId);
};

/** Schedules a group's retry. If several resources ask for one, the earliest wins. */
export const armRetry = (ctx: Ctx, id: GroupId, ms: SimMs | null, cause: CauseId): void => {
  const { retryAt } = ctx.world.groups[id];
  if (ms === null || (retryAt !== null && retryAt <= ctx.world.now + ms)) return;
  ctx.edit('groups', id).retryAt = ctx.world.now + ms;
  ctx.after(
    ms,
    'cluster.retryGroup',
    { group: id },
    { class: PRIORITY.group, owner: { kind: 'groups', id }, cause },
  );
};

/** Rule: the retry period has passed, and a new episode begins on the current owner (rule R-74). */
export const retryGroup: Rule<'group'> = (ctx, ids) => {
  const id = ids.group;
  const { owner, kind } = ctx.world.groups[id];
  if (!isActiveNode(ctx.world, owner)) return;
  const cannotTry = kind !== 'core' && ctx.world.nodes[owner].paused;
  if (cannotTry && isFrozen(ctx.world, id)) return tryAgainIn(ctx, id, SECOND, ctx.cause);
  const eventId = ctx.emit('groupRetried', { group: id, node: owner });
  if (cannotTry) return retryElsewhere(ctx, id, eventId);
  retryNow(ctx, id, eventId, 'retry');
};

const tryAgainIn = (ctx: Ctx, id: GroupId, ms: SimMs, cause: CauseId): void => {
  ctx.edit('groups', id).retryAt = null;
  armRetry(ctx, id, ms, cause);
};

/** Fails the group over immediately, within its failover limit, because a paused node starts nothing (rule R-85). */
const retryElsewhere = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  const group = ctx.edit('groups', id);
  group.tried = [];
  group.retryAt = null;
  const periods = placedIn(ctx.world, group)
    .filter(({ state }) => state === 'Failed')
    .flatMap((resource) => retryPeriodOf(ctx.world, resource) ?? []);
  failOver(ctx, id, periods.length > 0 ? Math.min(...periods) : null, cause);
};

/** Retries a Failed group in place, on its timer or for an administrator. `some` limits the retry to certain resources. */
export const retryNow = (
  ctx: Ctx,
  id: GroupId,
  cause: CauseId,
  reason: 'retry' | 'admin',
  some?: readonly ResourceId[],
): void => {
  const group = ctx.edit('groups', id);
  let others = false;
  for (const resource of placedIn(ctx.world, group)) {
    const never = reason === 'retry' && policiesOf(resource).restartAction === 0;
    if (resource.state !== 'Failed' || never) continue;
    if (some?.includes(resource.id) === false) {
      others = true;
      continue;
    }
    setState(ctx, resource.id, 'Offline', cause);
    ctx.edit('resources', resource.id).restartTimes = [];
  }
  // The other Failed resources keep their retry, which `beginOnline` would cancel.
  if (others && group.retryAt !== null) {
    if (!isFrozen(ctx.world, id))
      ctx.after(0, 'cluster.advance', { group: id }, { class: PRIORITY.group, cause });
    return;
  }
  group.tried = [];
  group.retryAt = null;
  beginOnline(ctx, id, reason, cause);
};

/**
 * Brings a group Online in place, on request. Failed resources are retried now, because coming online cancels the
 * pending retry.
 */
export const onlineByRequest = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  if (placedIn(ctx.world, ctx.world.groups[id]).some(({ state }) => state === 'Failed'))
    retryNow(ctx, id, cause, 'admin');
  else beginOnline(ctx, id, 'admin', cause);
};

/** Resumes the failures, ownership changes and starts that waited for a quorum decision. */
export const resumeHeld = (ctx: Ctx, id: GroupId, cause: CauseId): void => {
  const group = ctx.world.groups[id];
  const { heldFailure, owner, work, timer } = group;
  if (heldFailure !== null) {
    if (!isActiveNode(ctx.world, owner)) return;
    ctx.edit('groups', id).heldFailure = null;
    // Several resources may have failed meanwhile. One that already awaits its restart is not handled twice.
    const { since } = ctx.world.resources[heldFailure];
    for (const { id: resource, state, timer: waits, since: failed } of placedIn(ctx.world, group))
      if (state === 'Failed' && waits === null && failed >= since) handleFailure(ctx, resource, cause);
    return;
  }
  if (work.kind === 'changingOwner' && timer === null)
    ctx.after(
      0,
      'cluster.ownerChanges',
      { group: id, node: work.to },
      { class: PRIORITY.group, owner: { kind: 'groups', id }, cause },
    );
  else advance(ctx, id);
};
