/** Provides failover for imported hosts without shared storage. All other hosts stay unchanged. */
import { usablePoolMB } from '../../../simulation/domain/pools/layouts.ts';
import { vmMemoryMB, HOST_RESERVE_MB } from '../../../simulation/domain/hosts/memory.ts';
import {
  installedGB,
  MAX_MEMORY_SHARE,
  TYPICAL_MEMORY_GB,
} from '../../../simulation/domain/hosts/proposed-memory.ts';
import { LATER_GBITS } from '../../../simulation/domain/new-datacenter/file.ts';
import type {
  Scenario,
  ScenarioLun,
  ScenarioHost,
  ScenarioNic,
  ScenarioCluster,
} from '../../../simulation/domain/scenario.ts';
import { allocatedMB } from '../../../simulation/domain/storage/array-capacity.ts';
import { defaultSettings } from '../../../simulation/engine/build/clusters.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { sumOf, sum } from '../../../lib/format/numbers.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { asArray } from '../../../simulation/scenario/pools.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { freeName } from '../../../simulation/domain/setup/free-name.ts';
import { isInService, moveMachines, forget } from '../../../simulation/what-if/changes/one-node-less.ts';
import type { Baseline } from '../../bill/worker/baseline.ts';
import { type WorkloadVm, spaceMB } from '../../bill/worker/machines.ts';
import { marketIn } from './new-designs.ts';
import { type HardwareMarket, drivesFor } from './sizing.ts';
import { inVolumes } from '../../../simulation/domain/storage/volume-limits.ts';
import { type Findings, onLocalDisks } from '../../../simulation/domain/import/findings.ts';
import { grownMachinesIn } from './growth.ts';

/** The clusters that have running machines, all of them on local disks. */
const localClustersIn = ({ clusters, vms }: Scenario, imported: Findings | undefined): ScenarioCluster[] => {
  const local = onLocalDisks(imported);
  return clusters.filter(({ nodes }) => {
    const running = vms.filter(({ on, state }) => state === 'running' && nodes.includes(on));
    return running.length > 0 && running.every(({ name }) => local.has(name));
  });
};

/** The machines of hosts without shared storage join a `cluster`: a new one of these hosts, or a present one. */
type Regrouping = { hosts: string[]; vms: string[]; cluster: string; isNew: boolean };

/** Returns the hosts without a cluster, by location. */
const singlesIn = ({ hosts, clusters, vms, hostGroups = [] }: Scenario, { evidence }: Findings) => {
  const [nodes, used] = [new Set(clusters.flatMap((it) => it.nodes)), new Set(vms.map(({ on }) => on))];
  const areApart = evidence.some(({ topic }) => topic === 'several-sites');
  return Map.groupBy(
    hosts.flatMap(({ name }) => (used.has(name) && !nodes.has(name) ? name : [])),
    (name) => hostGroups.find((it) => it.hosts.includes(name))?.name ?? (areApart ? name : ''),
  );
};

/**
 * Returns the regroupings to try: all such hosts form clusters at their location, or those next to a cluster move their
 * machines into it.
 */
export const regroupingsFor = (file: Scenario, imported: Findings): Regrouping[][] => {
  const vmsOn = (hosts: string[]) => file.vms.flatMap(({ name, on }) => (hosts.includes(on) ? name : []));
  const local = localClustersIn(file, imported);
  const rebuilt = local.map(({ name, nodes }) => ({
    hosts: nodes,
    vms: vmsOn(nodes),
    cluster: name,
    isNew: true,
  }));
  const placeOf = (cluster: string) =>
    file.hostGroups?.find((it) => it.clusters.includes(cluster))?.name ?? '';
  const takers = file.clusters.filter(
    (it) => it.nodes.length > 1 && !local.includes(it) && vmsOn(it.nodes).length > 0,
  );
  const [staying, moving] = [[], takers].map((clusters) =>
    Array.from(singlesIn(file, imported), ([place, hosts]): Regrouping => {
      // This finds the largest cluster at the location, because an import lists the one with the most machines first.
      const taker = clusters.find(({ name }) => placeOf(name) === place);
      return {
        hosts,
        vms: vmsOn(hosts),
        cluster: taker?.name ?? freeName(place || 'HVCLUSTER01', file.clusters),
        isNew: !taker,
      };
    }).concat(rebuilt),
  );
  return [staying, ...(moving.every(({ isNew }) => isNew) ? [] : [moving])].filter(
    ({ length }) => length > 0,
  );
};

type Draft = { file: Scenario; machines: ReadonlyMap<string, WorkloadVm>; market: HardwareMarket };

const among = <T extends { name: string }>(all: readonly T[], names: readonly string[]): T[] =>
  all.filter(({ name }) => names.includes(name));

/** Makes the machines highly available on new volumes, and drops their old ones. */
const share = ({ file, machines }: Draft, { vms }: Regrouping): ScenarioLun[] => {
  const [old, luns] = [new Set(among(file.vms, vms).flatMap((vm) => vm.luns)), [] as ScenarioLun[]];
  for (const own of inVolumes(
    vms.map((name) => machines.get(name)!),
    spaceMB,
  )) {
    const name = freeName('Volume1', [...luns, ...file.arrays.flatMap((it) => it.luns)]);
    luns.push({ name, sizeMB: spaceMB(own), letter: null, kind: 'csv' });
    for (const { settings } of own) {
      const vm = file.vms.find((it) => it.name === settings.name)!;
      Object.assign(vm, settings, { luns: [name], highlyAvailable: true, startsWithHost: false });
      delete vm.startsIfRunning;
    }
  }
  for (const array of file.arrays) array.luns = array.luns.filter(({ name }) => !old.has(name));
  file.evidence = file.evidence?.filter((it) => !it.vms?.some((name) => vms.includes(name)));
  return luns;
};

/** Upgrades the nodes' memory for their own and the joining machines, and returns the nodes. */
const upgraded = ({ file, machines }: Draft, names: string[], { vms }: Regrouping): ScenarioHost[] => {
  const nodes = among(file.hosts, names).filter(isInService);
  const sizes = file.vms.flatMap(({ name, on }) =>
    names.includes(on) || vms.includes(name) ? machines.get(name)!.ramMB || [] : [],
  );
  const carries = (minGB: number) => {
    const rooms = nodes.map(({ ramMB }) => 1_024 * Math.max(installedGB(ramMB), minGB) - HOST_RESERVE_MB);
    return sumOf(sizes, (mb) => vmMemoryMB(mb)) <= MAX_MEMORY_SHARE * (sum(rooms) - Math.max(...rooms));
  };
  const ramGB = [0, ...TYPICAL_MEMORY_GB].find(carries) ?? 0;
  for (const node of nodes) node.ramMB = Math.max(node.ramMB, 1_024 * ramGB);
  return nodes;
};

const moveIn = (draft: Draft, step: Regrouping): void => {
  const { file } = draft;
  const [cluster] = among(file.clusters, [step.cluster]);
  const used = file.vms.flatMap(({ on, luns }) => (cluster.nodes.includes(on) ? luns : []));
  const array = file.arrays.find(({ luns }) => among(luns, used).length > 0)!;
  const [luns, [{ inPool }]] = [share(draft, step), array.luns];
  array.luns.push(...luns.map((lun) => ({ ...lun, ...(inPool && { inPool }) })));
  if (array.pool) {
    const usable = () => usablePoolMB(inPool!.resiliency, cluster.nodes.length, array.pool!);
    // Add drives for all new volumes, because the real pool's free space is unknown.
    for (const wanted = usable() + allocatedMB(luns); usable() < wanted;) array.pool.drives += 1;
  } else if (array.capacityMB) array.capacityMB += allocatedMB(luns);
  const nodes = upgraded(draft, cluster.nodes, step);
  for (const host of step.hosts) {
    moveMachines(file, host, nodes);
    if (file.vms.every(({ replica }) => replica?.to !== host)) forget(file, cluster, host);
  }
  // Drop the nodes' measured use, which lacks the new machines. Each machine's load counts instead.
  file.evidence = file.evidence?.flatMap((it) => {
    if (it.cluster !== cluster.name) return it;
    return it.topic === 'host-use'
      ? []
      : it.topic === 'vmware'
        ? { topic: it.topic, cluster: it.cluster }
        : it;
  });
};

const poolPorts = ({ networks }: Scenario): ScenarioNic[] =>
  ['Pool A', 'Pool B'].map((name, i) => {
    if (among(networks, [name]).length === 0)
      networks.push({
        name,
        purpose: 'heartbeat',
        role: 1,
        subnet: `10.${200 + i}.0.0/16`,
        gbits: LATER_GBITS,
      });
    return { name, purpose: 'heartbeat', network: name };
  });

/** Makes the hosts a cluster with a storage pool. A lone host gets a second one like it. */
const formCluster = (draft: Draft, step: Regrouping): void => {
  const [{ file, machines, market }, { cluster: name }] = [draft, step];
  const [hosts, before] = [among(file.hosts, step.hosts), among(file.clusters, [name]).at(0)];
  const os = before?.os ?? hosts[0].os ?? market.os;
  if (hosts.length === 1) {
    hosts.push({ ...hosts[0], name: freeName('HVNODE02', file.hosts) });
    file.hosts.push(hosts[1]);
  }
  for (const host of hosts) {
    const office = host.nics.filter(({ purpose }) => purpose === 'parent' || purpose === 'guest');
    Object.assign(host, {
      os: undefined,
      edition: 'Datacenter',
      fabric: 'pool',
      nics: [...office, ...poolPorts(file)],
    });
  }
  const nodes = hosts.map((it) => it.name);
  upgraded(draft, nodes, step);
  for (const array of file.arrays) array.luns = array.luns.filter((it) => it.name !== before?.witness);
  for (const group of file.hostGroups ?? [])
    if (group.hosts.includes(nodes[0]))
      Object.assign(group, { hosts: [], clusters: [...group.clusters, name] });
  file.clusters = [
    ...file.clusters.filter((it) => it !== before),
    { ...defaultSettings(os), name, nodes, quorumModel: 'NCM', witness: null, share: null },
  ];
  const stored = nodes.map((_, i) => (i > 0 ? [] : step.vms.map((vm) => machines.get(vm)!)));
  const volumes = share(draft, step);
  file.arrays.push(
    asArray(file, {
      name: freeName('Pool01', file.arrays),
      cluster: name,
      ...drivesFor({ hosts: stored }),
      cacheDrives: 0,
      volumes,
    }),
  );
};

/** Returns the file with `steps` applied; null if Windows or the machines do not allow them. */
export const regroupedFile = (
  world: World,
  original: Scenario,
  steps: readonly Regrouping[],
  { imported, vmware }: Pick<Baseline, 'imported' | 'vmware'>,
): Scenario | null => {
  const file = { ...structuredClone(original), alreadyOwned: true };
  const machines = new Map(
    grownMachinesIn(world, imported)
      .flat()
      .map((it) => [it.settings.name, it]),
  );
  if (file.vms.some(({ name }) => !machines.has(name))) return null;
  for (const step of steps) {
    (step.isNew ? formCluster : moveIn)({ file, machines, market: marketIn(world) }, step);
    if (step.isNew && vmware.has('')) file.evidence?.push({ topic: 'vmware', cluster: step.cluster });
  }
  for (const cluster of file.clusters)
    if (file.vms.some(({ on, replica }) => replica && cluster.nodes.includes(on)))
      cluster.replicaBroker ??= `${cluster.name}-Broker`;
  const read = parseScenario(toFile({ ...file, arrays: file.arrays.filter(({ luns }) => luns.length > 0) }));

  return read.ok ? read.scenario : null;
};
