/** Failures of a virtual machine's worker process and of its guest. A 2008 cluster monitors only the process (F-27). */
import type { CauseId, HostId, LunId, VmId } from '../../domain/ids.ts';
import { waitsForStorage } from '../../domain/machines/vm-status.ts';
import { resourceHasFailed } from '../cluster/resources/failure.ts';
import { resourceIsOffline } from '../cluster/groups/group.ts';
import { isActiveNode } from '../cluster/resources/resource.ts';
import type { Ctx, Rule } from '../kernel/context.ts';
import { reportFailedStart } from './boot.ts';
import { freezeGuest, shutDownInside, shutdownMs, startBoot, unbooted } from './guest.ts';
import { noticeLater } from './health.ts';
import { loseMemory } from './power.ts';
import { abandonRestore } from './saved-state.ts';
import { waitForStorage } from './storage-pause.ts';
import { activeOn, HEARTBEAT_WAIT_MS, setPhase, inLogOfHost } from './virtual-machine.ts';

/** Crashes the worker process, which turns the machine off. A saved state that was being restored is kept (rule R-80). */
export const crashWorker = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[id];
  if ('on' in phase) endProcess(ctx, id, ctx.emit('vmWorkerCrashed', { vm: id, host: phase.on }, { cause }));
};

/** Rule: a host has lost a shared volume. The machines that it runs from there wait for the volume or are turned off. */
export const loseVolume: Rule<'host' | 'lun'> = (ctx, ids) => {
  for (const id of activeOn(ctx, ids.host))
    if (ctx.world.vms[id].luns.includes(ids.lun)) loseFiles(ctx, id, ids.lun, ids.host);
};

export const loseFiles = (ctx: Ctx, vm: VmId, lun: LunId, host: HostId): void => {
  if (!waitForStorage(ctx, vm, lun, ctx.cause)) endProcess(ctx, vm, ctx.emit('vmVolumeLost', { vm, host }));
};

/** Turns a machine off, because no guest can continue on a disk that was destroyed or replaced beneath it. */
export const endGuest = (ctx: Ctx, vm: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[vm];
  if ('on' in phase) endProcess(ctx, vm, ctx.emit('vmVolumeLost', { vm, host: phase.on }, { cause }));
};

/** Rule: a machine's wait for its storage times out (R-1361). */
export const storageTimesOut: Rule<'vm'> = (ctx, ids) => {
  const of = { vm: ids.vm, host: ctx.world.vms[ids.vm].lastHost };
  endProcess(ctx, ids.vm, ctx.emit('vmVolumeLost', of, { cause: ctx.emit('vmStorageTimedOut', of) }));
};

/** Rule: after a minute without a guest heartbeat, an R2 cluster turns the machine off and fails its resource. */
export const heartbeatMissed: Rule<'vm' | 'resource' | 'group'> = (ctx, ids) => {
  const { silentSince, phase } = ctx.world.vms[ids.vm];
  const { state } = ctx.world.resources[ids.resource];
  const { owner } = ctx.world.groups[ids.group];
  if (silentSince !== ctx.world.now - HEARTBEAT_WAIT_MS || phase.kind !== 'running') return;
  if (state !== 'Online' || !isActiveNode(ctx.world, owner)) return;
  const eventId = ctx.emit('guestSilent', { vm: ids.vm, host: phase.on });
  loseMemory(ctx, ids.vm, eventId);
  resourceHasFailed(ctx, ids.resource, 'its guest has sent no heartbeat for 60 s', eventId);
};

const endProcess = (ctx: Ctx, id: VmId, eventId: CauseId): void => {
  const { phase, resource } = ctx.world.vms[id];
  if (phase.kind === 'restoring') abandonRestore(ctx, id, eventId, false);
  else loseMemory(ctx, id, eventId);
  if (resource === null) return;
  switch (ctx.world.resources[resource].state) {
    case 'Online':
      return noticeLater(ctx, id, eventId);
    case 'OnlinePending':
      return reportFailedStart(ctx, id, eventId);
    default:
      return resourceIsOffline(ctx, resource, eventId);
  }
};

/** Reboots the guest and discards its memory. From outside, the machine stays Running. */
const reboot = (ctx: Ctx, id: VmId, eventId: CauseId, planned: boolean): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'running' && phase.kind !== 'paused') return;
  if (phase.kind === 'running') freezeGuest(ctx, phase.guest);
  const guest = unbooted(ctx.world.now);
  setPhase(ctx, id, { kind: 'running', on: phase.on, since: phase.since, guest }, eventId, planned);
  startBoot(ctx, id, eventId);
};

/** Simulates a stop error in the guest, which restarts automatically, as servers are configured to. */
export const crashGuest = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  ctx.edit('vms', id).coldBootAt = ctx.world.now;
  reboot(ctx, id, ctx.emit('guestStopError', { vm: id }, { data: inLogOfHost(ctx.world, id), cause }), false);
};

/** Resets a machine by an instant power cycle. Its resource stays Online. */
export const reset = (ctx: Ctx, id: VmId, cause: CauseId): void =>
  reboot(ctx, id, ctx.emit('vmReset', { vm: id }, { data: inLogOfHost(ctx.world, id), cause }), true);

export const hang = (
  ctx: Ctx,
  id: VmId,
  cause: CauseId,
  eventName: 'guestHung' | 'guestStopped' = 'guestHung',
): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'running') return;
  freezeGuest(ctx, phase.guest);
  const eventId = ctx.emit(eventName, { vm: id }, { cause });
  setPhase(
    ctx,
    id,
    { ...phase, guest: { kind: 'hung', since: ctx.world.now } } as typeof phase,
    eventId,
    false,
  );
};

/** Resets a hung guest. A machine that is not executing reboots when it resumes. */
export const endGuestHang = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase } = ctx.world.vms[id];
  if (!('guest' in phase) || phase.guest.kind !== 'hung' || phase.kind === 'stopping') return;
  if (phase.kind === 'running' || (phase.kind === 'paused' && !waitsForStorage(phase)))
    return reset(ctx, id, cause);
  const vm = ctx.edit('vms', id);
  if ('guest' in vm.phase) vm.phase = { ...vm.phase, guest: unbooted(ctx.world.now) };
};

export const beginShutdownInside = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { phase, guest } = ctx.world.vms[id];
  if (phase.kind !== 'running') return;
  freezeGuest(ctx, phase.guest);
  const eventId = ctx.emit('guestShuttingDown', { vm: id }, { cause });
  shutDownInside(ctx, id, shutdownMs(ctx.world, guest), eventId);
};

/** Rule: the guest has shut down. Its resource counts as Online until the next health check. */
export const guestShutDown: Rule<'vm'> = (ctx, ids) => {
  const { phase } = ctx.world.vms[ids.vm];
  if (phase.kind !== 'running') return;
  const eventId = ctx.emit('vmShutDownInside', { vm: ids.vm }, { data: inLogOfHost(ctx.world, ids.vm) });
  setPhase(ctx, ids.vm, { kind: 'off', since: ctx.world.now, because: eventId }, eventId, false);
  // The health checks of this instant have already run when a guest shuts down (rule R-02).
  noticeLater(ctx, ids.vm, eventId, ctx.world.now + 1);
};
