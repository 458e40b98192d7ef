/** From 2016, a virtual machine pauses when it loses its shared volume, and resumes when the volume is back (R-1360). */
import type { CauseId, LunId, VmId } from '../../domain/ids.ts';
import type { GuestPhase } from '../../domain/records/virtual-machines.ts';
import { groupResiliency } from '../../domain/clusters/resiliency.ts';
import { MINUTE } from '../../domain/units.ts';
import { can } from '../../domain/versions/versions.ts';
import { accessOf, isShared } from '../hardware/shared-volume.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { freezeGuest } from './guest.ts';
import { setPhase } from './virtual-machine.ts';
import { versionOn } from '../hardware/version.ts';

type Machine = ReadWorld['vms'][string];

/** An unclustered machine has the default settings. */
const settingsOf = (world: ReadWorld, { group }: Machine) =>
  groupResiliency(group === null ? {} : world.groups[group]);

export const pausesWithoutStorage = (world: ReadWorld, vm: Machine): boolean =>
  can(versionOn(world, vm.lastHost), 'storageResiliency') &&
  settingsOf(world, vm).criticalErrorAction === 'pause';

/** Pauses a virtual machine until its volume is back. Returns false if the machine cannot wait. */
export const waitForStorage = (ctx: Ctx, id: VmId, lun: LunId, cause: CauseId): boolean => {
  const vm = ctx.world.vms[id];
  const { phase } = vm;
  if ((phase.kind !== 'running' && phase.kind !== 'paused') || !pausesWithoutStorage(ctx.world, vm))
    return false;
  const wasPaused = phase.kind === 'paused';
  if (wasPaused && phase.withoutStorage) return true;
  const minutes = settingsOf(ctx.world, vm).criticalErrorMinutes;
  const [{ on }, { now }] = [phase, ctx.world];
  const guest = wasPaused ? (phase.guest as GuestPhase) : freezeGuest(ctx, phase.guest as GuestPhase);
  const eventId = ctx.emit('vmPausedWithoutStorage', { vm: id, host: on, lun }, { data: { minutes }, cause });
  const withoutStorage = { until: now + minutes * MINUTE, wasPaused };
  const outOfSpace = wasPaused && phase.outOfSpace;
  setPhase(
    ctx,
    id,
    { kind: 'paused', on, since: now, guest, outOfSpace, withoutStorage },
    eventId,
    wasPaused,
  );
  const owner = { kind: 'vms', id } as const;
  ctx.after(
    minutes * MINUTE,
    'hyperv.storageTimesOut',
    { vm: id },
    { class: PRIORITY.vm, owner, cause: eventId },
  );
  return true;
};

/**
 * Returns whether a virtual machine outlives the cluster service of its node (R-1351). A file share stays open; a shared
 * volume closes with the service, and a disk of its group is dismounted.
 */
export const outlivesService = (ctx: Ctx, id: VmId): boolean => {
  const { world } = ctx;
  const { phase, group, luns } = world.vms[id];
  if (phase.kind !== 'running' && phase.kind !== 'paused') return false;
  if (world.groups[group!].unmonitored?.node !== world.hosts[phase.on].node) return false;
  if (!luns.every((lun) => isShared(world.luns[lun]))) return false;
  const closed = luns.find((lun) => (accessOf(world.luns[lun], phase.on)?.how ?? 'lost') === 'lost');
  return closed === undefined || waitForStorage(ctx, id, closed, ctx.cause);
};
