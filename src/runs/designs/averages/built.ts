/** Builds one of the other designs as a datacenter, with the machines, services and kind of hardware of the open one. */
import {
  DRIVE_GB,
  hasLocalDisks,
  spread,
  type Design,
  type Pool,
  type Workload,
} from '../../../domain/money/designs.ts';
import { driveMB, layoutOf, REPAIR_MBS } from '../../../domain/pools/layouts.ts';
import type { Scenario, ScenarioArray, ScenarioHost, ScenarioVm } from '../../../domain/scenario.ts';
import { HOUR } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { can } from '../../../domain/versions.ts';
import { usualSettings } from '../../../engine/build/clusters.ts';
import { amountsIn, versionIn } from '../../../engine/business/money/figures.ts';
import { presentServices } from '../../../engine/business/services/defined.ts';
import { createEngine } from '../../../engine/engine.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { thingsIn, type Things } from '../../years/failures.ts';

/** No LUN of these designs fills up. */
const AMPLE_MB = 64 * 1_048_576;
const LOCAL = 'Disks of ';
const POOL = 'Pool ';

/** `lun`: the name of its LUN. `array`: the array of the open datacenter that has it, or its host for local disks. */
type Placed = { workload: Workload; host: string; lun: string; array: string; isShared: boolean };

const hostNames = (pool: Pool, number: number): string[] => pool.hosts.map((_, i) => `HOST${number}-${i}`);

const hostsOf = (open: World, design: Design): ScenarioHost[] =>
  design.pools.flatMap((pool, number) =>
    hostNames(pool, number).map((name, i): ScenarioHost => {
      const { model, install, logicalCpus, cpu, fabric, mpio, nics } = open.hosts[pool.hosts[i].id];
      // Local disks need no switch. The array that replaces a pool is reached without the networks of the cluster.
      const isLocal = hasLocalDisks(design);
      const isPair = design.key === 'pair';
      return {
        name,
        model,
        install,
        logicalCpus,
        cpu,
        os: versionIn(open),
        edition: 'Datacenter',
        ramMB: pool.hosts[i].ramGB * 1_024,
        ...(isLocal ? { fabric: 'sas-3g' } : { fabric: fabric === 'pool' ? 'fc-32g' : fabric, mpio }),
        ...(isPair && { fabric: 'pool', mpio: null }),
        nics: nics
          .filter(({ purpose }) => !(isLocal || isPair) || purpose !== 'storage')
          .map((nic) => ({ name: nic.name, purpose: nic.purpose, network: nic.network, team: nic.team })),
        power: 'on',
      };
    }),
  );

const placedIn = (open: World, design: Design): Placed[] =>
  design.pools.flatMap((pool, number) =>
    spread(pool.workloads, pool.hosts.length).flatMap((own, i) =>
      own.map((workload): Placed => {
        const host = hostNames(pool, number)[i];
        if (design.key === 'pair')
          return { workload, host, lun: `Volume ${number}`, isShared: true, array: POOL + number };
        const { array, kind } = open.luns[open.vms[workload.id].luns[0]];
        const isShared = pool.isCluster && kind !== 'plain' && can(versionIn(open), 'sharedVolumes');
        const lun = isShared ? `Volume ${number} on ${array}` : `LUN of ${workload.id}`;
        return { workload, host, lun, isShared, array: pool.isCluster ? array : LOCAL + host };
      }),
    ),
  );

const machineOf = (open: World, { workload, host, lun }: Placed): ScenarioVm => {
  const vm = open.vms[workload.id];
  const { id, guest, app, vcpus, diskMB, offlineAction, integrationServices } = vm;
  return {
    name: id,
    guest,
    app,
    vcpus,
    diskMB,
    offlineAction,
    integrationServices,
    ramMB: workload.ramMB,
    usedMB: null,
    luns: [lun],
    on: host,
    state: isServing(vm) ? 'running' : 'off',
    startsIfRunning: true,
    preferredOwners: [],
    possibleOwners: [],
    antiAffinity: [],
    autoStart: true,
    persistent: true,
    failoverThreshold: null,
    failoverPeriodMs: 6 * HOUR,
  };
};

type Lun = ScenarioArray['luns'][number] & { array: string };

const lunOf = (name: string, array: string, isShared = false): Lun => ({
  name,
  array,
  sizeMB: AMPLE_MB,
  letter: null,
  kind: isShared ? 'csv' : 'plain',
});

/** Local disks are taken to be as fast as the first array. */
const arraysOf = (open: World, luns: readonly Lun[]): ScenarioArray[] =>
  Array.from(
    Map.groupBy(new Map(luns.map((lun) => [lun.name, lun])).values(), ({ array }) => array),
    ([name, own]) => {
      const { model, disks, raid, writeMBs, readMBs, iops } =
        open.arrays[name] ?? Object.values(open.arrays)[0];
      return {
        name,
        model,
        disks,
        raid,
        writeMBs,
        readMBs,
        iops,
        luns: own,
        capacityMB: own.length * AMPLE_MB,
      };
    },
  );

/** The drives of two nodes, with one mirrored volume that leaves a drive of each in reserve. */
const poolOf = (array: ScenarioArray, design: Design): ScenarioArray => {
  const number = Number(array.name.slice(POOL.length));
  const { disks } = design.arrays[number];
  const drives = { media: 'flash', drives: disks / 2, driveGB: DRIVE_GB, cacheDrives: 0 } as const;
  const sizeMB = Math.floor((drives.drives - 1) * driveMB(drives));
  return {
    ...array,
    disks,
    capacityMB: sizeMB,
    pool: { ...drives, repairMBs: REPAIR_MBS.flash, cluster: `CLUSTER${number}`, spare: 1 },
    luns: array.luns.map((lun) => ({ ...lun, sizeMB, inPool: layoutOf('twoWayMirror', 2, drives) })),
  };
};

/** Everything is named by its id in the open datacenter, so that services and amounts find their machines. */
const scenarioOf = (open: World, design: Design): Scenario => {
  const placed = placedIn(open, design);
  const ids = new Set<string>(design.workloads.map(({ id }) => id));
  const guests = Object.values(open.guestClusters).filter(({ members }) =>
    members.every(({ vm }) => ids.has(vm)),
  );
  const clusters = design.pools.flatMap((pool, number) =>
    pool.isCluster
      ? { name: `CLUSTER${number}`, witness: `Witness ${number}`, nodes: hostNames(pool, number) }
      : [],
  );
  const isPair = design.key === 'pair';
  const luns = [
    ...placed.map(({ lun, array, isShared }) => lunOf(lun, array, isShared)),
    ...(isPair ? [] : clusters).map(({ witness }) => lunOf(witness, placed[0].array)),
    ...guests.flatMap(({ lun }) => (lun ? lunOf(lun, open.luns[lun].array) : [])),
  ];
  return {
    ...open.datacenter,
    seed: open.seed,
    timing: open.timing,
    networks: Object.values(open.networks).map((network) => ({ ...network, name: network.id })),
    hosts: hostsOf(open, design),
    arrays: arraysOf(open, luns).map((array) =>
      array.name.startsWith(POOL) ? poolOf(array, design) : array,
    ),
    clusters: clusters.map((one) => ({
      ...usualSettings(versionIn(open)),
      ...one,
      ...(isPair ? { quorumModel: 'NCM', witness: null } : { quorumModel: 'NDM' }),
      share: null,
    })),
    vms: placed.map((one) => machineOf(open, one)),
    guestClusters: guests.map(({ id, kind, quorumModel, members, lastActive, lun }) => ({
      name: id,
      kind,
      quorumModel,
      members: members.map(({ vm }) => vm),
      active: lastActive,
      lun,
      keepApart: true,
    })),
    servers: Object.values(open.servers).map(({ id, roles, vm }) => ({
      name: id,
      roles,
      vm: vm !== null && ids.has(vm) ? vm : null,
      reachableAtMs: 0,
    })),
    services: presentServices(open).map(({ machines, ...service }) => ({
      ...service,
      from: 0,
      vms: machines,
      guestClusters: machines,
      servers: machines,
    })),
    money: { ...open.money, perHour: Object.fromEntries(amountsIn(open)) },
    orders: [],
    randomFaults: [],
    expect: [],
    untilMs: 0,
  };
};

/** The design has at least one host. Its local disks fail as a part of their host, not as arrays. A standby host is idle, and not built. */
export const built = (open: World, design: Design): { world: World; things: Things } => {
  const pools = design.pools.map((pool) =>
    pool.isCluster ? pool : { ...pool, hosts: pool.hosts.slice(0, 1) },
  );
  const { world } = createEngine(scenarioOf(open, { ...design, pools }));
  const things = thingsIn(world);
  return {
    world,
    things: {
      ...things,
      array: things.array.filter((id) => !world.arrays[id].name.startsWith(LOCAL)),
      'computer with local disks': hasLocalDisks(design) ? things.host : [],
    },
  };
};
