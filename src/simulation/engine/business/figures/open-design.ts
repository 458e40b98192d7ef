/** Describes the current datacenter as a design, for comparison with other designs. */
import { isPhysical } from '../../../domain/backup/equipment.ts';
import { guaranteedMB } from '../../../domain/hosts/memory.ts';
import type { ArrayId, HostId, LunId, VmId } from '../../../domain/ids.ts';
import { PROFILES } from '../../../domain/load/profiles.ts';
import { isNeverStarted } from '../../../domain/machines/vm-status.ts';
import type {
  Design,
  HostPool,
  DesignPort,
  DesignWorkload,
} from '../../../domain/business-figures/designs.ts';
import type { ReadPool } from '../../../domain/pools/pool.ts';
import { hasQuickMoveType } from '../../../domain/roles/settings.ts';
import { pathsOf } from '../../../domain/storage/fabrics.ts';
import { isLocalDisks } from '../../../domain/storage/local-disks.ts';
import { can } from '../../../domain/versions/versions.ts';
import { hasHa } from '../../../domain/vmware/esx.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { unitsInModel } from '../../../domain/storage/array-capacity.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { installedGB } from '../../../domain/hosts/proposed-memory.ts';

type Machine = ReadWorld['vms'][VmId];

const LARGE_ARRAY = /EqualLogic|PS\d{4}|CLARiiON|\bCX\d/i;

/** Arrays of hard disks stay far below this. */
const FLASH_IOPS = 50_000;
/** A Windows Server license does not cover these guests. */
const DESKTOPS = new Set<Machine['guest']>(['windows-xp', 'windows-vista', 'windows-10', 'windows-11']);

/** A company with fewer customers than it plans for still buys hosts for the plan. */
const workloadOf = ({ customers, groups }: ReadWorld, vm: Machine): DesignWorkload => {
  const { id, guest, app, load, vcpus, diskMB } = vm;
  const { curve, cpuPercent } = { ...PROFILES[app], ...load };
  const growth = customers?.curves.includes(curve) ? Math.max(1, customers.count / customers.plannedFor) : 1;
  const processors =
    load?.processors !== undefined
      ? growth * load.processors
      : vcpus * Math.min(1, (growth * cpuPercent) / 100);
  const movesQuickly =
    vm.liveMigration === false || (vm.group !== null && hasQuickMoveType(groups[vm.group]));
  return {
    id,
    isWindows: guest.startsWith('windows') && !DESKTOPS.has(guest),
    ramMB: guaranteedMB(vm),
    vcpus,
    processors,
    diskMB,
    movesQuickly,
    ...(isNeverStarted(vm) && !load && { isDormant: true }),
  };
};

/** Prices use terabytes as vendors count them. A cache drive is priced like any other. */
const drivesOf = ({ servers, cacheDrives, driveGB }: ReadPool) => {
  const disks = sumOf(servers, ({ drives }) => drives + cacheDrives);
  return { disks, drivesMB: (disks * driveGB * 1_048_576) / 1_000 };
};

/**
 * A network has one switch in each site, as does a storage path that has no network in the file. The first management
 * and guest networks are those of the office.
 */
const portsOf = (
  { networks, clusters }: ReadWorld,
  host: ReadWorld['hosts'][HostId],
  isLocal: boolean,
): DesignPort[] => {
  const { nics, site, fabric, cluster } = host;
  // The two servers of a pool are cabled directly.
  const isPair = fabric === 'pool' && cluster !== null && clusters[cluster].nodes.length === 2;
  const isOffice = (id: string, purpose: string) =>
    Object.values(networks).find((it) => it.purpose === purpose)?.id === id;
  const others = nics.flatMap(({ purpose, network }): DesignPort | [] => {
    if (purpose === 'storage') return [];
    const name = network && `${site} ${network}`;
    if (purpose === 'heartbeat')
      return { use: fabric === 'pool' ? 'storage' : 'cluster', switch: isPair ? null : name };
    return { use: 'office', switch: network && isOffice(network, purpose) ? null : name };
  });
  const listed = nics.filter(({ purpose }) => purpose === 'storage');
  const paths = Array.from(
    { length: fabric === 'pool' || isLocal ? 0 : listed.length || pathsOf(host).of },
    (_, i): DesignPort => ({
      use: 'storage',
      switch:
        fabric === 'sas-3g' ? null : `${site} ${listed.at(i)?.network ?? `${fabric.startsWith('fc-')} ${i}`}`,
    }),
  );
  return [...others, ...paths];
};

/** The arrays on which the guest clusters of these machines share a disk. */
export const sharedArrays = (world: ReadWorld, vms: readonly { id: VmId }[]): Set<ArrayId> =>
  new Set(
    vms.flatMap(({ id }) => {
      const { guestCluster } = world.vms[id];
      const lun = guestCluster && world.guestClusters[guestCluster].lun;
      return lun ? world.luns[lun].array : [];
    }),
  );

/** Maps each unclustered host that keeps machines or replicas on local disks to the arrays that represent those disks. */
export const localDisksIn = ({ vms, luns, arrays, hosts }: ReadWorld): Map<HostId, ArrayId[]> => {
  const found = new Map<HostId, ArrayId[]>();
  const note = (host: HostId, own: readonly LunId[]) => {
    for (const { array } of own.map((id) => luns[id]))
      if (isLocalDisks(arrays[array]) && hosts[host].cluster === null)
        found.set(host, [...new Set(found.get(host)).add(array)]);
  };
  for (const vm of Object.values(arrays).some(isLocalDisks) ? Object.values(vms) : []) {
    note(vm.lastHost, vm.luns);
    if (vm.replica) note(vm.replica.host, vm.replica.machine.luns);
  }
  return found;
};

/** `only` limits the design to some hosts, with their virtual machines and the arrays that those use. */
export const openDesign = (world: ReadWorld, only?: ReadonlySet<HostId>): Design => {
  const local = localDisksIn(world);
  const hosts = Object.values(world.hosts).filter(({ id }) => only?.has(id) ?? true);
  const vms = Object.values(world.vms).filter(({ lastHost }) => only?.has(lastHost) ?? true);
  const poolOf = (host: HostId) => world.hosts[host].cluster ?? world.hosts[host].esx?.cluster ?? host;
  const vmsOf = Map.groupBy(vms, ({ lastHost }) => poolOf(lastHost));
  const replicasOf = Map.groupBy(
    vms,
    ({ replica }): string | undefined => replica && (replica.cluster ?? replica.host),
  );
  const pools = Array.from(
    Map.groupBy(hosts, ({ id }) => poolOf(id)),
    ([id, own]): HostPool => {
      const machines = vmsOf.get(id) ?? [];
      const workloads = machines.map((vm) => workloadOf(world, vm));
      return {
        name: own[0].cluster === null ? undefined : world.clusters[own[0].cluster].name,
        hosts: own.map(({ id: host, name, logicalCpus, cpu, ramMB, fabric, esx }) => ({
          id: host,
          name,
          logicalCpus,
          threadsPerCore: cpu.threadsPerCore,
          sockets: cpu.sockets,
          ...(local.has(host) && { localMB: sumOf(local.get(host)!, (it) => world.arrays[it].capacityMB) }),
          isEsx: esx !== null,
          ramGB: installedGB(ramMB),
          isOnFibre: fabric.startsWith('fc-'),
          ports: portsOf(world, world.hosts[host], local.has(host)),
        })),
        workloads,
        restarted: workloads.filter(
          (_, i) => own.length > 1 && (machines[i].group !== null || hasHa(machines[i], own[0])),
        ),
        ...(replicasOf.has(id) && { replicas: replicasOf.get(id)!.map((vm) => workloadOf(world, vm)) }),
        isCluster: id !== own[0].id,
        ...(own[0].fabric === 'pool' && { needsDatacenter: true }),
        movesLive: own[0].cluster === null || can(world.clusters[own[0].cluster].os, 'liveMigration'),
      };
    },
  );
  const used = new Set(vms.flatMap(({ luns }) => luns.map((lun) => world.luns[lun].array)));
  const [shared, inHosts] = [sharedArrays(world, vms), new Set([...local.values()].flat())];
  return {
    workloads: pools.flatMap(({ workloads }) => workloads),
    pools,
    arrays: Object.values(world.arrays)
      .filter((it) => !isLocalDisks(it) || (used.has(it.id) && !inHosts.has(it.id)))
      .filter(({ id }) => !only || used.has(id) || shared.has(id))
      .map(({ id, name, model, capacityMB, disks, iops, pool, controllers }) => ({
        id,
        name,
        model,
        isLarge: LARGE_ARRAY.test(model),
        ...(unitsInModel(model) > 1 && { units: unitsInModel(model) }),
        capacityMB,
        disks,
        controllers,
        isFlash: pool ? pool.media === 'flash' : iops >= FLASH_IOPS,
        ...(pool && drivesOf(pool)),
        holds: used.has(id) ? 'machines' : shared.has(id) ? 'guestClusters' : 'copies',
      })),
    sites: new Set(hosts.map(({ site }) => site)).size,
    outside: Object.values(world.servers).filter(isPhysical).length,
  };
};
