/**
 * Lists the settings of a world by the tables of fields alone, with names in place of ids. It shares no code with the
 * readers of `setupOf`, so it notices a setting that they miss.
 */
import { same } from '../../lib/same.ts';
import { adaptersOf, poolMac } from '../../simulation/domain/machines/mac-addresses.ts';
import { KINDS } from '../../simulation/domain/records.ts';
import type { Group, Resource } from '../../simulation/domain/records/groups.ts';
import { presentServices } from '../../simulation/engine/business/services/defined.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { WORLD_FIELDS } from '../../simulation/replay/setup/fields/world.ts';
import { canGrow } from '../../simulation/domain/machines/virtual-disks.ts';
import { vmVersionOf } from '../../simulation/domain/machines/vm-versions.ts';
import { versionOf } from '../../simulation/engine/hyperv/vm-files.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import type { Vm } from '../../simulation/domain/records/virtual-machines.ts';

type Table = { [field: string]: string | Table };

const ID = /^[a-zA-Z]+:\d+$/;

/** Lists whose order follows the history, and has no effect. */
const UNORDERED = new Set(['machines', 'skipped', 'nodesWithoutVote', 'possibleOwners', 'parts', 'servers']);

/** Groups and resources get their names from whoever created them, so they go by what they hold. */
const namesIn = (world: World): Map<string, string> => {
  const names = new Map<string, string>();
  for (const kind of KINDS)
    for (const record of Object.values<{ id: string; name?: string }>(world[kind]))
      if (record.name) names.set(record.id, record.name);
  const groupName = ({ kind, cluster, resources }: Group) => {
    const own = resources.map((id) => world.resources[id]);
    const held = own.flatMap(({ vm, lun }) => names.get((kind === 'csv' ? lun : vm) ?? '') ?? []);
    return `${kind} ${held.toSorted().at(0) ?? names.get(cluster)}`;
  };
  const resourceName = ({ type, vm, lun, group }: Resource) =>
    `${type} ${names.get(vm ?? lun ?? world.groups[group].cluster)}`;
  for (const group of Object.values(world.groups)) names.set(group.id, groupName(group));
  for (const resource of Object.values(world.resources)) names.set(resource.id, resourceName(resource));
  return names;
};

/** A machine on an evicted host can run only in the cluster that still has its shared volume. */
const versionAt = (world: World, { id, group, luns }: Vm) => {
  const volume = luns.map((lun) => world.luns[lun]).find(({ kind, cluster }) => kind !== 'plain' && cluster);
  const cluster = group ? world.groups[group].cluster : volume?.cluster;
  return cluster ? world.clusters[cluster].os : versionOf(world, id);
};

/** Gives settings with the same effect the same form. */
const inEffect = (world: World) => ({
  ...world,
  hosts: Object.values(world.hosts).map((it) => (it.cluster ? { ...it, replicaServer: undefined } : it)),
  // An evicted server stays in its pool as a missing one.
  arrays: Object.values(world.arrays).map(({ pool, ...array }) => ({
    ...array,
    pool: pool && {
      ...pool,
      servers: pool.servers
        .filter(({ host }) => world.hosts[host]?.cluster === pool.cluster)
        .toSorted((a, b) => world.hosts[a.host].name.localeCompare(world.hosts[b.host].name)),
    },
  })),
  luns: Object.values(world.luns).map((it) => (it.passThrough ? { ...it, letter: null } : it)),
  services: world.services && presentServices(world),
  vms: Object.values(world.vms).map((vm) => ({
    ...vm,
    // The addresses of the pools follow from the host of a machine, or from its place in the file.
    adapters: adaptersOf(vm).map((it) =>
      it.macType === 'dynamic' || it.mac.slice(0, -1) === poolMac(vm.id, 0).slice(0, -1)
        ? { ...it, mac: undefined }
        : it,
    ),
    configurationVersion: vm.esx ? undefined : vmVersionOf(vm, versionAt(world, vm)),
    checkHeartbeat: vm.checkHeartbeat && can(versionAt(world, vm), 'guestHeartbeat'),
    cpuCompatibility: vm.cpuCompatibility && can(versionAt(world, vm), 'processorCompatibility'),
    disks: vm.disks.map((disk) => (canGrow(disk.type) ? disk : { ...disk, growMBh: 0 })),
    ...(vm.group && { startsWithHost: false, startsIfRunning: false }),
  })),
  // Available Storage exists from its first use on, and has no settings.
  groups: Object.values(world.groups).filter(({ kind }) => kind !== 'storage'),
  resources: Object.values(world.resources).map((it) =>
    it.isSeparatedByCluster ? { ...it, policies: { ...it.policies, separateMonitor: undefined } } : it,
  ),
});

/** Returns each setting as text, by its path, such as `hosts/NODE1/ramMB`. */
export const settingsByName = (world: World): Map<string, string> => {
  const names = namesIn(world);
  const settings = new Map<string, string>();
  const named = (value: unknown, isUnordered: boolean): unknown => {
    if (typeof value === 'string') return ID.test(value) ? names.get(value) : value;
    if (typeof value !== 'object' || value === null) return value ?? undefined;
    if (Array.isArray(value)) {
      const items = value
        .map((one) => named(one, isUnordered))
        .filter((one) => !same(one, []) && one !== undefined);
      return isUnordered ? items.toSorted((a, b) => String(a).localeCompare(String(b))) : items;
    }
    const fields = Object.entries(value)
      .map(([key, one]) => [named(key, false), named(one, false)])
      .filter(([key, one]) => key !== undefined && one !== undefined && !same(one, {}));
    return Object.fromEntries(fields.toSorted(([a], [b]) => String(a).localeCompare(String(b))));
  };
  const visit = (path: string, value: unknown, role: string | Table, field: string): void => {
    if (role === 'condition' || role === 'derived' || value === null || value === undefined) return;
    if (typeof role === 'string') {
      const text = JSON.stringify(named(value, UNORDERED.has(field)));
      if (text !== undefined && text !== '{}') settings.set(path, text);
    } else if (Array.isArray(value) || KINDS.some((kind) => path === `/${kind}`))
      Object.values<{ id?: string }>(value as object[]).forEach((one, i) =>
        visit(`${path}/${names.get(one.id ?? '') ?? i}`, one, role, ''),
      );
    else for (const key in role) visit(`${path}/${key}`, Reflect.get(value, key), role[key], key);
  };
  visit('', inEffect(world), WORLD_FIELDS, '');
  return settings;
};
