/** A virtual machine loses its files, and gets files again (R-2103). */
import type { LossCause } from '../../domain/backup/disaster.ts';
import type { ArrayId, CauseId, LunId, VmId } from '../../domain/ids.ts';
import { isActive, vmHost } from '../../domain/machines/vm-status.ts';
import { vmsOf } from '../cluster/resources/resource.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { allOf } from '../kernel/small-tables.ts';
import { endGuest } from './inside.ts';

type Machine = ReadWorld['vms'][string];

/** The LUNs with a machine's data, including the shared disk of its guest cluster. */
export const dataLunsOf = (world: ReadWorld, { luns, guestCluster }: Machine): readonly LunId[] => {
  const shared = guestCluster && world.guestClusters[guestCluster].lun;
  return shared ? [...luns, shared] : luns;
};

export const machinesWithDataOn = (world: ReadWorld, array: ArrayId): Set<VmId> =>
  new Set([
    ...world.arrays[array].luns.flatMap((lun) => world.luns[lun].vms),
    ...allOf(world.guestClusters).flatMap(({ lun, members }) =>
      lun !== null && world.luns[lun].array === array ? members.map(({ vm }) => vm) : [],
    ),
  ]);

export const isOnDamagedStorage = (world: ReadWorld, vm: Machine): boolean =>
  dataLunsOf(world, vm).some((lun) => world.arrays[world.luns[lun].array].damage);

/** Whether another array has a copy of all that a machine has on damaged ones. */
export const hasArrayCopy = (world: ReadWorld, vm: Machine): boolean =>
  isOnDamagedStorage(world, vm) &&
  dataLunsOf(world, vm).every((lun) => {
    const { damage, replication: it } = world.arrays[world.luns[lun].array];
    if (!damage) return true;
    if (!it || it.suspended || it.skipped.includes(lun)) return false;
    return it.backlog.resyncMB === 0 && !world.arrays[it.to].dataLost;
  });

/**
 * Keeps the cluster from starting a machine that has no files, and from retrying its disks every hour for weeks. This is
 * no decision of an administrator, so the cluster database does not record it.
 */
export const keepFromStarting = (ctx: Ctx, id: VmId): void => {
  const { world } = ctx;
  const { group, resource } = world.vms[id];
  if (group === null) return;
  const isWhole = vmsOf(world, group).every((vm) => world.vms[vm].loss);
  for (const it of isWhole ? world.groups[group].resources : [resource!])
    ctx.edit('resources', it).wanted = false;
};

/** Takes the files of a machine. One that runs on a host with power stops at once; any other dies with its host. */
export const loseVmFiles = (ctx: Ctx, id: VmId, by: LossCause, because: CauseId): void => {
  const { world } = ctx;
  const vm = ctx.edit('vms', id);
  const isWanted = vm.resource !== null && world.resources[vm.resource].wanted;
  const resumes = isActive(vm.phase) || isWanted || vm.outage?.planned === false;
  if (vm.loss?.by === 'encryption') vm.loss.by = by;
  vm.loss ??= { at: world.now, because, by, resumes };
  if (vm.esx?.restart) vm.esx = { ...vm.esx, restart: null };
  // A site failover starts those machines of an array copy that are wanted.
  if (!hasArrayCopy(world, vm)) keepFromStarting(ctx, id);
  const host = vmHost(vm.phase);
  if (host !== null && world.hosts[host].power.kind === 'on') endGuest(ctx, id, because);
};

/** Older pauses lie beyond any retention that matters. */
const MAX_PAUSES = 8;

/** Ends the loss of a machine's files. The stores have no points of the time without them. */
export const endLoss = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const vm = ctx.edit('vms', id);
  const { at: from, rebuild } = vm.loss!;
  vm.loss = undefined;
  vm.backupPauses = [...(vm.backupPauses ?? []), { from, to: ctx.world.now }].slice(-MAX_PAUSES);
  if (!rebuild || rebuild.work) return;
  const queue = ctx.edit('jobs', rebuild.job).queue!;
  queue.waiting = queue.waiting.filter((other) => other !== id);
  if (queue.waiting.length === 0) ctx.after(0, 'recovery.dispatch', {}, { class: PRIORITY.action, cause });
};

/** Updates the loss of a machine that has changed to another copy of its files, in a failover or its cancellation. */
export const followCopy = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const vm = ctx.world.vms[id];
  if (isOnDamagedStorage(ctx.world, vm)) loseVmFiles(ctx, id, 'array', cause);
  else if (vm.loss && !vm.loss.rebuild?.work) endLoss(ctx, id, cause);
};
