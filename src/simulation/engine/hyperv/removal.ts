/** Takes a virtual machine out of its cluster, and out of the datacenter. */
import type { CauseId, LunId, ResourceId, VmId } from '../../domain/ids.ts';
import { writeDatabase } from '../cluster/quorum/database.ts';
import { awaitWindow } from '../cluster/groups/failback-window.ts';
import { noteLeaving } from '../cluster/groups/group.ts';
import { detachLun } from '../cluster/storage/presentation.ts';
import { resourcesOf, vmsOf } from '../cluster/resources/resource.ts';
import { endFaults } from '../hardware/ended-faults.ts';
import type { Ctx } from '../kernel/context.ts';
import { erase } from '../kernel/erase.ts';
import { listOutage, endedNow } from '../kernel/outages.ts';
import { shift } from '../kernel/series.ts';
import { allOf } from '../kernel/small-tables.ts';
import type { World } from '../kernel/world.ts';
import { PRIORITY } from '../kernel/priority.ts';
import { stateFileMB } from './memory.ts';
import { lunsNeededBy, lunsOwnedBy, storedOnMB, usersOf } from './own-luns.ts';
import { stateClass } from './virtual-machine.ts';
import { dropWork } from './vm-files.ts';
import { keepInCluster, noteCopy } from './replica-luns.ts';

/**
 * Removes the resources of a virtual machine and of the disks that no other clustered machine needs. The group is
 * removed with its last machine.
 */
export const leaveCluster = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { world } = ctx;
  const vm = ctx.edit('vms', id);
  if (vm.group === null) return;
  endFaults(ctx, id, ['resourceHang'], cause);
  const group = ctx.edit('groups', vm.group);
  const owned = lunsNeededBy(world, id).filter((lun) =>
    usersOf(world, lun).every((user) => user === id || world.vms[user].group === null),
  );
  const goes = (it: ResourceId) =>
    world.resources[it].vm === id || owned.some((lun) => lun === world.resources[it].lun);
  const gone = group.resources.filter(goes);
  group.resources = group.resources.filter((it) => !goes(it));
  for (const resource of gone) erase(ctx, 'resources', resource, { cause });
  vm.group = vm.resource = vm.silentSince = null;
  writeDatabase(ctx, group.cluster, cause);
  const [next] = vmsOf(world, group.id);
  if (next === undefined) {
    const cluster = ctx.edit('clusters', group.cluster);
    cluster.groups = cluster.groups.toSpliced(cluster.groups.indexOf(group.id), 1);
    noteLeaving(ctx, group.owner);
    return erase(ctx, 'groups', group.id, { cause });
  }
  if (group.name === vm.name) group.name = world.vms[next].name;
  // The removed machine's possible owners no longer restrict the group's failback.
  awaitWindow(ctx, group, cause);
  if (resourcesOf(world, group).every(({ state }) => state !== 'Failed')) group.retryAt = group.timer = null;
};

/** Resets a LUN without virtual machines to an unused one. */
const freeLun = (ctx: Ctx, id: LunId): void => {
  detachLun(ctx, id);
  const lun = ctx.edit('luns', id);
  lun.growth = null;
  lun.passThrough = false;
};

/** Removes a LUN that no virtual machine or resource uses from its array. */
export const removeLun = (ctx: Ctx, id: LunId, cause: CauseId): void => {
  freeLun(ctx, id);
  const array = ctx.edit('arrays', ctx.world.luns[id].array);
  array.luns = array.luns.filter((other) => other !== id);
  erase(ctx, 'luns', id, { cause: ctx.emit('vmLunDeleted', { lun: id, array: array.id }, { cause }) });
  // Erasing the volume also dropped its queue entries, including the check of its pool.
  if (array.pool) ctx.after(0, 'pools.follow', { array: array.id }, { class: PRIORITY.quorum, cause });
};

export const deleteFiles = (ctx: Ctx, id: VmId, cause: CauseId, luns = ctx.world.vms[id].luns): void => {
  dropWork(ctx, id);
  const vm = ctx.world.vms[id];
  for (const it of luns) {
    const lun = ctx.edit('luns', it);
    const freedMB = storedOnMB(vm, it) + (it === vm.luns[0] ? stateFileMB(vm) : 0);
    lun.usedMB = Math.max(0, lun.usedMB - freedMB);
    lun.vms = lun.vms.filter((other) => other !== id);
    lun.memoryWaits = lun.memoryWaits.filter((other) => other !== id);
    ctx.after(0, 'hyperv.watchSpace', { lun: it }, { class: PRIORITY.vm, cause });
    ctx.request('filesFollow', { lun: it }, cause);
  }
};

/**
 * Removes a virtual machine that is off or saved, with its files. Its job must have ended, and `cause` is the event
 * that reports the removal. Of the LUNs that only it needed, `luns` are removed too, and the others are left unused.
 */
export const removeVm = (ctx: Ctx, id: VmId, cause: CauseId, luns: readonly LunId[] = []): void => {
  const world = ctx.world as World;
  const { outage, phase, group, app, guest, load, vcpus, ramMB, integrationServices, disks } = world.vms[id];
  const arrays = disks.flatMap(({ lun }) => (lun === null ? [] : world.luns[lun].array));
  const size = { vcpus, ramMB, load: load && { ...load }, integrationServices, arrays };
  const cluster = group === null ? undefined : world.groups[group].cluster;
  const owned = lunsOwnedBy(world, [id]);
  if (outage) listOutage(world, id, { ...endedNow(world, outage, cause), deleted: true }, world.now);
  leaveCluster(ctx, id, cause);
  deleteFiles(ctx, id, cause);
  // The files of a copy whose replication was removed keep their space.
  for (const lun of world.vms[id].replica?.machine.luns ?? []) noteCopy(ctx.edit('luns', lun), id, false);
  shift(world, `vms|${stateClass(phase)}`, -1);
  for (const server of allOf(world.servers))
    if (server.vm === id) erase(ctx, 'servers', server.id, { cause });
  erase(ctx, 'vms', id, { cause, cluster });
  const served = { from: world.outages.firstAvailable?.[id] ?? 0, to: world.now, app, guest, size };
  if (outage) world.removed[id].served = { ...served, ...(load?.curve && { curve: load.curve }) };
  delete world.outages.firstAvailable?.[id];
  for (const lun of owned)
    if (world.luns[lun].replicas) keepInCluster(ctx, lun, cause);
    else if (luns.includes(lun)) removeLun(ctx, lun, cause);
    else {
      freeLun(ctx, lun);
      ctx.emit('vmLunFreed', { lun }, { cause });
    }
};
