/** F-70 to F-74: troubles in which nothing dies. */
import type { ArrayId, CauseId, HostId, VmId } from '../../domain/ids.ts';
import { FULL_SPEED } from '../../domain/load/speed.ts';
import { keepsDataElsewhere, UNREADABLE } from '../../domain/machines/encryption.ts';
import { checkCreate } from '../checks/checkpoint-checks.ts';
import { refuse, type Check } from '../checks/order.ts';
import { versionHas } from '../checks/version-has.ts';
import { rerateArray, rerateHost } from '../hardware/links.ts';
import { versionOn } from '../hardware/version.ts';
import { takeCheckpoint } from '../hyperv/checkpoint-orders.ts';
import { failEncrypted, freezeGuest, thawGuest } from '../hyperv/guest.ts';
import { editNote, putOnDisk } from '../hyperv/note.ts';
import { noteUntilNow, speedKey } from '../kernel/activity-log.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';
import type { FaultRule } from './fault-rule.ts';
import { guestRuns } from './vm-checks.ts';

const setSpeed = (
  ctx: Ctx,
  part: { id: ArrayId | HostId; speedPercent?: number | undefined },
  percent?: number,
): void => {
  noteUntilNow(ctx.world as World, speedKey(part.id), part.speedPercent ?? FULL_SPEED);
  part.speedPercent = percent;
};

const setArraySpeed = (ctx: Ctx, id: ArrayId, percent?: number): void => {
  setSpeed(ctx, ctx.edit('arrays', id), percent);
  rerateArray(ctx, id);
};

const setHostSpeed = (ctx: Ctx, id: HostId, cause: CauseId, percent?: number): void => {
  setSpeed(ctx, ctx.edit('hosts', id), percent);
  rerateHost(ctx, id);
  // The most that a boot can take is set when it begins, so it begins again with the work that is left.
  for (const vm of ctx.world.hosts[id].vms) {
    const { phase } = ctx.world.vms[vm];
    if (phase.kind !== 'running' || phase.guest.kind !== 'booting' || phase.guest.flow === null) continue;
    ctx.edit('vms', vm).phase = { ...phase, guest: freezeGuest(ctx, phase.guest) };
    thawGuest(ctx, vm, cause);
  }
};

export const arraySlow: FaultRule<'arraySlow'> = {
  check: () => null,
  inject: (ctx, { array, percent }) => setArraySpeed(ctx, array, percent),
  heal: (ctx, { array }) => setArraySpeed(ctx, array),
};

export const hostSlow: FaultRule<'hostSlow'> = {
  check: () => null,
  inject: (ctx, { host, percent }, cause) => setHostSpeed(ctx, host, cause, percent),
  heal: (ctx, { host }, cause) => setHostSpeed(ctx, host, cause),
};

const versionOfHost = (world: ReadWorld, id: HostId) => ({
  name: world.hosts[id].name,
  os: versionOn(world, id),
});

const LEFT_BEHIND = {
  name: 'Backup',
  description: 'Taken by a backup that did not remove it',
  isRecovery: true,
} as const;

const onFaultVm = (refusal: Check): Check => refusal && { ...refusal, field: 'fault.vm' };

export const checkpointLeft: FaultRule<'checkpointLeft'> = {
  check: (world, { vm }) =>
    versionHas(
      versionOfHost(world, world.vms[vm].lastHost),
      'backupByCheckpoint',
      'fault.vm',
      'a backup by checkpoint',
    ) ??
    guestRuns(world, vm) ??
    onFaultVm(checkCreate(world, vm, LEFT_BEHIND.name)),
  inject: (ctx, { vm }, cause) => takeCheckpoint(ctx, vm, LEFT_BEHIND, cause),
  heal: () => {},
};

export const liveMigrationRefused: FaultRule<'liveMigrationRefused'> = {
  check: (world, { host }) =>
    world.hosts[host].refusesLive === undefined
      ? versionHas(versionOfHost(world, host), 'liveMigration', 'fault.host', 'live migration')
      : refuse('fault-already-active', 'fault.host', { subject: world.hosts[host].name }),
  inject: (ctx, { host, cause }) => {
    ctx.edit('hosts', host).refusesLive = cause;
  },
  heal: (ctx, { host }) => {
    ctx.edit('hosts', host).refusesLive = undefined;
  },
};

const canBeEncrypted = (world: ReadWorld, id: VmId): Check => {
  const vm = world.vms[id];
  if (keepsDataElsewhere(vm)) return refuse('data-is-elsewhere', 'fault.vm', { vm: vm.name });
  return vm.phase.kind === 'running' && vm.phase.guest.kind === 'ready'
    ? null
    : refuse('application-not-here', 'fault.vm', { vm: vm.name });
};

export const dataEncrypted: FaultRule<'dataEncrypted'> = {
  check: (world, { vm }) => guestRuns(world, vm) ?? canBeEncrypted(world, vm),
  inject: (ctx, { vm }, cause) => {
    putOnDisk(ctx, vm, UNREADABLE);
    Object.assign(editNote(ctx, vm), { text: UNREADABLE, before: null });
    failEncrypted(ctx, vm, cause);
  },
  heal: () => {},
};
