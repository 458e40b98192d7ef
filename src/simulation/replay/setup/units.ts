/** Finds the virtual machines that must start on one host because they share a disk, and the hosts that they can have. */
import type { ClusterId } from '../../domain/ids.ts';
import type { Host, Lun } from '../../domain/records/hardware.ts';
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

export type Unit = {
  members: Member[];
  hosts: Host[];
  isOfNewGuestCluster: boolean;
  /** False if none of these hosts is in the site of its LUNs, or has enough processors. */
  canRun: boolean;
  /** The members that none of these hosts may own, because the possible owners of their resources exclude each other. */
  unowned: Member[];
};

const reaches = (world: World, host: Host, lun: Lun): boolean =>
  !isApart(host, world.arrays[homeArrayOf(world, lun)]);

/** A machine without a role leaves its host only to follow its files, after an eviction or the failover of a site. */
const candidatesOf = (world: World, { vm, host, cluster }: Primary): Host[] => {
  const own = world.hosts[host];
  const nodesOf = (id: ClusterId) => hostsOfCluster(world, id).map((it) => world.hosts[it]);
  if (cluster !== null) return nodesOf(cluster);
  const { esx } = own;
  if (esx?.cluster) return Object.values(world.hosts).filter((it) => it.esx?.cluster === esx.cluster);
  const luns = vm.luns.map((id) => world.luns[id]);
  const ofVolume = luns.find(
    (it) => it.kind !== 'plain' && it.cluster !== null && it.cluster !== own.cluster,
  );
  if (ofVolume) return nodesOf(ofVolume.cluster!);
  const hasFiles = (it: Host) => !it.esx === !esx && luns.every((lun) => reaches(world, it, lun));
  if (hasFiles(own)) return [own];
  const nodes = own.cluster === null ? [] : nodesOf(own.cluster);
  return nodes.some(hasFiles) ? nodes : Object.values(world.hosts).filter((it) => !it.esx === !esx);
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

  const isAmong = (owners?: readonly string[]) => (host: Host) =>
    !owners?.length || owners.includes(host.name);
  const ownerConditionsOf = ({ row }: Member) => [
    isAmong(row.possibleOwners),
    isAmong(row.configurationResource?.possibleOwners),
    ...row.luns.map((lun) => isAmong(luns.get(lun)!.diskResource?.possibleOwners)),
  ];
  const conditionsOf = (member: Member) => [
    ...member.primary.vm.luns.map((id) => (host: Host) => reaches(world, host, world.luns[id])),
    ...ownerConditionsOf(member),
    (host: Host) => host.logicalCpus >= member.primary.vm.vcpus,
  ];
  const all = file.vms.map((row, i) => ({ row, primary: primaries[i] }));
  return Array.from(Map.groupBy(all, ({ row }) => leaders.get(row.name)).values(), (members) => {
    const hosts = narrowed(candidatesOf(world, members[0].primary), [
      ...members.flatMap(conditionsOf),
      ({ name }) => !isOff.has(name),
    ]);
    return {
      members,
      hosts,
      isOfNewGuestCluster: members.some(({ row }) => isNew.has(row.name)),
      unowned: members.filter((it) => !ownerConditionsOf(it).every((holds) => holds(hosts[0]))),
      canRun: members.every(
        ({ primary }) =>
          primary.vm.vcpus <= hosts[0].logicalCpus &&
          primary.vm.luns.every((id) => reaches(world, hosts[0], world.luns[id])),
      ),
    };
  });
};
