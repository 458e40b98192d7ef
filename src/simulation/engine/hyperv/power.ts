/** How virtual machines are stopped, paused, or killed by a failure. */
import type { CauseId, HostId, LunId, VmId } from '../../domain/ids.ts';
import type { GuestPhase } from '../../domain/records/virtual-machines.ts';
import { SECOND } from '../../domain/units.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import { resourceIsOffline } from '../cluster/groups/group.ts';
import { setState, isActiveNode } from '../cluster/resources/resource.ts';
import { endFlow } from '../kernel/flows.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { triggeringEvent } from '../kernel/triggering-event.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { cancelStart } from './boot.ts';
import { dropGuest, freezeGuest, shutdownMs, thawGuest } from './guest.ts';
import { abandonRestore, startSave } from './saved-state.ts';
import { outlivesService } from './storage-pause.ts';
import { activeOn, pendingTimeout, setPhase, inLogOfHost } from './virtual-machine.ts';
import { noticeLater } from './health.ts';

const POLL_MS = SECOND;

/**
 * Rule: the cluster takes the Virtual Machine resource offline. A quick migration always saves; other moves use the
 * machine's offline action.
 */
export const takeOffline: Rule<'vm' | 'group' | 'resource'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  const { work } = ctx.world.groups[ids.group];
  if (ctx.world.resources[ids.resource].state !== 'OfflinePending') return;
  // Another virtual machine of the group failed while going offline, so the whole group stays.
  if (work.kind !== 'goingOffline') {
    setState(ctx, ids.resource, 'Online', ctx.cause);
    return ctx.after(0, 'cluster.advance', { group: ids.group }, { class: PRIORITY.group });
  }
  const { kind } = vm.phase;
  if (kind === 'starting') {
    cancelStart(ctx, vm.id, ctx.cause);
    return resourceIsOffline(ctx, ids.resource, ctx.cause);
  }
  if (kind === 'restoring') {
    abandonRestore(ctx, vm.id, ctx.cause, true);
    return resourceIsOffline(ctx, ids.resource, ctx.cause);
  }
  if (kind !== 'running' && kind !== 'paused') return resourceIsOffline(ctx, ids.resource, ctx.cause);
  if (ctx.world.hosts[vmHost(vm.phase)!].vmms === 'stopped') return forceOff(ctx, vm.id, NO_VMMS, ctx.cause);
  const saves =
    (work.kind === 'goingOffline' && work.reason === 'quickMigration') || vm.offlineAction === 'save';
  if (saves) return startSave(ctx, vm.id, ctx.cause);
  const shutsDown = vm.offlineAction.startsWith('shutDown');
  if (shutsDown && kind === 'running' && vm.integration.shutdown) {
    if (vm.phase.guest.kind !== 'booting') return shutDownAsSet(ctx, vm.id, ctx.cause);
    // The integration components accept the request only once the guest has booted.
    const owner = { kind: 'resources', id: ids.resource } as const;
    return ctx.after(POLL_MS, 'hyperv.takeOffline', ids, { class: PRIORITY.vm, owner });
  }
  (shutsDown ? turnOffInstead : turnOff)(ctx, vm.id, ctx.cause);
};

/**
 * Turns off a machine that cannot accept a shutdown request, as the cluster does (Microsoft Japan support,
 * "vmshutdown", February 2018, on Windows Server 2008 to 2016). The guest logs an unexpected shutdown, event 6008, at
 * its next start.
 */
export const turnOffInstead = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase, integrationServices, resource } = ctx.world.vms[id];
  const why =
    phase.kind === 'paused'
      ? 'is paused'
      : ctx.world.vms[id].esx
        ? 'has no VMware Tools that accept a shutdown'
        : integrationServices
          ? 'has operating system shutdown disabled in its integration components'
          : 'has no integration components';
  const of = { vm: id, host: vmHost(phase) ?? undefined, resource: resource ?? undefined };
  const eventId = ctx.emit('vmShutDownRefused', of, { data: { why }, cause });
  turnOff(ctx, id, eventId);
  ctx.edit('vms', id).memoryLost = true;
  ctx.emit('vmOffUnexpectedly', { vm: id }, { cause: eventId });
};

/**
 * Shuts a guest down by its offline action. A forced shutdown does not wait for slow processes, and is assumed to take
 * half the time.
 */
export const shutDownAsSet = (ctx: Ctx, id: VmId, cause: CauseId): void =>
  startShutdown(ctx, id, cause, ctx.world.vms[id].offlineAction === 'shutDownForced');

export const startShutdown = (ctx: Ctx, id: VmId, cause: CauseId, forced = false): void => {
  const { phase, guest } = ctx.world.vms[id];
  if (phase.kind !== 'running') return;
  // A hung guest accepts the request but never finishes, so the cluster times out.
  const stalls = phase.guest.kind === 'hung';
  const ms = stalls ? pendingTimeout(ctx.world, id) : shutdownMs(ctx.world, guest) / (forced ? 2 : 1);
  const frozen = freezeGuest(ctx, phase.guest as GuestPhase);
  const eventId = ctx.emit('vmShuttingDown', { vm: id, host: phase.on }, { cause });
  setPhase(
    ctx,
    id,
    { kind: 'stopping', on: phase.on, since: ctx.world.now, until: ctx.world.now + ms, guest: frozen },
    eventId,
  );
  const ends = stalls ? 'hyperv.shutDownStalls' : 'hyperv.shutDown';
  ctx.after(ms, ends, { vm: id }, { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause: eventId });
};

const NO_VMMS = 'the Virtual Machine Management service on its host is not running';

/** Forces a machine off when it can no longer be saved or shut down. */
export const forceOff = (ctx: Ctx, id: VmId, reason: string, cause: CauseId): void => {
  const { phase, resource } = ctx.world.vms[id];
  if (!('on' in phase)) return;
  const of = { vm: id, host: phase.on, resource: resource ?? undefined };
  const eventId = ctx.emit('vmTerminated', of, { data: { reason }, cause });
  loseMemory(ctx, id, eventId);
  if (resource !== null) resourceIsOffline(ctx, resource, eventId);
};

/** Discards a saved state, so that the next start boots the guest. */
export const discardState = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  if (ctx.world.vms[id].phase.kind !== 'saved') return;
  const eventId = ctx.emit('vmStateDiscarded', { vm: id }, { cause });
  setPhase(ctx, id, { kind: 'off', since: ctx.world.now, because: eventId }, eventId);
  ctx.edit('vms', id).memoryLost = true;
};

/** Rule: the guest has shut down. */
export const shutDown: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'stopping') return;
  const eventId = ctx.emit('vmShutDown', { vm: vm.id }, { data: inLogOfHost(ctx.world, vm.id) });
  setPhase(ctx, vm.id, { kind: 'off', since: ctx.world.now, because: eventId }, eventId);
  if (vm.resource !== null) resourceIsOffline(ctx, vm.resource, eventId);
};

/** Powers a machine off immediately, from any active phase. */
export const turnOff = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase, resource } = ctx.world.vms[id];
  const eventId = ctx.emit('vmTurnedOff', { vm: id }, { data: inLogOfHost(ctx.world, id), cause });
  if ('guest' in phase) dropGuest(ctx, phase.guest as GuestPhase);
  if ('flow' in phase && phase.flow !== null) endFlow(ctx, phase.flow);
  setPhase(ctx, id, { kind: 'off', since: ctx.world.now, because: eventId }, eventId);
  if (resource !== null) resourceIsOffline(ctx, resource, eventId);
};

/** Pauses a machine's virtual processors. Its resource stays Online, because the cluster considers a paused VM healthy. */
export const pauseProcessors = (ctx: Ctx, id: VmId, cause: CauseId): void =>
  stopProcessors(
    ctx,
    id,
    () => ctx.emit('vmPaused', { vm: id }, { data: inLogOfHost(ctx.world, id), cause }),
    false,
  );

/** Pauses a machine because its LUN is full, which counts as unplanned. */
export const pauseCritical = (ctx: Ctx, id: VmId, lun: LunId, cause: CauseId): void =>
  stopProcessors(
    ctx,
    id,
    () => ctx.emit('vmPausedCritical', { vm: id, lun }, { data: inLogOfHost(ctx.world, id), cause }),
    true,
  );

const stopProcessors = (ctx: Ctx, id: VmId, emitEvent: () => CauseId, outOfSpace: boolean): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'running') return;
  const guest = freezeGuest(ctx, phase.guest as GuestPhase);
  const eventId = emitEvent();
  setPhase(
    ctx,
    id,
    { kind: 'paused', on: phase.on, since: ctx.world.now, guest, outOfSpace },
    eventId,
    !outOfSpace,
  );
};

export const resumeProcessors = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'paused') return;
  const eventId = ctx.emit('vmResumed', { vm: id }, { data: inLogOfHost(ctx.world, id), cause });
  setPhase(
    ctx,
    id,
    { kind: 'running', on: phase.on, since: ctx.world.now, guest: phase.guest as GuestPhase },
    eventId,
  );
  thawGuest(ctx, id, eventId);
};

/** A host that stops remembers which virtual machines it must start again. */
export const noteRunning = (ctx: Ctx, host: HostId): void => {
  for (const id of activeOn(ctx, host))
    if (ctx.world.vms[id].startsIfRunning && ctx.world.vms[id].group === null)
      ctx.edit('vms', id).wasRunning = true;
};

/** Rule: a host has gone down, and its VMs with it. */
export const dieWithHost: Rule<'host'> = (ctx, ids) => {
  const what = triggeringEvent(ctx).kind === 'hostStopError' ? 'the host crashed' : 'power was lost';
  noteRunning(ctx, ids.host);
  for (const id of activeOn(ctx, ids.host)) die(ctx, id, `${what} and its memory was not saved`);
};

/** Rule: the cluster service ended, and its resource hosts and VMs with it. */
export const dieWithService: Rule<'host'> = (ctx, ids) => {
  for (const id of activeOn(ctx, ids.host))
    if (ctx.world.vms[id].group !== null && !outlivesService(ctx, id))
      die(ctx, id, 'the cluster service ended without saving the virtual machine');
};

/**
 * Whether a machine keeps its files because its shared volume has only changed coordinator and no other node is about
 * to open them (R-1351).
 */
const keepsFiles = (world: ReadWorld, id: VmId, lun: LunId): boolean => {
  const { group } = world.vms[id];
  return world.luns[lun].kind === 'csv' && (group === null || Boolean(world.groups[group].unmonitored));
};

/** Rule: another node has taken a disk, so the machines on it can no longer write (rule R-49). */
export const dieFenced: Rule<'host' | 'lun'> = (ctx, ids) => {
  for (const id of activeOn(ctx, ids.host))
    if (ctx.world.vms[id].luns.includes(ids.lun) && !keepsFiles(ctx.world, id, ids.lun))
      die(ctx, id, 'another node took its disk');
};

/** Rule: another node has taken the locks on a machine's files. */
export const dieUnlocked: Rule<'vm'> = (ctx, ids) =>
  die(ctx, ids.vm, 'another node took the locks on its files');

/**
 * Rule: the cluster turns a machine off without saving it, for example because a resource that it depends on has failed
 * (R-601).
 */
export const terminateVm: Rule<'vm' | 'group'> = (ctx, ids) => {
  const { kind, ids: of } = triggeringEvent(ctx);
  const failed =
    kind === 'resourceFailed' && `${ctx.world.resources[of.resource!].name}, which it depends on, failed`;
  const { phase } = ctx.world.vms[ids.vm];
  if (kind === 'monitorEnded' && 'on' in phase)
    ctx.emit('vmFoundRunning', { vm: ids.vm, host: phase.on, resource: ids.resource });
  // A host that shuts down waits for its virtual machines.
  const isAwaited = 'on' in phase && ctx.world.hosts[phase.on].goingDown !== null;
  const ended =
    kind === 'monitorEnded'
      ? 'its resource monitor was terminated'
      : kind === 'isolationEnded'
        ? `its node was isolated for longer than the resiliency period${isAwaited ? '; the shutdown of the host was still waiting for it' : ''}`
        : 'another node took over its group';
  die(ctx, ids.vm, failed || ended);
  // A cluster that formed at this same instant has just found the machine running.
  if (kind === 'isolationEnded' && isActiveNode(ctx.world, ctx.world.groups[ids.group].owner))
    noticeLater(ctx, ids.vm, ctx.cause, ctx.world.now + 1);
};

/**
 * Rule: a host has disconnected an unclustered LUN. The machines that ran from it go off, and no other host takes them
 * over.
 */
export const loseLocalLun: Rule<'host' | 'lun'> = (ctx, ids) => {
  for (const id of activeOn(ctx, ids.host)) {
    const { group, luns } = ctx.world.vms[id];
    if (group === null && luns.includes(ids.lun)) die(ctx, id, 'its disk was disconnected');
  }
};

/** Kills a machine and loses its memory. A save in progress is lost, but a restore leaves the saved state intact. */
const die = (ctx: Ctx, id: VmId, how: string): void => {
  const vm = ctx.world.vms[id];
  const { phase } = vm;
  if (!('on' in phase)) return;
  if (phase.kind === 'restoring') {
    const eventId = ctx.emit('vmStateKept', { vm: id, host: phase.on });
    return abandonRestore(ctx, id, eventId, false);
  }
  loseMemory(ctx, id, ctx.emit('vmDied', { vm: id, host: phase.on }, { data: { how } }));
};

/** Turns a machine off instantly, as unplanned downtime. A save in progress is lost. */
export const loseMemory = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[id];
  if (!('on' in phase)) return;
  const eventId =
    phase.kind === 'saving' ? ctx.emit('vmSaveInterrupted', { vm: id, host: phase.on }, { cause }) : cause;
  if ('guest' in phase) dropGuest(ctx, phase.guest as GuestPhase);
  if ('flow' in phase && phase.flow !== null) endFlow(ctx, phase.flow);
  setPhase(ctx, id, { kind: 'off', since: ctx.world.now, because: eventId }, eventId, false);
  ctx.edit('vms', id).memoryLost = true;
};
