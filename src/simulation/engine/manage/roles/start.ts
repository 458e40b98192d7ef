/** The decisions that a cluster of 2012 R2 or later makes between bringing a virtual machine online and starting it. */
import type { SimEventName } from '../../../domain/events.ts';
import type { NodeId } from '../../../domain/ids.ts';
import { waitText, type StartWait } from '../../../domain/roles/diagnosis-text.ts';
import { SECOND } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import { hardConflict } from '../../cluster/groups/affinity.ts';
import { isEligible, isPossibleOwner } from '../../cluster/groups/failover-policy.ts';
import { beginOffline, isFrozen } from '../../cluster/groups/group.ts';
import { untried } from '../../cluster/groups/receiver.ts';
import { isActiveNode, vmsOf } from '../../cluster/resources/resource.ts';
import { powerUp, reconsiderStart } from '../../hyperv/boot.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import type { IdsWith } from '../../kernel/rule-ids.ts';
import { resumeAfterMove } from '../moving/ending.ts';
import { checkNoticed, checkOwnerCanStart, checkVmCommand } from '../../checks/vm-checks.ts';
import { callOffStarts, homeAmong, park } from './parked.ts';
import { preemptFor, preemptionWait } from './preempt.ts';
import {
  ownerWait,
  preferredOwnersOf,
  priorityWait,
  providersOf,
  waitReasonOf,
  setWait,
  isFreshStart,
  type Group,
} from './waits.ts';

type Machine = ReadWorld['vms'][string];

const CHECK_EVERY_MS = SECOND;

/** Returns what a virtual machine must wait for before it starts, or null. */
export const startWait = (world: ReadWorld, vm: Machine): StartWait | null => {
  const group = world.groups[vm.group!];
  if (!isFreshStart(group) || group.owner === null) return null;
  return (
    ownerWait(world, group) ??
    setWait(world, group) ??
    priorityWait(world, group) ??
    preemptionWait(world, vm, world.nodes[group.owner].host)
  );
};

/** Starting a group also starts the groups that it needs (R-1389). */
const startProviders = (ctx: Ctx, group: Group): void => {
  const { world } = ctx;
  for (const provider of providersOf(world, group))
    for (const vm of vmsOf(world, provider.id)) {
      const refusal = checkVmCommand(
        world,
        vm,
        () => checkOwnerCanStart(world, vm),
        () => checkNoticed(world, vm),
      );
      if (refusal !== null || isActive(world.vms[vm].phase)) continue;
      const data = { by: group.name, set: provider.role!.inSet! };
      resumeAfterMove(ctx, vm, ctx.emit('vmStartedForSet', { vm }, { data }));
    }
};

const moveOn = (ctx: Ctx, { id }: Group, node: NodeId, eventName: SimEventName, data = {}): void => {
  const eventId = ctx.emit(eventName, { group: id, node }, { data });
  callOffStarts(ctx, id, eventId);
  beginOffline(ctx, id, node, 'placement', eventId);
};

/**
 * Moves the group to a preferred owner, or away from a conflict with a hard rule, or parks it. Returns true if it does
 * not start on its owner.
 */
const leavesOwner = (ctx: Ctx, vm: Machine, group: Group): boolean => {
  const { world } = ctx;
  const { id, work } = group;
  const isUnderWay = vmsOf(world, id).some((one) => isActive(world.vms[one].phase));
  if (work.kind !== 'comingOnline' || vm.migration !== null || isUnderWay) return false;
  const preferred = preferredOwnersOf(world, group).filter((node) => isEligible(world, id, node));
  const home = preferred.length === 0 ? null : homeAmong(world, id, preferred);
  if (home !== null) {
    moveOn(ctx, group, home, 'groupGoesToPreferred');
    return true;
  }
  const conflict = hardConflict(world, id, group.owner!);
  if (conflict === null) return false;
  const other = homeAmong(world, id, untried(world, id, group.owner));
  if (other === null) park(ctx, group, conflict);
  else moveOn(ctx, group, other, 'groupAvoidsConflict', { by: conflict.by });
  return true;
};

const WAIT_EVENTS: Partial<Record<StartWait['why'], SimEventName>> = {
  priority: 'startWaitsForPriority',
  set: 'startWaitsForSet',
  preferredOwner: 'startWaitsForOwner',
};

type StartIds = IdsWith<'vm' | 'group' | 'resource'>;

const wait = (ctx: Ctx, ids: StartIds, waits: StartWait, isFirst: boolean): void => {
  const eventName = isFirst ? WAIT_EVENTS[waits.why] : undefined;
  const cause = eventName
    ? ctx.emit(eventName, { vm: ids.vm }, { data: { what: waitText(waits) } })
    : ctx.cause;
  const ms = Math.min(CHECK_EVERY_MS, (waits.until ?? Infinity) - ctx.world.now);
  const owner = { kind: 'resources', id: ids.resource } as const;
  ctx.after(ms, 'roles.startGoesOn', ids, { class: PRIORITY.vm, owner, cause });
};

const decide = (ctx: Ctx, ids: StartIds, isFirst: boolean): void => {
  const { world } = ctx;
  const vm = world.vms[ids.vm];
  const group = world.groups[vm.group!];
  const { host } = world.nodes[group.owner!];
  if (leavesOwner(ctx, vm, group)) return;
  if (isFirst && waitReasonOf(group) === 'admin') startProviders(ctx, group);
  if (isFreshStart(group) && startWait(world, vm) === null) preemptFor(ctx, vm, host);
  const waits = startWait(world, vm);
  if (waits !== null) return wait(ctx, ids, waits, isFirst);
  powerUp(ctx, vm.id, host, ctx.cause);
  if (!isActive(vm.phase)) return;
  if (group.parked) ctx.edit('groups', group.id).parked = undefined;
  if (group.role?.inSet) ctx.edit('groups', group.id).startedAt = world.now;
};

/**
 * Rule: retries a start after a wait. The node may have been paused or lost meanwhile, and nothing starts during a
 * regroup.
 */
const continueStart: Rule<'vm' | 'group' | 'resource'> = (ctx, ids) => {
  const { world } = ctx;
  const { id, owner } = world.groups[ids.group];
  if (!isActiveNode(world, owner) || world.nodes[owner].paused || !isPossibleOwner(world, id, owner))
    return reconsiderStart(ctx, ids);
  if (!isFrozen(world, id)) return decide(ctx, ids, false);
  ctx.after(CHECK_EVERY_MS, 'roles.startGoesOn', ids, {
    class: PRIORITY.vm,
    owner: { kind: 'resources', id: ids.resource },
  });
};

export const startRules: Rules = {
  'roles.start': (ctx, ids) => {
    if (ctx.world.resources[ids.resource].state === 'OnlinePending') decide(ctx, ids, true);
  },
  'roles.startGoesOn': continueStart,
};
