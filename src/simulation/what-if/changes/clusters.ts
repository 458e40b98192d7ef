import { DEFAULT_OS, OS_KEYS, OS_NAMES } from '../../domain/versions/cluster-os.ts';
import type { Scenario, ScenarioCluster, ScenarioHost } from '../../domain/scenario.ts';
import { can, VERSIONS, versionWith } from '../../domain/versions/versions.ts';
import { moveToVersion } from '../../scenario/move-to-version.ts';
import { addNetwork, type ScenarioEdit, type ScenarioEdits } from './edit.ts';
import { freeName } from '../../domain/setup/free-name.ts';
import { oneNodeLess } from './one-node-less.ts';

const hostsOf = ({ nodes }: ScenarioCluster, { hosts }: Scenario): ScenarioHost[] =>
  nodes.map((node) => hosts.find(({ name }) => name === node)!);

const memoryTimes =
  (factor: number): ScenarioEdit<ScenarioCluster> =>
  (cluster, scenario) => {
    for (const host of hostsOf(cluster, scenario)) host.ramMB = Math.ceil(host.ramMB * factor);
  };

export const CLUSTER_EDITS: ScenarioEdits<'clusters'> = {
  oneMoreNode: (cluster, scenario, { site, gigabytes }) => {
    const max = VERSIONS[cluster.os ?? DEFAULT_OS].nodes;
    if (cluster.nodes.length >= max)
      return `${cluster.name} already has ${max} nodes, the most that a cluster can have.`;
    const last = hostsOf(cluster, scenario).findLast((host) => site === undefined || host.site === site);
    if (!last) return `${cluster.name} starts without a node in ${site}.`;
    const name = freeName(last.name, scenario.hosts);
    const { paused: _, ...like } = last;
    scenario.hosts.push({ ...like, name, power: 'on', ...(gigabytes && { ramMB: 1_024 * gigabytes }) });
    cluster.nodes.push(name);
  },
  oneNodeLess,

  noWitness: (cluster) => {
    if (cluster.quorumModel === 'NM') return `${cluster.name} already starts without a witness.`;
    cluster.quorumModel = 'NM';
    cluster.witness = null;
    cluster.share = null;
  },
  witness: (cluster) => {
    if (cluster.quorumModel !== 'NM') return `${cluster.name} already starts with a witness.`;
    cluster.quorumModel = 'NFSM';
    cluster.share ??= String.raw`\\FS1\Witness`;
  },
  outsideWitness: (cluster, { sites = [] }) => {
    if (sites.length === 0) return 'This datacenter has no sites.';
    if (cluster.quorumModel === 'NCM') return `${cluster.name} already starts with a cloud witness.`;
    const inSites = sites.flatMap(({ fileServers }) => fileServers.map((name) => ({ name })));
    cluster.quorumModel = 'NFSM';
    cluster.witness = null;
    cluster.share = `\\\\${freeName('FS3', inSites)}\\Witness`;
  },
  nodeVotes: (cluster) => {
    if (cluster.quorumModel !== 'DO') return `The nodes of ${cluster.name} already start with votes.`;
    cluster.quorumModel = 'NDM';
  },
  r2: (cluster) => {
    if (can(cluster.os, 'liveMigration')) return `${cluster.name} already runs ${OS_NAMES[cluster.os!]}.`;
    cluster.os = versionWith('liveMigration');
  },
  newestVersion: (cluster, scenario) => {
    const newest = OS_KEYS.at(-1)!;
    if (cluster.os === newest) return `${cluster.name} already runs ${OS_NAMES[newest]}.`;
    moveToVersion(cluster, scenario, newest);
  },
  liveMigration: (cluster) => {
    cluster.os = versionWith('liveMigration', cluster.os);
  },
  secondNetwork: (cluster, scenario) => {
    const network = addNetwork(scenario, 'Heartbeat', 'heartbeat');
    for (const { nics } of hostsOf(cluster, scenario))
      nics.push({ name: freeName(network, nics), purpose: 'heartbeat', network });
  },
  shorterIsolation: (cluster) => {
    if (!can(cluster.os, 'isolation')) return `${cluster.name} runs a version that does not isolate nodes.`;
    if ((cluster.resiliencyPeriodSeconds ?? Infinity) <= 10)
      return `${cluster.name} already waits 10 s or less.`;
    cluster.resiliencyPeriodSeconds = 10;
  },
  longerStorageWait: ({ os, name, nodes }, { vms }) => {
    if (!can(os, 'storageResiliency')) return `${name} runs a version that does not wait for storage.`;
    for (const vm of vms) if (nodes.includes(vm.on)) vm.criticalErrorMinutes = 120;
  },
  quarterMoreMemory: memoryTimes(1.25),
  halfMoreMemory: memoryTimes(1.5),
  moreMemory: memoryTimes(2),
  sameProcessors: (cluster, scenario) => {
    const [{ cpu }, ...others] = hostsOf(cluster, scenario);
    if (others.every((host) => host.cpu.vendor === cpu.vendor && host.cpu.family === cpu.family))
      return `All nodes of ${cluster.name} already start with the same processors.`;
    for (const host of others) host.cpu = cpu;
  },
};
