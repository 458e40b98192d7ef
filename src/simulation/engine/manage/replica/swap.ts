/**
 * Switches the record of a virtual machine to its other copy, in a single instant. No file moves, so the space on the
 * LUNs is unchanged. The cluster that it leaves or enters may be down.
 */
import type { CauseId, ClusterId, HostId, NodeId, VmId } from '../../../domain/ids.ts';
import { adaptersOf } from '../../../domain/machines/mac-addresses.ts';
import { growthMBh } from '../../../domain/machines/virtual-disks.ts';
import { vmHost } from '../../../domain/machines/vm-status.ts';
import { versionToStore } from '../../../domain/machines/vm-versions.ts';
import type { Group } from '../../../domain/records/groups.ts';
import type { CopiedRole, Replica } from '../../../domain/replica/replica.ts';
import { awaitWindow } from '../../cluster/groups/failback-window.ts';
import { resourcesOf, setState } from '../../cluster/resources/resource.ts';
import { heal } from '../../faults/inject-and-heal.ts';
import { versionOn } from '../../hardware/version.ts';
import { joinCluster } from '../../hyperv/availability.ts';
import { settleGrowth } from '../../hyperv/disk-growth.ts';
import { lunsNeededBy } from '../../hyperv/own-luns.ts';
import { discardState, loseMemory } from '../../hyperv/power.ts';
import { leaveCluster } from '../../hyperv/removal.ts';
import { setPhase } from '../../hyperv/virtual-machine.ts';
import { dropWork, owningHostOf } from '../../hyperv/vm-files.ts';
import { forgetLoadOf } from '../../kernel/activity-log.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { copy } from '../../kernel/copy.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { PRESERVED_SETTINGS } from '../moving/settings.ts';
import { editReplica, copiedMachineOf } from './record.ts';
import { keepInCluster, noteCopy } from '../../hyperv/replica-luns.ts';
import { followCopy, isOnDamagedStorage } from '../../hyperv/lost-files.ts';

const OWN_SETTINGS = [
  ...PRESERVED_SETTINGS,
  'preferredOwners',
  'role',
  'resiliency',
] as const satisfies readonly (keyof Group)[];

const roleOf = ({ vms, groups, resources }: World, id: VmId): CopiedRole | null => {
  const { group, resource } = vms[id];
  if (group === null) return null;
  const set = OWN_SETTINGS.flatMap((name) =>
    groups[group][name] === undefined ? [] : [[name, groups[group][name]]],
  );
  const { policies, possibleOwners } = resources[resource!];
  return copy({ group: Object.fromEntries(set) as Partial<Group>, policies, possibleOwners });
};

/**
 * Restores the copy's role settings, skipping nodes that were evicted meanwhile. The node with its files must be a
 * possible owner.
 */
const applyRole = (ctx: Ctx, id: VmId, role: CopiedRole, cause: CauseId): void => {
  const { world } = ctx;
  const group = Object.assign(ctx.edit('groups', world.vms[id].group!), role.group);
  const isNode = (node: NodeId) => world.clusters[group.cluster].nodes.includes(node);
  group.preferredOwners = group.preferredOwners.filter(isNode);
  const owners = role.possibleOwners?.filter(isNode);
  const possibleOwners = owners?.includes(group.owner ?? group.lastOwner!) ? owners : null;
  for (const resource of group.resources)
    Object.assign(ctx.edit('resources', resource), copy({ policies: role.policies, possibleOwners }));
  awaitWindow(ctx, group, cause);
};

const enterCluster = (
  ctx: Ctx,
  id: VmId,
  cluster: ClusterId,
  role: CopiedRole | null,
  cause: CauseId,
): void => {
  const { world } = ctx;
  const groups = world.clusters[cluster].groups.length;
  joinCluster(ctx, id, cause);
  const group = ctx.edit('groups', world.vms[id].group!);
  if (world.clusters[cluster].component === null) {
    group.owner = null;
    for (const resource of resourcesOf(world, group)) setState(ctx, resource.id, 'Offline', cause);
  }
  // A group shared with other virtual machines keeps its settings.
  if (role !== null && world.clusters[cluster].groups.length > groups) applyRole(ctx, id, role, cause);
};

/** Clears the runtime state of the copy that the record leaves, even if that copy keeps running. */
const releaseCopy = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { world } = ctx;
  const host = vmHost(world.vms[id].phase);
  loseMemory(ctx, id, cause);
  discardState(ctx, id, cause);
  dropWork(ctx, id);
  if (host !== null && world.hosts[host].goingDown !== null)
    ctx.after(0, 'hyperv.hostEmpties', { vm: id, host }, { class: PRIORITY.bookkeeping, cause });
  for (const lun of world.vms[id].luns) settleGrowth(ctx, lun);
  // Each copy has its own configuration file.
  for (const { id: active, fault } of allOf(world.faults))
    if (fault.kind === 'vmConfigCorrupt' && fault.vm === id) heal(ctx, active, cause);
};

const leave = (ctx: Ctx, id: VmId, cause: CauseId): void => {
  const { world } = ctx;
  const { group, luns } = world.vms[id];
  const needed = lunsNeededBy(world, id);
  leaveCluster(ctx, id, cause);
  if (group !== null && Object.hasOwn(world.groups, group))
    ctx.after(0, 'cluster.advance', { group }, { class: PRIORITY.group, cause });
  for (const it of luns) {
    const lun = ctx.edit('luns', it);
    lun.vms = lun.vms.filter((other) => other !== id);
    lun.memoryWaits = lun.memoryWaits.filter((other) => other !== id);
    noteCopy(lun, id, true);
  }
  for (const lun of needed) keepInCluster(ctx, lun, cause);
};

const takeFiles = (ctx: Ctx, id: VmId, { machine, connected }: Replica, host: HostId): void => {
  const { world } = ctx;
  const vm = ctx.edit('vms', id);
  const configurationVersion = versionToStore(machine.configurationVersion, versionOn(world, host));
  Object.assign(vm, machine, { lastHost: host, configurationVersion, heldMB: null, memoryFileMB: null });
  Object.assign(vm, { wasRunning: false, queued: undefined });
  if (adaptersOf(vm).some((it) => it.connected) !== connected)
    vm.adapters = adaptersOf(vm).map((it) => ({ ...it, connected }));
  for (const it of vm.luns) {
    const lun = ctx.edit('luns', it);
    noteCopy(lun, id, false);
    lun.vms.push(id);
    if (vm.disks.some((disk) => growthMBh(vm, disk) > 0))
      lun.growth ??= { rateMBh: 0, at: world.now, nextAt: null };
  }
};

/**
 * Returns the `replica` fields for the copy that the record leaves. A guest that gets a failover address gets its own
 * back on return.
 */
const leftBehind = (world: ReadWorld, id: VmId) => {
  const vm = world.vms[id];
  const { address, failoverAddress, isAway } = vm.replica!;
  return {
    host: owningHostOf(world, id) ?? vm.lastHost,
    cluster: vm.group && world.groups[vm.group].cluster,
    role: roleOf(world as World, id),
    connected: adaptersOf(vm).some((it) => it.connected),
    failoverAddress: address ?? (failoverAddress && (vm.subnet?.split('/')[0] ?? null)),
    address: failoverAddress,
    addressAt: null,
    isAway: !isAway,
  };
};

/**
 * Swaps the two copies. Afterward the virtual machine is off on `host`, and its `replica` describes the copy that it
 * left.
 */
export const swap = (ctx: Ctx, id: VmId, host: HostId, cause: CauseId): void => {
  const { world } = ctx;
  const incoming = { ...editReplica(ctx, id) };
  const outgoing = leftBehind(world, id);
  const { loss } = world.vms[id];
  if (loss && !isOnDamagedStorage(world, world.vms[id]))
    ctx.after(0, 'replicas.arrayEmptied', { vm: id }, { class: PRIORITY.fault, cause });
  forgetLoadOf(world, id);
  releaseCopy(ctx, id, cause);
  const machine = copiedMachineOf(world, id);
  leave(ctx, id, cause);
  takeFiles(ctx, id, incoming, host);
  editReplica(ctx, id, { ...outgoing, machine });
  setPhase(ctx, id, { kind: 'off', since: world.now, because: cause }, cause);
  if (incoming.cluster !== null) enterCluster(ctx, id, incoming.cluster, incoming.role, cause);
  followCopy(ctx, id, cause);
};
