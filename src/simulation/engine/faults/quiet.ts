/** F-70 to F-74: faults in which no component goes down. */
import type { ArrayId, CauseId, HostId, VmId } from '../../domain/ids.ts';
import { FULL_SPEED } from '../../domain/load/speed.ts';
import { keepsDataElsewhere, UNREADABLE } from '../../domain/machines/encryption.ts';
import { rerateArray, rerateHost } from '../hardware/links.ts';
import { versionOn } from '../hardware/version.ts';
import { takeCheckpoint, type NewCheckpoint } from '../hyperv/checkpoint-actions.ts';
import { failEncrypted, freezeGuest, thawGuest } from '../hyperv/guest.ts';
import { editNote, putOnDisk } from '../hyperv/note.ts';
import { noteUntilNow, speedKey } from '../kernel/activity-log.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import type { World } from '../kernel/world.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';
import { checkGuestRuns } from './vm-checks.ts';
import type { Refusal } from '../../domain/refusals.ts';
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { can, versionWith, type Capability } from '../../domain/versions/versions.ts';
import { MAX_CHECKPOINTS } from '../../domain/versions/limits.ts';
import { passThroughLuns } from '../../domain/machines/virtual-disks.ts';
import { checkpointNamed } from '../hyperv/vm-files.ts';
import { dayOf, timeText } from '../../domain/text/clock-text.ts';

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
  // A boot's time limit is set when it begins, so each boot is restarted with its remaining work.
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

const checkHostHas = (
  world: ReadWorld,
  id: HostId,
  capability: Capability,
  field: string,
  what: string,
): Refusal | null => {
  const os = versionOn(world, id);
  const facts = {
    cluster: world.hosts[id].name,
    os: OS_NAMES[os],
    what,
    version: OS_NAMES[versionWith(capability)],
  };
  return can(os, capability) ? null : refuseFault('needs-later-version', field, facts);
};

/** The checkpoint that a backup leaves now. If there already is one, the new one has its time in the name. */
const leftBehind = ({ vms, datacenter, now }: ReadWorld, id: VmId): NewCheckpoint => ({
  name: checkpointNamed(vms[id], 'Backup')
    ? `Backup - (day ${dayOf(datacenter.startsAt, now) + 1} - ${timeText(datacenter.startsAt, now)})`
    : 'Backup',
  description: 'Taken by a backup that did not remove it',
  isRecovery: true,
});

const checkCanHaveCheckpoint = (world: ReadWorld, id: VmId): Refusal | null => {
  const machine = world.vms[id];
  const { name: vm, checkpoints, fileWork, migration, move, backupWork, job } = machine;
  const through = passThroughLuns(machine).at(0);
  if (through) return refuseFault('checkpoint-pass-through', 'vm', { vm, lun: world.luns[through].name });
  if (checkpoints.length >= MAX_CHECKPOINTS)
    return refuseFault('too-many-checkpoints', 'vm', { vm, most: MAX_CHECKPOINTS });
  const isTooSoon = checkpointNamed(machine, leftBehind(world, id).name);
  return !isTooSoon && (fileWork ?? migration ?? move ?? backupWork ?? job) === null
    ? null
    : refuseFault('operation-pending', 'vm', { group: vm, state: 'busy' });
};

export const checkpointLeft: FaultRule<'checkpointLeft'> = {
  check: (world, { vm }) =>
    checkHostHas(world, world.vms[vm].lastHost, 'backupByCheckpoint', 'vm', 'A backup by checkpoint') ??
    checkGuestRuns(world, vm) ??
    checkCanHaveCheckpoint(world, vm),
  inject: (ctx, { vm }, cause) => takeCheckpoint(ctx, vm, leftBehind(ctx.world, vm), cause),
  heal: () => {},
};

export const liveMigrationRefused: FaultRule<'liveMigrationRefused'> = {
  check: (world, { host }) =>
    world.hosts[host].refusesLive === undefined
      ? checkHostHas(world, host, 'liveMigration', 'host', 'Live migration')
      : refuseFault('fault-already-active', 'host', { subject: world.hosts[host].name }),
  inject: (ctx, { host, cause }) => {
    ctx.edit('hosts', host).refusesLive = cause;
  },
  heal: (ctx, { host }) => {
    ctx.edit('hosts', host).refusesLive = undefined;
  },
};

const checkCanBeEncrypted = (world: ReadWorld, id: VmId): Refusal | null => {
  const vm = world.vms[id];
  if (keepsDataElsewhere(vm)) return refuseFault('data-is-elsewhere', 'vm', { vm: vm.name });
  return vm.phase.kind === 'running' && vm.phase.guest.kind === 'ready'
    ? null
    : refuseFault('application-not-here', 'vm', { vm: vm.name });
};

export const dataEncrypted: FaultRule<'dataEncrypted'> = {
  check: (world, { vm }) => checkGuestRuns(world, vm) ?? checkCanBeEncrypted(world, vm),
  inject: (ctx, { vm }, cause) => {
    putOnDisk(ctx, vm, UNREADABLE);
    Object.assign(editNote(ctx, vm), { text: UNREADABLE, before: null });
    failEncrypted(ctx, vm, cause);
  },
  heal: () => {},
};
