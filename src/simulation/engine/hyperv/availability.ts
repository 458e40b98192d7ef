/**
 * Makes virtual machines highly available or standalone (R-532, R-533, R-1403). Machines that share a plain LUN change
 * together, because a LUN has one owner.
 */
import type { CauseId, GroupId, LunId, ResourceId, VmId } from '../../domain/ids.ts';
import type { RecordInput } from '../../domain/records/record-input.ts';
import type { Resource } from '../../domain/records/groups.ts';
import { writeDatabase } from '../cluster/quorum/database.ts';
import { relaxThresholds } from '../cluster/groups/first-machine.ts';
import { presentLun } from '../cluster/storage/presentation.ts';
import type { Ctx } from '../kernel/context.ts';
import { newGroup, newResource } from '../records/groups.ts';
import { companionsOf, lunsOwnedBy } from './own-luns.ts';
import { leaveCluster } from './removal.ts';
import { owningHostOf } from './vm-files.ts';

const openGroup = (ctx: Ctx, vm: VmId, because: CauseId): GroupId => {
  const { name, lastHost } = ctx.world.vms[vm];
  const { cluster, node } = ctx.world.hosts[lastHost];
  const id: GroupId = `group:${ctx.newNumber('group')}`;
  relaxThresholds(ctx, cluster!);
  ctx.add('groups', newGroup({ id, cluster: cluster!, kind: 'vm', name, owner: node, because }));
  ctx.edit('clusters', cluster!).groups.push(id);
  return id;
};

const addResource = (
  ctx: Ctx,
  input: RecordInput<Omit<Resource, 'id'>, 'group' | 'type' | 'name'>,
): ResourceId => {
  const id: ResourceId = `resource:${ctx.newNumber('resource')}`;
  ctx.add('resources', newResource({ ...input, id, since: ctx.world.now }));
  const group = ctx.edit('groups', input.group);
  group.resources = [...group.resources, id];
  return id;
};

/**
 * Returns the disk resource of a LUN in a group, adding it if needed. A disk mounted in a folder depends on the disk
 * that holds the folder.
 */
const diskFor = (ctx: Ctx, group: GroupId, lun: LunId, cause: CauseId): ResourceId => {
  const { world } = ctx;
  const find = () => world.groups[group].resources.find((id) => world.resources[id].lun === lun);
  if (find() !== undefined) return find()!;
  const { mountedUnder } = world.luns[lun];
  const dependsOn = mountedUnder === null ? [] : [diskFor(ctx, group, mountedUnder, cause)];
  presentLun(ctx, lun, { cluster: world.groups[group].cluster }, cause, group);
  ctx.edit('resources', find()!).dependsOn = dependsOn;
  return find()!;
};

/**
 * Adds the same resources that a virtual machine from a datacenter file has. The machine stays Offline until an
 * administrator starts it.
 */
const addResources = (ctx: Ctx, id: VmId, group: GroupId, because: CauseId): void => {
  const { world } = ctx;
  const vm = ctx.edit('vms', id);
  const plain = vm.luns.filter((lun) => world.luns[lun].kind === 'plain');
  const disks = plain.map((lun) => diskFor(ctx, group, lun, because));
  const home = plain[0] === vm.luns[0] ? [disks[0]] : [];
  const configuration = addResource(ctx, {
    group,
    type: 'Virtual Machine Configuration',
    name: `Configuration ${vm.name}`,
    state: home.every((disk) => world.resources[disk].state === 'Online') ? 'Online' : 'Offline',
    vm: id,
    dependsOn: home,
    because,
  });
  const dependsOn = [configuration, ...disks];
  const type = 'Virtual Machine';
  vm.resource = addResource(ctx, { group, type, name: vm.name, vm: id, dependsOn, wanted: false, because });
  vm.group = group;
  vm.lastFact = because;
};

/** Gives a virtual machine a group in the cluster of its host, which must be running. Returns the event. */
export const joinCluster = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const { world } = ctx;
  const cluster = world.hosts[world.vms[id].lastHost].cluster!;
  const all = companionsOf(world, id);
  const joining = all.filter((vm) => world.vms[vm].group === null);
  const eventIds = joining.map((vm) => ctx.emit('vmMadeHighlyAvailable', { vm, cluster }, { cause }));
  const group =
    all.map((vm) => world.vms[vm].group).find((it) => it !== null) ?? openGroup(ctx, id, eventIds[0]);
  joining.forEach((vm, i) => addResources(ctx, vm, group, eventIds[i]));
  writeDatabase(ctx, cluster, eventIds[0]);
  return eventIds[0];
};

/**
 * Removes a virtual machine from its cluster, leaving it and its plain LUNs on the node that owns its group. Returns
 * the event.
 */
export const becomeStandalone = (ctx: Ctx, id: VmId, cause: CauseId): CauseId => {
  const host = owningHostOf(ctx.world, id)!;
  const all = companionsOf(ctx.world, id);
  const [eventIds] = all.map((vm) => {
    const eventId = ctx.emit('vmMadeStandalone', { vm, host }, { cause });
    leaveCluster(ctx, vm, eventId);
    Object.assign(ctx.edit('vms', vm), { lastHost: host, lastFact: eventId });
    return eventId;
  });
  for (const lun of lunsOwnedBy(ctx.world, all)) presentLun(ctx, lun, { host }, eventIds);
  return eventIds;
};
