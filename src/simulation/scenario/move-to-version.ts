/** Moves a cluster or a whole datacenter to another version, as changing "os" in its file does. */
import { DEFAULT_OS, OS_NAMES, type ClusterOs } from '../domain/versions/cluster-os.ts';
import { hasRealNames } from '../domain/import/real-names.ts';
import type { Scenario, ScenarioCluster } from '../domain/scenario.ts';
import { VERSIONS } from '../domain/versions/versions.ts';
import { parseScenario } from './parse.ts';
import { toFile } from './to-file.ts';
import { defaultMonitoring, defaultThresholdsOf } from './schema/version-defaults.ts';

/** Settings that have the default of the old version get that of the new one; the others stay. */
export const moveToVersion = (cluster: ScenarioCluster, { hosts, vms }: Scenario, os: ClusterOs): void => {
  const [old, next] = [
    { ...cluster, os: cluster.os ?? DEFAULT_OS },
    { ...cluster, os },
  ];
  const [before, after] = [defaultThresholdsOf(old, vms), defaultThresholdsOf(next, vms)];
  const { heartbeat, crossSubnet = { delayMs: 1_000, threshold: 5 } } = cluster;
  cluster.os = os;
  if (heartbeat.threshold === before.sameSubnet)
    cluster.heartbeat = { ...heartbeat, threshold: after.sameSubnet };
  if (crossSubnet.threshold === before.crossSubnet)
    cluster.crossSubnet = { ...crossSubnet, threshold: after.crossSubnet };
  const [wasMonitored, isMonitored] = [defaultMonitoring([old]), defaultMonitoring([next])];
  for (const vm of vms)
    if ((vm.checkHeartbeat ?? false) === wasMonitored(vm)) vm.checkHeartbeat = isMonitored(vm);
  for (const host of hosts) if (host.os !== undefined && cluster.nodes.includes(host.name)) host.os = os;
};

const SETTINGS: Partial<Record<string, string>> = {
  quorumModel: 'the quorum model',
  vcpus: 'the virtual processors',
  ramMB: 'the memory',
  configurationVersion: 'the configuration version',
};

/** Returns "the memory of VM-SQL01" for `vms[3].ramMB`, since the user has no file in view to look the path up in. */
const describeField = (field: string, scenario: Scenario): string => {
  const match = /^(clusters|hosts|vms)\[(\d+)\]\.(.+?)(\[\d+\])?$/.exec(field);
  if (!match) return `"${field}"`;
  const [, list, index, setting] = match;
  const words = SETTINGS[setting] ?? `the setting "${setting}"`;
  return `${words} of ${scenario[list as 'clusters' | 'hosts' | 'vms'][Number(index)].name}`;
};

/**
 * Returns the datacenter with all its clusters and Hyper-V hosts on one version, or why that version cannot run it.
 * Nothing is removed to make it fit: without its shared volumes or its cloud witness it would be another datacenter.
 */
export const onVersion = (original: Scenario, os: ClusterOs): Scenario | { reason: string } => {
  // Replaces the description and drops the expectations, which were written for the original version.
  const description = `Moved to ${OS_NAMES[os]}, with the defaults of that version.`;
  const scenario = structuredClone<Scenario>({ ...original, description, expect: [] });
  // The flag may be implied by the datacenter's name alone, which the caller will change.
  if (hasRealNames(original)) scenario.realNames = true;
  for (const cluster of scenario.clusters) moveToVersion(cluster, scenario, os);
  const nodes = new Set(scenario.clusters.flatMap((cluster) => cluster.nodes));
  for (const host of scenario.hosts)
    if (!host.esx && !nodes.has(host.name) && (host.os ?? DEFAULT_OS) !== os) host.os = os;
  // All default dates are Mondays at 08:00, so load and cost stay comparable.
  if (Object.values(VERSIONS).some(({ startsAt }) => startsAt === scenario.startsAt))
    scenario.startsAt = VERSIONS[os].startsAt;
  const read = parseScenario(toFile(scenario));
  if (read.ok) return read.scenario;
  const [{ field, reason }] = read.problems;
  const why = reason.replace(` runs ${OS_NAMES[os]}`, ` would run ${OS_NAMES[os]}`);
  return {
    reason: `${OS_NAMES[os]} cannot run this datacenter because of ${describeField(field, scenario)}. ${why}`,
  };
};
