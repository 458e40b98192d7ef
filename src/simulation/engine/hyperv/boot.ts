/** Starting a VM: memory is checked, the worker process powers it on, the guest boots. */
import type { CauseId, HostId, VmId } from '../../domain/ids.ts';
import type { FileWork } from '../../domain/records/virtual-machines.ts';
import { resourceHasFailed } from '../cluster/resources/failure.ts';
import { resourceIsOnline } from '../cluster/resources/online.ts';
import { setState } from '../cluster/resources/resource.ts';
import { isBlockingStart } from '../../domain/machines/vm-status.ts';
import { SECOND } from '../../domain/units.ts';
import { can } from '../../domain/versions/versions.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { isStalled } from '../hardware/lun-access.ts';
import { volumeObstacle } from '../hardware/shared-volume.ts';
import { triggeringEvent } from '../kernel/triggering-event.ts';
import { timingOf } from '../kernel/timing.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { renewAddresses } from './adapters.ts';
import { startBoot, unbooted } from './guest.ts';
import { needsMemoryFile } from './memory.ts';
import { startRestore } from './saved-state.ts';
import { startFailure } from './start-checks.ts';
import { setPhase } from './virtual-machine.ts';
import { isLocked } from '../../domain/replica/replica.ts';

/** Rule: the cluster brings the Virtual Machine resource online: restore when there is a saved state, else start. */
export const bringOnline: Rule<'resource' | 'vm' | 'group'> = (ctx, ids) => {
  const resource = ctx.world.resources[ids.resource];
  if (resource.state !== 'OnlinePending') return;
  const { owner, cluster } = ctx.world.groups[resource.group];
  if (can(ctx.world.clusters[cluster].os, 'priorities'))
    return ctx.after(0, 'roles.start', ids, {
      class: PRIORITY.vm,
      owner: { kind: 'resources', id: resource.id },
    });
  powerUp(ctx, ids.vm, ctx.world.nodes[owner!].host, ctx.cause);
};

/** Why a machine's files are in use; completes "SQL01 could not be started while …". */
const IN_USE: Record<FileWork['kind'], string> = {
  checkpoint: 'a checkpoint was being created',
  merge: 'the files of a checkpoint were being merged',
  convert: 'its virtual hard disk was being converted',
  expand: 'its virtual hard disk was being expanded',
  create: 'a virtual hard disk was being created for it',
  deploy: 'it was being created',
  setup: 'it was being created',
  store: 'it was being copied to the library',
};

/** Starts or restores a virtual machine on a host, or reports why it cannot. */
export const powerUp = (ctx: Ctx, id: VmId, host: HostId, cause: CauseId): void => {
  const vm = ctx.world.vms[id];
  const on = ctx.world.hosts[host];
  if (on.power.kind !== 'on') return;
  if (vm.phase.kind !== 'off' && vm.phase.kind !== 'saved') return;
  if (on.vmms === 'stopped') return failToStart(ctx, id, host, 'vmStartNotInitiated', {}, cause);
  if (vm.loss) return failToStart(ctx, id, host, 'vmVolumeMissing', {}, cause);
  if (isLocked(vm.replica))
    return failToStart(ctx, id, host, 'vmDiskInUse', { why: 'it is prepared for a planned failover' }, cause);
  // A disk that is still being created does not block the start.
  if (vm.phase.kind === 'off' && isBlockingStart(vm.fileWork) && vm.fileWork!.kind !== 'create')
    return failToStart(ctx, id, host, 'vmDiskInUse', { why: IN_USE[vm.fileWork!.kind] }, cause);
  const obstacle = volumeObstacle(ctx.world, vm, host) ?? diskObstacle(ctx.world, vm, host);
  if (obstacle === 'waiting') return pollAgain(ctx, id, cause);
  if (obstacle === 'lost') return failToStart(ctx, id, host, 'vmVolumeMissing', {}, cause);
  const failure = startFailure(ctx.world, vm, on);
  if (failure !== null) return failToStart(ctx, id, host, failure.how, failure.data, cause);
  if (vm.dynamicMemory === null)
    ctx.edit('vms', id).memoryFileMB = needsMemoryFile(ctx.world, vm, on) ? null : 0;
  if (vm.phase.kind === 'saved') return startRestore(ctx, vm, host, vm.phase, cause);
  const eventId = ctx.emit('vmStarting', { vm: id, host }, { cause });
  const starting = ctx.edit('vms', id);
  starting.wasRunning = false;
  starting.cpuUses = !on.cpuLacks && !vm.cpuCompatibility;
  starting.startedOn = { ...on.cpu };
  if (starting.adapters !== null) renewAddresses(ctx, starting, host, eventId);
  const until = startsAt(ctx, host) + timingOf(ctx.world).coldStart;
  setPhase(ctx, id, { kind: 'starting', on: host, since: ctx.world.now, until }, eventId);
  ctx.after(
    until - ctx.world.now,
    'hyperv.started',
    { vm: id, host },
    { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause: eventId },
  );
};

/**
 * Returns `waiting` if I/O to a clustered machine's disk is stalled although the disk is Online, and `lost` once the
 * host has disconnected it.
 */
const diskObstacle = (
  world: ReadWorld,
  { resource, luns }: ReadWorld['vms'][string],
  host: HostId,
): 'waiting' | 'lost' | null => {
  if (resource === null) return null;
  let worst: 'waiting' | null = null;
  for (const id of luns) {
    const lun = world.luns[id];
    if (lun.frozen?.removed === true) return 'lost';
    if (isStalled(world, host, lun)) worst = 'waiting';
  }
  return worst;
};

/** Retries the start in a second, because the machine's files cannot be opened while I/O to their volume is stalled. */
const pollAgain = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { resource, group } = ctx.world.vms[id];
  if (resource === null) return;
  ctx.after(
    SECOND,
    'hyperv.startAgain',
    { vm: id, resource, group: group! },
    { class: PRIORITY.vm, owner: { kind: 'resources', id: resource }, cause },
  );
};

/** Rule: the cluster decides again whether to start the machine here, since the node may have been paused meanwhile. */
export const reconsiderStart: Rule<'resource' | 'group'> = (ctx, ids) => {
  setState(ctx, ids.resource, 'Offline', ctx.cause);
  ctx.after(0, 'cluster.advance', { group: ids.group }, { class: PRIORITY.group });
};

/** Returns when a host can begin the next start. In the calibrated profile, it starts its VMs one after another. */
const startsAt = (ctx: Ctx, id: HostId): number => {
  const t = timingOf(ctx.world);
  if (!t.serialStart) return ctx.world.now;
  const host = ctx.edit('hosts', id);
  const at = Math.max(ctx.world.now, host.startSlot);
  host.startSlot = at + t.coldStart;
  return at;
};

/** Emits a failed start. The resource fails after a short delay. */
const failToStart = (
  ctx: Ctx,
  id: VmId,
  host: HostId,
  how: keyof typeof FAILED_BECAUSE,
  data: Record<string, string | number>,
  cause: CauseId,
): void => {
  const { resource } = ctx.world.vms[id];
  const eventId = ctx.emit(how, { vm: id, host, resource: resource ?? undefined }, { data, cause });
  ctx.edit('vms', id).lastFact = eventId;
  reportFailedStart(ctx, id, eventId);
};

/** Schedules the report to the cluster that the machine failed to come online. */
export const reportFailedStart = (ctx: Ctx, id: VmId, eventId: CauseId): void => {
  const { resource } = ctx.world.vms[id];
  if (resource === null) return;
  ctx.after(
    timingOf(ctx.world).failedOnline,
    'hyperv.startFailed',
    { vm: id, resource },
    { class: PRIORITY.vm, owner: { kind: 'resources', id: resource }, cause: eventId },
  );
};

/** The reason that event 1069 gives for each kind of failure. */
const FAILED_BECAUSE = {
  vmStartFailed: 'not enough memory on the host',
  vmTooMany: 'the host already runs its maximum number of virtual machines',
  vmLacksProcessors: 'the host has too few logical processors',
  vmNeedsClusterService: 'the cluster service is stopped',
  vmIsoMissing: 'the host cannot open the ISO image in its DVD drive',
  vmStateNotReserved: 'not enough space on its volume for its saved state',
  vmRestoreFailed: 'its saved state is not compatible with the processor of the host',
  vmWorkerCrashed: 'its worker process crashed',
  vmVolumeLost: 'the volume with its files was lost',
  vmVolumeMissing: 'the volume with its files cannot be reached',
  vmStateUnfit: 'the processors of the host lack a feature that the saved state uses',
  vmStateUnreadable: 'its saved state is corrupt',
  vmDiskInUse: 'its virtual hard disk is in use',
  vmStartNotInitiated: 'the Virtual Machine Management service on the host is not running',
} as const;

/** Rule: the failed start is reported to the cluster. */
export const startFailed: Rule<'resource'> = (ctx, ids) =>
  resourceHasFailed(
    ctx,
    ids.resource,
    FAILED_BECAUSE[triggeringEvent(ctx).kind as keyof typeof FAILED_BECAUSE],
    ctx.cause,
  );

/** Rule: the machine is powered on. Its resource is Online from now on; the cluster does not wait for the guest. */
export const started: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.edit('vms', ids.vm);
  if (vm.phase.kind !== 'starting') return;
  const { on } = vm.phase;
  const eventId = ctx.emit('vmStarted', { vm: vm.id, host: on, resource: vm.resource ?? undefined });
  if (vm.memoryLost) {
    vm.memoryLost = false;
    vm.coldBootAt = ctx.world.now;
  }
  setPhase(
    ctx,
    vm.id,
    {
      kind: 'running',
      on,
      since: ctx.world.now,
      guest: unbooted(ctx.world.now),
    },
    eventId,
  );
  startBoot(ctx, vm.id, eventId);
  if (vm.resource !== null) resourceIsOnline(ctx, vm.resource, eventId);
};

/** Cancels a start instantly, leaving the VM Off. */
export const cancelStart = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  setPhase(ctx, id, { kind: 'off', since: ctx.world.now, because: cause }, cause);
  const { resource } = ctx.world.vms[id];
  if (resource !== null) setState(ctx, resource, 'Offline', cause);
};
