/** Merges the facts of all tables into clusters, hosts, machines, volumes and networks that refer to each other by name. */
import { OS_KEYS } from '../../../../../simulation/domain/versions/cluster-os.ts';
import type { Inventory, InventoryHost, InventoryMachine, InventoryNetwork } from '../../inventory.ts';
import type { Fact, Facts, MachineFact } from '../facts.ts';
import type { FindingCollector } from '../findings.ts';
import { takeRepeated } from '../repeated.ts';
import { reportClusterFindings, reportHostFindings, checkMachines, reportVolumeFindings } from './checks.ts';
import { Clusters } from './clusters.ts';
import { addHostParts, mergeHosts, placeMachines, type MergedHost, type MergeContext } from './hosts.ts';
import { mergeMachines } from './machines.ts';
import { fillIn, isSameHost } from './names.ts';
import { mergeVolumes, type MachineStorage } from './volumes.ts';

/**
 * Handles a list of owners that the console truncated. It hides at least one name, so if only one node is missing, all
 * nodes are owners.
 */
const cutOwnersOf = (
  { name, cluster, firstOwners, possibleOwners = [] }: MachineFact,
  { hosts, findings }: MergeContext,
) => {
  if (!firstOwners) return {};
  const nodes = hosts.all.filter((it) => it.cluster === cluster).map((it) => it.name);
  const areNodes = firstOwners.every((it) => nodes.includes(hosts.find(it)?.name ?? ''));
  if (areNodes && nodes.length === firstOwners.length + 1)
    return possibleOwners.length > 0 ? {} : { possibleOwners: nodes };
  findings.add('cut-owners', name);
  return { areOwnersCut: true as const };
};

const replicaOf = ({ replica }: MachineFact, { hosts }: MergeContext) => {
  const host = replica?.host && hosts.find(replica.host);
  return replica && { replica: host ? { ...replica, host: host.name, isListed: true } : replica };
};

const machineOf = (fact: MachineFact, stored: MachineStorage, merging: MergeContext): InventoryMachine => {
  const { hosts, clusters } = merging;
  // Beyond its -Depth, ConvertTo-Json joins a list with spaces.
  const known = (names: string[] = []) =>
    names.flatMap((it) => it.split(' ')).flatMap((name) => hosts.find(name)?.name ?? []);
  return {
    name: fact.name,
    power: fact.power ?? null,
    memoryMB: fact.memoryMB ?? null,
    dynamicMemory: fact.dynamicMemory ?? null,
    processors: fact.processors ?? null,
    cpuUsedPercent: fact.cpuUsedPercent ?? null,
    host: fact.host ?? null,
    cluster: fact.cluster,
    clustered: fact.clustered ?? null,
    physical: fact.physical ?? null,
    system: fact.system ?? null,
    diskMB: fact.diskMB ?? null,
    usedDiskMB: fact.usedDiskMB ?? null,
    ...(fact.role && { role: fact.role }),
    ...(fact.cpuPeakPercent && { cpuPeakPercent: fact.cpuPeakPercent }),
    ...(fact.powerWord && !fact.power && { powerWord: fact.powerWord }),
    ...(fact.hostCpuPercent && { hostCpuPercent: fact.hostCpuPercent }),
    ...(fact.usedMHz && { usedMHz: fact.usedMHz }),
    ...(fact.hasRawDisk && { hasRawDisk: true }),
    ...(fact.origin.platform === 'vmware' && { isOfVmware: true }),
    ...stored,
    switches: [...new Set(fact.switches)],
    portGroups: fact.portGroups ?? [],
    areDisksListed: (fact.disksOn?.length ?? 0) >= (fact.diskCount ?? 1),
    areRulesListed: fact.areRulesListed === true,
    areResourcesListed: fact.areResourcesListed === true,
    areIsosListed: fact.areIsosListed === true,
    isOfLiveOptics: fact.isOfLiveOptics === true,
    isConnected: fact.isConnected ?? null,
    isProtected: fact.isProtected ?? null,
    priority: fact.priority ?? clusters.priorityIn(fact.cluster),
    hardRules: fact.hardRules ?? [],
    antiAffinity: fact.antiAffinity ?? [],
    affinity: fact.affinity ?? [],
    preferredOwners: known(fact.preferredOwners),
    possibleOwners: known(fact.possibleOwners),
    ...cutOwnersOf(fact, merging),
    autoFailback: fact.autoFailback ?? null,
    failoverThreshold: fact.failoverThreshold ?? null,
    failoverPeriodHours: fact.failoverPeriodHours ?? null,
    ...replicaOf(fact, merging),
  };
};

/** `idle`: the number of the host's machines that are not running. */
const hostOf = (
  { listedIn: _tables, isNode: _isNode, allMachines, ...host }: MergedHost,
  idle = 0,
): InventoryHost => ({
  ...host,
  runningMachines:
    host.runningMachines ?? (typeof allMachines === 'number' ? Math.max(0, allMachines - idle) : null),
});

const addSettings = ({ clusters: facts }: Facts, clusters: Clusters): void => {
  for (const fact of facts.filter((it) => !clusters.isAmbiguous(it))) {
    const { origin: _origin, server: _server, cluster: _name, ...settings } = fact;
    fillIn(clusters.of(fact), settings);
  }
};

const networksOf = ({ networks }: Facts, clusters: Clusters): InventoryNetwork[] => {
  const all = networks.map((fact) => ({
    name: fact.name,
    cluster: clusters.of(fact).name,
    role: fact.role,
    up: fact.up,
  }));
  return [...Map.groupBy(all, ({ cluster, name }) => `${cluster}\n${name}`).values()].map((same) =>
    same.reduce((a, b) => fillIn(a, b)),
  );
};

/** Assigns each volume without a cluster to the cluster of its owner node. */
const nameClusters = ({ volumes, hosts }: Facts): void => {
  for (const volume of volumes.filter(({ node, cluster }) => node && cluster === null))
    volume.cluster = hosts.find((it) => it.cluster && isSameHost(it.name, volume.node!))?.cluster ?? null;
};

/**
 * Drops facts that could belong to any cluster. They would otherwise form a separate cluster, and take their faults
 * with them.
 */
const dropUnclear = (facts: Facts, clusters: Clusters, findings: FindingCollector): void => {
  if (facts.hosts.some((it) => it.isNode && clusters.isUnclear(it))) return;
  const isKept = (fact: Fact, name: string, works?: boolean | null) => {
    if (!clusters.isUnclear(fact)) return true;
    findings.add(works === false ? 'fault-of-which' : 'which-cluster', name);
    return false;
  };
  facts.volumes = facts.volumes.filter((it) => isKept(it, it.name, it.accessible));
  facts.networks = facts.networks.filter((it) => isKept(it, it.name, it.up));
  facts.clusters = facts.clusters.filter((it) => isKept(it, 'Witness', it.witnessWorks));
};

/**
 * Returns for each file the clusters of its hosts and machines, or else the one in its name. Null if it may concern
 * all.
 */
const clustersOfFiles = (facts: Facts, { hosts, clusters }: MergeContext, fileNames: readonly string[]) => {
  const found = fileNames.map(() => new Set<string | null>());
  const add = (fact: Fact, host?: string | null) =>
    found[fact.origin.file].add((host ? hosts.find(host)?.cluster : null) ?? fact.cluster);
  if (fileNames.length > 1 && clusters.all.length > 1) {
    for (const fact of facts.hosts) add(fact, fact.name);
    for (const fact of [...facts.machines, ...facts.roles]) add(fact, fact.host);
  }
  const all = clusters.all.map(({ name }) => name);
  return found.map((names, file) => {
    const inName = clusters.inNameOf(file);
    const own = names.size === 0 && inName.length === 1 ? inName : [...names];
    const known = all.filter((name) => own.includes(name));
    return known.length > 0 && known.length === own.length && known.length < all.length ? known : null;
  });
};

export const merge = (
  facts: Facts,
  findings: FindingCollector,
  fileNames: readonly string[],
): Omit<Inventory, 'files' | 'findings'> & { ofFiles: (string[] | null)[] } => {
  takeRepeated(facts);
  nameClusters(facts);
  const clusters = new Clusters(
    [facts.clusters, facts.hosts, facts.machines, facts.roles, facts.volumes, facts.networks].flat(),
    fileNames,
  );
  dropUnclear(facts, clusters, findings);
  const merging = { clusters, findings, hosts: mergeHosts(facts.hosts, clusters, findings) };
  const merged = mergeMachines(facts, merging);
  addSettings(facts, clusters);
  const networks = networksOf(facts, clusters);
  placeMachines(merged, merging);
  addHostParts(facts, merging);
  const { volumes, stored } = mergeVolumes(facts.volumes, merged, merging);
  const machines = merged.map((fact, i) => machineOf(fact, stored[i], merging));
  const idle = Map.groupBy(
    machines.filter(({ power }) => power === 'off' || power === 'saved'),
    ({ host }) => host,
  );
  const hosts = merging.hosts.all.map((host) => hostOf(host, idle.get(host.name)?.length));
  const members = Map.groupBy(hosts, ({ cluster }) => cluster);
  for (const cluster of clusters.all)
    cluster.os =
      OS_KEYS.find((os) => members.get(cluster.name)?.some((host) => host.os === os)) ?? cluster.os;
  checkMachines(merged, merging);
  reportHostFindings(machines, merging);
  reportClusterFindings(machines, merging);
  reportVolumeFindings(machines, volumes, findings);
  const ofFiles = clustersOfFiles(facts, merging, fileNames);
  return { clusters: clusters.all, hosts, machines, volumes, networks, ofFiles };
};
