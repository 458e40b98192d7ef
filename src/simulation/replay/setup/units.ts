/** Finds the virtual machines that must start on one host because they share a disk, and the hosts that they can have. */
import type { LunId } from '../../domain/ids.ts';
import type { Host } from '../../domain/records/hardware.ts';
import type { Scenario, ScenarioVm } from '../../domain/scenario.ts';
import { isApart } from '../../domain/sites/reach.ts';
import { rootDiskOf } from '../../domain/storage/drive-letters.ts';
import { groupLeaders } from '../../domain/storage/lun-sharing.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { Primary } from './read/primaries.ts';
import { hostsOfCluster } from './read/source.ts';
import { homeArrayOf } from './read/storage.ts';

/** `row` lacks host and state if the machine is new. */
type Member = { row: ScenarioVm; primary: Primary };

export type Unit = { members: Member[]; hosts: Host[]; isOfNewGuestCluster: boolean };

const candidatesOf = (world: World, { host, cluster }: Primary): Host[] => {
  const { esx } = world.hosts[host];
  if (cluster !== null) return hostsOfCluster(world, cluster).map((id) => world.hosts[id]);
  if (!esx?.cluster) return [world.hosts[host]];
  return Object.values(world.hosts).filter((it) => it.esx?.cluster === esx.cluster);
};

/** Applies the conditions in order, and skips one that no host meets. */
const narrowed = (hosts: Host[], conditions: readonly ((host: Host) => boolean)[]): Host[] =>
  conditions.reduce((left, holds) => (left.some(holds) ? left.filter(holds) : left), hosts);

export const unitsIn = (file: Scenario, world: World, primaries: readonly Primary[]): Unit[] => {
  const luns = new Map(file.arrays.flatMap((array) => array.luns).map((lun) => [lun.name, lun]));
  const isOff = new Set(file.hosts.flatMap(({ name, power }) => (power === 'off' ? name : [])));
  const isNew = new Set(file.guestClusters?.flatMap(({ active, members }) => (active ? [] : members)));
  const leaders = groupLeaders(file.vms, (lun) =>
    (luns.get(lun)!.kind ?? 'plain') === 'plain' ? rootDiskOf(lun, (it) => luns.get(it)?.mountedUnder) : null,
  );
  const reaches = (id: LunId) => (host: Host) =>
    !isApart(host, world.arrays[homeArrayOf(world, world.luns[id])]);
  const isAmong = (owners?: readonly string[]) => (host: Host) =>
    !owners?.length || owners.includes(host.name);
  const conditionsOf = ({ row, primary: { vm } }: Member) => [
    ...vm.luns.map(reaches),
    isAmong(row.possibleOwners),
    isAmong(row.configurationResource?.possibleOwners),
    ...row.luns.map((lun) =>
      isAmong(luns.get(lun)!.kind === 'csv' ? [] : luns.get(lun)!.diskResource?.possibleOwners),
    ),
    (host: Host) => host.logicalCpus >= vm.vcpus,
  ];
  const all = file.vms.map((row, i) => ({ row, primary: primaries[i] }));
  return Array.from(Map.groupBy(all, ({ row }) => leaders.get(row.name)).values(), (members) => ({
    members,
    hosts: narrowed(candidatesOf(world, members[0].primary), [
      ...members.flatMap(conditionsOf),
      ({ name }) => !isOff.has(name),
    ]),
    isOfNewGuestCluster: members.some(({ row }) => isNew.has(row.name)),
  }));
};
