/** Applies each change as an administrator would edit a datacenter file, sharing no code with `changes/`. */
import type { Change, ChangeKind, PlannedKind } from '../../domain/replay/changes.ts';
import type { Scenario, ScenarioCluster, ScenarioHost, ScenarioVm } from '../../domain/scenario.ts';
import type { Resiliency } from '../../domain/pools/pool.ts';

/** Assumes the tests' random datacenters: one cluster, one array and no storage ports. */
type Parts = {
  file: Scenario;
  cluster: ScenarioCluster;
  nodes: ScenarioHost[];
  vm: ScenarioVm;
  name?: string;
};

const set = <T extends object>(things: T | T[], fields: Partial<T>): void => {
  for (const thing of Array.isArray(things) ? things : [things]) Object.assign(thing, fields);
};

const twoPorts = ({ nics }: ScenarioHost) =>
  nics.push(
    { name: 'A', purpose: 'storage', network: null },
    { name: 'B', purpose: 'storage', network: null },
  );

const separateLun = ({ file, vm }: Parts): void => {
  const { luns } = file.arrays[0];
  const [shared] = vm.luns;
  luns.push({
    name: `LUN-${vm.name}`,
    sizeMB: luns.find(({ name }) => name === shared)!.sizeMB,
    letter: null,
  });
  const together = file.vms.filter((it) => it.luns.includes(shared)).map(({ name }) => name);
  Object.assign(vm, JSON.parse(JSON.stringify(vm).replaceAll(`"${shared}"`, `"LUN-${vm.name}"`)));
  if (shared === 'SHARED') return;
  file.orders = file.orders.flatMap((order) =>
    'group' in order && order.group === together[0] ? together.map((group) => ({ ...order, group })) : order,
  );
};

const fixedDisks = ({ file, vm }: Parts): void => {
  for (const { disks = [], luns, diskMB } of file.vms)
    for (const [i, { type, usedMB, name, place, sizeMB, lun }] of disks.entries()) {
      const on = file.arrays[0].luns.find((it) => it.name === (lun ?? luns[i]))!;
      if (type === 'fixed' || type === 'pass-through' || !vm.luns.includes(on.name)) continue;
      on.sizeMB += (sizeMB ?? diskMB / luns.length) - usedMB!;
      disks[i] = { type: 'fixed', name, place, sizeMB, lun };
    }
};

const evacuation = ({ file, cluster }: Parts): void => {
  let paused: string[] = [];
  file.orders = file.orders.flatMap((order): Scenario['orders'] => {
    const { at } = order;
    if (order.do === 'healEverything')
      return [order, ...paused.splice(0).map((host) => ({ at, do: 'resumeNode' as const, host }))];
    const host =
      'fault' in order && order.fault === 'nodePowerLoss' && cluster.nodes.find((it) => it === order.host);
    if (!host) return [order];
    paused = order.do === 'injectFault' ? [...paused, host] : paused.filter((it) => it !== host);
    return [{ at, do: order.do === 'injectFault' ? 'evacuateNode' : 'resumeNode', host }];
  });
};

/** The random datacenters have no pool; `changes/pools.test.ts` compares those changes with their files. */
const EDITS: Record<Exclude<ChangeKind, Resiliency | PlannedKind>, (parts: Parts) => unknown> = {
  oneMoreNode: ({ file, cluster, nodes }) => {
    const name = `NODE${file.hosts.length + 1}`;
    file.hosts.push({ ...nodes.at(-1)!, name });
    cluster.nodes.push(name);
  },
  noWitness: ({ cluster }) => set(cluster, { quorumModel: 'NM', witness: null, share: null }),
  witness: ({ cluster }) => set(cluster, { quorumModel: 'NFSM', share: String.raw`\\FS1\Witness` }),
  outsideWitness: ({ cluster }) =>
    set(cluster, { quorumModel: 'NFSM', witness: null, share: String.raw`\\FAR\Witness` }),
  nodeVotes: ({ cluster }) => set(cluster, { quorumModel: 'NDM' }),
  r2: ({ cluster }) => (cluster.os ?? '2008') === '2008' && set(cluster, { os: '2008R2' }),
  newestVersion: ({ file, cluster }) => {
    const os = cluster.os ?? '2008';
    const defaultThreshold = {
      '2008': 5,
      '2008R2': 5,
      '2012R2': 10,
      '2016': 10,
      '2019': 20,
      '2022': 20,
      '2025': 20,
    }[os];
    if (cluster.heartbeat.threshold === defaultThreshold)
      cluster.heartbeat = { ...cluster.heartbeat, threshold: 20 };
    if (defaultThreshold === 5) {
      cluster.crossSubnet = { delayMs: 1_000, threshold: 20 };
      set(
        file.vms.filter(({ on, highlyAvailable }) => highlyAvailable !== false && cluster.nodes.includes(on)),
        { checkHeartbeat: true },
      );
    }
    set(cluster, { os: '2025' });
  },
  liveMigration: (parts) => EDITS.r2(parts),
  secondNetwork: ({ file, nodes }) => {
    file.networks.push({ name: 'Third', role: 1, subnet: '192.168.77.0/24', purpose: 'heartbeat' });
    for (const { nics } of nodes) nics.push({ name: 'Third', purpose: 'heartbeat', network: 'Third' });
  },
  shorterIsolation: ({ cluster }) => set(cluster, { resiliencyPeriodSeconds: 10 }),
  longerStorageWait: ({ file, cluster }) =>
    set(
      file.vms.filter(({ on }) => cluster.nodes.includes(on)),
      { criticalErrorMinutes: 120 },
    ),
  quarterMoreMemory: ({ nodes }) => set(nodes, { ramMB: (nodes[0].ramMB * 5) / 4 }),
  halfMoreMemory: ({ nodes }) => set(nodes, { ramMB: (nodes[0].ramMB * 3) / 2 }),
  moreEsxMemory: ({ file }) => file.hosts.forEach((host) => host.esx && set(host, { ramMB: host.ramMB * 2 })),
  secondSwitch: ({ file, name }) => {
    const first = file.networks.find((it) => it.name === name)!;
    const isForGuests = first.purpose === 'guest';
    file.networks.push({ ...first, name: 'Twin', subnet: isForGuests ? first.subnet : '192.168.77.0/24' });
    for (const { nics } of file.hosts) {
      const port = nics.find(({ network }) => network === name);
      if (port)
        nics.push({
          ...port,
          name: 'Twin',
          network: 'Twin',
          team: null,
          ...(!isForGuests && { subnet: null }),
        });
    }
  },
  moreMemory: ({ nodes }) => set(nodes, { ramMB: nodes[0].ramMB * 2 }),
  sameProcessors: ({ nodes }) => set(nodes, { cpu: nodes[0].cpu }),
  serverCore: ({ file: { hosts, vms, guestClusters } }) => {
    set(hosts, { install: 'Core' });
    const kept = guestClusters?.find(({ kind }) => kind !== 'file-server')?.members ?? [];
    for (const vm of vms)
      if (vm.app !== 'sql-server' && vm.guest === 'windows-2008-full' && !kept.includes(vm.name))
        vm.guest = 'windows-2008-core';
  },
  fullInstallation: ({ file }) =>
    set(
      file,
      JSON.parse(
        JSON.stringify(file).replaceAll('"Core"', '"Full"').replaceAll('2008-core', '2008-full'),
      ) as Scenario,
    ),
  secondPath: ({ file }) => file.hosts.forEach(twoPorts),
  fasterStorage: ({ file }) => {
    for (const host of file.hosts) {
      if (host.fabric === 'iscsi-2x1g') {
        twoPorts(host);
        host.mpio ??= 'roundRobin';
      }
      host.fabric = host.fabric === 'fc-4g' ? 'fc-8g' : 'iscsi-10g';
    }
  },
  teamedAdapters: ({ file }) => {
    for (const { nics } of file.hosts)
      nics.push({ name: 'VM 2', purpose: 'guest', network: 'VMs', team: 'VMs' });
    for (const order of file.orders) if ('adapter' in order && order.network === 'VMs') order.adapter = '1';
  },
  secondDomainController: ({ file }) =>
    file.servers!.push({ name: 'Another', roles: ['directory', 'dns'], vm: null, reachableAtMs: 0 }),
  secondController: ({ file }) => set(file.arrays, { controllers: 2 }),
  raid6: ({ file }) => set(file.arrays, { raid: 'RAID-6' }),
  evacuation,
  separateLun,
  fixedDisks,
  highlyAvailable: ({ vm }) => set(vm, { highlyAvailable: true, startsWithHost: false }),
  allOwners: ({ vm }) => set(vm, { possibleOwners: [] }),
  autoStart: ({ vm }) =>
    set(vm, { autoStart: true, persistent: true, ...(vm.priority === 'none' && { priority: 'medium' }) }),
  heartbeatMonitoring: (parts) => [EDITS.r2(parts), set(parts.vm, { checkHeartbeat: true })],
  processorCompatibility: (parts) => [EDITS.r2(parts), set(parts.vm, { cpuCompatibility: true })],
  separateMonitor: ({ vm }) => set(vm.policies!, { separateMonitor: true }),
  saveWhenOffline: ({ vm }) => set(vm, { offlineAction: 'save' }),
  lessMemory: ({ vm }) => set(vm, { ramMB: vm.ramMB / 2 }),
};

export const editedFile = (original: Scenario, { kind, name }: Change): Scenario => {
  const file = structuredClone(original);
  const [cluster] = file.clusters;
  const nodes = file.hosts.filter((host) => cluster.nodes.includes(host.name));
  EDITS[kind as keyof typeof EDITS]({
    file,
    cluster,
    nodes,
    name,
    vm: file.vms.find((vm) => vm.name === name)!,
  });
  return file;
};
