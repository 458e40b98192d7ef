/** Builds virtual machines, and the groups of the highly available ones. */
import { definedSettingsOf, GROUP_RESILIENCY } from '../../domain/clusters/resiliency.ts';
import { isApart } from '../../domain/sites/reach.ts';
import { can } from '../../domain/versions/versions.ts';
import { needsMemoryFile, stateFileMB } from '../hyperv/memory.ts';
import { volumeName } from '../../domain/storage/lun-sharing.ts';
import type { ClusterId, HostId, LunId, NodeId, ResourceId, VmId } from '../../domain/ids.ts';
import { policiesSet } from '../../domain/clusters/policies.ts';
import type { Group, Resource } from '../../domain/records/groups.ts';
import type { GuestPhase, VmPhase } from '../../domain/records/virtual-machines.ts';
import type { ScenarioVm } from '../../domain/scenario.ts';
import { roleSettingsIn } from '../../domain/roles/settings.ts';
import type { World } from '../kernel/world.ts';
import { addGroup, addResource } from './groups.ts';
import { attach } from './hardware.ts';
import { buildMachine } from './machine.ts';
import { requireByName, newNumber, type IdsByName } from './names.ts';
import { HOUR } from '../../domain/units.ts';
import { clusterDiskName } from '../../domain/clusters/resource-names.ts';

const startPhase = (scenario: ScenarioVm, host: HostId, lun: LunId, world: World): VmPhase => {
  const guest: GuestPhase = { kind: 'ready', since: 0 };
  if (scenario.state === 'running') return { kind: 'running', on: host, since: 0, guest };
  if (scenario.state === 'saved')
    return { kind: 'saved', since: 0, lun, cpu: { ...world.hosts[host].cpu }, guest };
  return { kind: 'off', since: 0, because: 0 };
};

/**
 * `leader` names the virtual machine whose group this one joins because they share a LUN, or this one itself if it has
 * its own group.
 */
export const addVm = (world: World, scenario: ScenarioVm, names: IdsByName, leader: string): void => {
  const id: VmId = `vm:${newNumber(world, 'vm')}`;
  const host = world.hosts[requireByName(names.host, scenario.on)];
  names.vm.set(scenario.name, id);
  const node = (scenario.highlyAvailable ?? true) ? host.node : null;
  const lunOf = (name: string) => requireByName(names.lun, name);
  const phase = startPhase(scenario, host.id, lunOf(scenario.luns[0]), world);
  world.vms[id] = buildMachine(world, scenario, { id, on: host.id, phase, lunOf });
  const { luns, disks } = world.vms[id];
  if (scenario.backupAgeHours !== undefined)
    world.vms[id].lastBackup = { at: 0 - scenario.backupAgeHours * HOUR };
  world.vms[id].keepBackups = scenario.keepBackups;
  if (phase.kind === 'running') host.vms.push(id);
  if (!needsMemoryFile(world, world.vms[id], host)) world.vms[id].memoryFileMB = 0;
  world.luns[luns[0]].usedMB += stateFileMB(world.vms[id]);
  for (const { lun, type, usedMB, growMBh } of disks) {
    world.luns[lun].usedMB += usedMB;
    if (type === 'pass-through') world.luns[lun].passThrough = true;
    if (growMBh > 0) world.luns[lun].growth = { rateMBh: 0, at: 0, nextAt: 0 };
  }
  luns.forEach((lun) => {
    world.luns[lun].vms.push(id);
    const cluster = node === null && world.luns[lun].kind === 'plain' ? null : host.cluster;
    world.luns[lun].cluster = cluster;
    if (world.luns[lun].kind === 'vmfs') return;
    if (world.luns[lun].kind !== 'plain') return share(world, lun);
    for (let at: LunId | null = lun; at !== null; at = world.luns[at].mountedUnder)
      belongTo(world, at, host.id, cluster);
  });
  if (node === null) return;
  const group = groupFor(world, scenario, node, names, leader);
  cluster(world, scenario, id, group, names);
};

/** Returns the group of the virtual machine with which this one shares a LUN, or else a new group. */
const groupFor = (
  world: World,
  scenario: ScenarioVm,
  owner: NodeId,
  names: IdsByName,
  leader: string,
): Group => {
  const shared = leader === scenario.name ? null : world.vms[requireByName(names.vm, leader)].group;
  if (shared !== null) return world.groups[shared];
  return addGroup(world, world.nodes[owner].cluster, 'vm', scenario.name, owner, {
    preferredOwners: scenario.preferredOwners.map((name) => requireByName(names.node, name)),
    antiAffinity: [...scenario.antiAffinity],
    role: roleSettingsIn(scenario),
    autoStart: scenario.autoStart,
    persistent: scenario.persistent,
    failoverThreshold: scenario.failoverThreshold,
    failoverPeriodMs: scenario.failoverPeriodMs,
    resiliency: definedSettingsOf(GROUP_RESILIENCY, scenario),
    autoFailback: scenario.autoFailback ?? false,
    failbackWindow: scenario.failbackWindow ?? null,
  });
};

/**
 * Finds or adds the disk resource of a LUN in a group; several virtual machines may need it. A LUN mounted in a folder
 * depends on the disk with that folder.
 */
const diskFor = (world: World, group: Group, lun: LunId, own: () => Partial<Resource>): ResourceId => {
  const known = group.resources.find((id) => world.resources[id].lun === lun);
  if (known !== undefined) return known;
  const { mountedUnder, mountedOn } = world.luns[lun];
  const dependsOn: ResourceId[] = [];
  if (mountedUnder !== null) dependsOn.push(diskFor(world, group, mountedUnder, own));
  return addResource(world, group, 'Physical Disk', clusterDiskName(world.luns[lun]), mountedOn !== null, {
    lun,
    ...own(),
    dependsOn,
  });
};

/** Assigns a LUN to a cluster, if any, and attaches it to the host unless it is already reserved. */
const belongTo = (world: World, lun: LunId, host: HostId, cluster: ClusterId | null): void => {
  world.luns[lun].cluster = cluster;
  if (world.luns[lun].reservedBy === null && !isApart(world.hosts[host], world.arrays[world.luns[lun].array]))
    attach(world, lun, host);
};

/** Mounts a shared volume on the active nodes at its site, unless it is already shared. */
export const share = (world: World, id: LunId): void => {
  const lun = world.luns[id];
  const { volumes, nodes } = world.clusters[lun.cluster!];
  if (volumes.includes(id)) return;
  volumes.push(id);
  lun.access = nodes
    .map((node) => world.nodes[node])
    .filter(
      ({ phase, host }) => phase.kind === 'active' && !isApart(world.hosts[host], world.arrays[lun.array]),
    )
    .map(({ host }) => ({ host, how: 'direct', since: 0, until: null, network: null, because: 0 }));
  if (lun.kind === 'csv') coordinate(world, lun);
};

/** Gives a Cluster Shared Volume its owner, the coordinator: initially the first node, or each node in turn (R-1366). */
const coordinate = (world: World, { id, name, cluster, access }: World['luns'][string]): void => {
  const { os, volumes, coreGroup } = world.clusters[cluster!];
  const turn = volumes.filter((it) => world.luns[it].kind === 'csv').length - 1;
  // If no node is in the site of the volume, it stays Offline on the owner of the Cluster Group.
  const near = (can(os, 'balancedVolumes') && access[turn % access.length]) || access.at(0);
  const host = near?.host ?? world.nodes[world.groups[coreGroup].owner!].host;
  const group = addGroup(world, cluster!, 'csv', volumeName(name), world.hosts[host].node);
  addResource(world, group, 'Physical Disk', clusterDiskName(world.luns[id]), near !== undefined, {
    lun: id,
  });
  if (near) attach(world, id, host);
};

/**
 * Adds a VM's resources: the disks that no other node mounts, then the configuration on the home disk, then the VM,
 * which depends on all of them.
 */
const cluster = (world: World, scenario: ScenarioVm, id: VmId, group: Group, names: IdsByName): void => {
  const vm = world.vms[id];
  const named = scenario.possibleOwners.map((name) => requireByName(names.node, name));
  // In node order, as an action writes them, so that the same set never counts as a change.
  const possibleOwners =
    named.length === 0 ? null : world.clusters[group.cluster].nodes.filter((node) => named.includes(node));
  const own = () => ({
    possibleOwners: possibleOwners?.slice() ?? null,
    policies: policiesSet(scenario.policies ?? {}),
  });
  const plain = vm.luns.filter((lun) => world.luns[lun].kind === 'plain');
  const disks = plain.map((lun) => diskFor(world, group, lun, own));
  const configuration = addResource(
    world,
    group,
    'Virtual Machine Configuration',
    `Configuration ${vm.name}`,
    !isApart(world.hosts[vm.lastHost], world.arrays[world.luns[vm.luns[0]].array]),
    { vm: id, dependsOn: plain[0] === vm.luns[0] ? [disks[0]] : [], ...own() },
  );
  const running = vm.phase.kind === 'running';
  vm.group = group.id;
  vm.resource = addResource(world, group, 'Virtual Machine', vm.name, running, {
    vm: id,
    dependsOn: [configuration, ...disks],
    wanted: running,
    ...own(),
  });
};
