/** Saving memory to the LUN and restoring it: fixed parts around a transfer that shares links with others. */
import { waitsForStorage } from '../../domain/machines/vm-status.ts';
import { freeSpaceMB } from '../hardware/lun-space.ts';
import type { CauseId, HostId, VmId } from '../../domain/ids.ts';
import type { GuestPhase, Migration, VmPhase } from '../../domain/records/virtual-machines.ts';
import { resourceIsOffline } from '../cluster/groups/group.ts';
import { resourceIsOnline } from '../cluster/resources/online.ts';
import { endFlow, startFlow } from '../kernel/flows.ts';
import type { Ctx, ReadWorld, Rule } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { isController } from '../hardware/directory.ts';
import { streamRate, transferPath } from '../hardware/links.ts';
import { isStalled } from '../hardware/lun-access.ts';
import { freezeGuest, thawGuest } from './guest.ts';
import { assignedMB, holdFor } from './memory.ts';
import { homeLun, setPhase, inLogOfHost } from './virtual-machine.ts';

/** MB (10^6 bytes) that a save writes and a restore reads: with Dynamic Memory in proportion to what is assigned. */
export const stateMegabytes = (
  world: ReadWorld,
  {
    id,
    usedMB,
    ramMB,
    dynamicMemory,
  }: Pick<ReadWorld['vms'][string], 'id' | 'usedMB' | 'ramMB' | 'dynamicMemory'>,
): number =>
  (dynamicMemory === null ? usedMB : (usedMB * assignedMB(world, id)) / ramMB) *
  timingOf(world).megabytesPerMiB;

/** The duration factors of a migration without jitter. */
export const UNDRAWN: Migration['drawn'] = { save: 1, owner: 1, restore: 1 };

/** Returns the random duration factors of a machine's migration, or `UNDRAWN` if it has none. */
const drawn = (world: ReadWorld, { migration }: ReadWorld['vms'][string]) =>
  migration === null ? UNDRAWN : world.migrations[migration].drawn;

// -------------------------------------------------------------------------------------------------- saving

/** Freezes the virtual processors and begins to write memory and device state. */
export const startSave = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const vm = ctx.world.vms[id];
  if (vm.phase.kind !== 'running' && vm.phase.kind !== 'paused') return;
  const lacksSpace = vm.memoryFileMB === 0 && freeSpaceMB(ctx.world, vm.luns[0]) < vm.ramMB;
  if (lacksSpace || waitsForStorage(vm.phase))
    return ctx.after(0, 'hyperv.saveFails', { vm: id }, { class: PRIORITY.vm, cause });
  const { on } = vm.phase;
  const guest = vm.phase.kind === 'running' ? freezeGuest(ctx, vm.phase.guest) : vm.phase.guest;
  const ms = Math.round(timingOf(ctx.world).saveFixed * drawn(ctx.world, vm).owner);
  const { now } = ctx.world;
  const phase: VmPhase = { kind: 'saving', on, since: now, flow: null, until: now + ms, guest };
  // Memory that does not fit on the LUN is neither written nor counted in the event.
  if (vm.dynamicMemory !== null) holdFor(ctx, ctx.edit('vms', id), phase);
  const eventId = ctx.emit(
    'vmSaving',
    { vm: id, host: on },
    { data: { megabytes: Math.round(stateMegabytes(ctx.world, vm)) }, cause },
  );
  setPhase(ctx, id, phase, eventId);
  ctx.after(
    ms,
    'hyperv.saveTransfers',
    { vm: id },
    { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause: eventId },
  );
};

/** Rule: the fixed part of a save is over, and writing memory begins. */
export const saveTransfers: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'saving') return;
  const flow = transfer(ctx, vm, vm.phase.on, 'save');
  ctx.edit('vms', vm.id).phase = { ...(vm.phase as Extract<VmPhase, { kind: 'saving' }>), flow, until: null };
};

/** Returns the rate limit of a restore. Part of the work is serialized on the host, however fast the link is. */
const restoreCap = (ctx: Ctx, id: HostId, total: number): number => {
  const { minRestore } = timingOf(ctx.world);
  if (minRestore === 0) return Infinity;
  const host = ctx.edit('hosts', id);
  host.restoreSlot = Math.max(ctx.world.now, host.restoreSlot) + minRestore;
  return total / (host.restoreSlot - ctx.world.now);
};

/** Starts the transfer of a save or restore. While I/O to the LUN is stalled, it waits and the pending timeout runs. */
const transfer = (ctx: Ctx, vm: ReadWorld['vms'][string], host: HostId, kind: 'save' | 'restore') => {
  const { id } = vm;
  const lun = ctx.world.luns[homeLun(vm)];
  const links = transferPath(ctx.world, host, lun, kind === 'save' ? 'write' : 'read');
  const draws = drawn(ctx.world, vm);
  const total = stateMegabytes(ctx.world, vm) * (kind === 'save' ? draws.save : draws.restore);
  const cap = kind === 'save' ? Infinity : restoreCap(ctx, host, total);
  const next = kind === 'save' ? 'hyperv.saved' : 'hyperv.restoreResumes';
  const stalled = isStalled(ctx.world, host, lun);
  if (stalled) ctx.request('transferWaits', { vm: id });
  return startFlow(ctx, {
    kind,
    vm: id,
    host,
    lun: lun.id,
    links,
    total,
    cap: Math.min(streamRate(ctx.world, host), cap),
    stalled,
    next,
    cause: ctx.cause,
  });
};

/** Rule: the saved state is completely written. */
export const saved: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'saving') return;
  const { on, guest } = vm.phase;
  const lun = homeLun(vm);
  const eventId = ctx.emit('vmSaved', { vm: vm.id, lun }, { data: inLogOfHost(ctx.world, vm.id) });
  if (isController(ctx.world, vm.id)) ctx.emit('controllerSaved', { vm: vm.id }, { cause: eventId });
  setPhase(
    ctx,
    vm.id,
    {
      kind: 'saved',
      since: ctx.world.now,
      lun,
      cpu: { ...ctx.world.hosts[on].cpu },
      guest: guest as GuestPhase,
    },
    eventId,
  );
  if (vm.resource !== null) resourceIsOffline(ctx, vm.resource, eventId);
};

// ------------------------------------------------------------------------------------------------ restoring

export const startRestore = (
  ctx: Ctx,
  vm: ReadWorld['vms'][string],
  host: HostId,
  from: { guest: unknown },
  cause: CauseId,
): void => {
  const { id } = vm;
  const ms = Math.round(timingOf(ctx.world).restoreFixed * drawn(ctx.world, vm).owner);
  const eventId = ctx.emit(
    'vmRestoring',
    { vm: id, host },
    { data: { megabytes: Math.round(stateMegabytes(ctx.world, vm)) }, cause },
  );
  setPhase(
    ctx,
    id,
    {
      kind: 'restoring',
      on: host,
      since: ctx.world.now,
      flow: null,
      until: ctx.world.now + ms,
      read: false,
      guest: from.guest as GuestPhase,
    },
    eventId,
  );
  ctx.after(
    ms,
    'hyperv.restoreTransfers',
    { vm: id },
    { class: PRIORITY.vm, owner: { kind: 'vms', id }, cause: eventId },
  );
};

/** Rule: the worker process and memory are ready, and reading the state begins. */
export const restoreTransfers: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'restoring') return;
  const flow = transfer(ctx, vm, vm.phase.on, 'restore');
  ctx.edit('vms', vm.id).phase = {
    ...(vm.phase as Extract<VmPhase, { kind: 'restoring' }>),
    flow,
    until: null,
  };
};

/** Rule: the state is read; devices resume, the address is announced, the first heartbeat goes out. */
export const restoreResumes: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'restoring') return;
  const t = timingOf(ctx.world);
  const ms = Math.round(
    (t.restoreResume + (vm.integrationServices ? 0 : t.noIntegration)) * drawn(ctx.world, vm).owner,
  );
  ctx.edit('vms', vm.id).phase = {
    ...(vm.phase as Extract<VmPhase, { kind: 'restoring' }>),
    flow: null,
    until: ctx.world.now + ms,
    read: true,
  };
  ctx.after(ms, 'hyperv.restored', { vm: vm.id }, { class: PRIORITY.vm, owner: { kind: 'vms', id: vm.id } });
};

/** Rule: the machine runs where it left off. Only now is the saved state deleted (rule R-80). */
export const restored: Rule<'vm'> = (ctx, ids) => {
  const vm = ctx.world.vms[ids.vm];
  if (vm.phase.kind !== 'restoring') return;
  const { on, guest } = vm.phase;
  const eventId = ctx.emit('vmRestored', { vm: vm.id, host: on, resource: vm.resource ?? undefined });
  setPhase(ctx, vm.id, { kind: 'running', on, since: ctx.world.now, guest: guest as GuestPhase }, eventId);
  thawGuest(ctx, vm.id, eventId);
  if (vm.resource !== null) resourceIsOnline(ctx, vm.resource, eventId);
};

/** A restore that ends before the VM runs leaves the saved state intact (rule R-80). */
export const abandonRestore = (ctx: Ctx, id: VmId, cause: CauseId, planned: boolean): void => {
  const { phase } = ctx.world.vms[id];
  if (phase.kind !== 'restoring') return;
  if (phase.flow !== null) endFlow(ctx, phase.flow);
  const { cpu } = ctx.world.hosts[phase.on];
  setPhase(
    ctx,
    id,
    {
      kind: 'saved',
      since: ctx.world.now,
      lun: homeLun(ctx.world.vms[id]),
      cpu: { ...cpu },
      guest: phase.guest as GuestPhase,
    },
    cause,
    planned,
  );
};
