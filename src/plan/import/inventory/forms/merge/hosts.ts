/** Merges the rows that describe one host, and finds the host and the cluster of each machine. */
import { formatMB } from '../../../../../lib/format/format.ts';
import { sumOf } from '../../../../../lib/format/numbers.ts';
import type { InventoryHost } from '../../inventory.ts';
import type { Fact, Facts, HostFact, MachineFact } from '../facts.ts';
import type { FindingCollector } from '../findings.ts';
import { CUT } from '../values.ts';
import type { Clusters } from './clusters.ts';
import { fillIn, HostIndex } from './names.ts';

/** `listedIn`: the numbers of the host tables that list the host. */
export type MergedHost = InventoryHost & Pick<HostFact, 'isNode' | 'allMachines'> & { listedIn: number[] };

export type MergeContext = { clusters: Clusters; hosts: HostIndex<MergedHost>; findings: FindingCollector };

const noHost = (name: string, { origin }: Fact): MergedHost => ({
  name,
  platform: origin.platform,
  cluster: null,
  standalone: false,
  state: null,
  memoryMB: null,
  logicalProcessors: null,
  processorModel: null,
  os: null,
  hasVote: null,
  hasVoteNow: null,
  site: null,
  isUnlisted: false,
  runningMachines: null,
  memoryUsedPercent: null,
  paths: [],
  switches: [],
  drives: [],
  listedIn: [],
});

export const mergeHosts = (
  facts: readonly HostFact[],
  clusters: Clusters,
  findings: FindingCollector,
): HostIndex<MergedHost> => {
  const hosts = new HostIndex<MergedHost>();
  // Complete names come first, so that truncated names can match them.
  for (const fact of facts.toSorted((a, b) => Number(CUT.test(a.name)) - Number(CUT.test(b.name)))) {
    const { origin, server: _server, datacenter, ...values } = fact;
    const found = hosts.find(fact.name);
    const isAgain = found?.listedIn.includes(origin.table);
    const host = found && !(isAgain && CUT.test(fact.name)) ? found : hosts.add(noHost(fact.name, fact));
    if (isAgain && host === found) findings.add('duplicate-host', fact.name);
    const cluster = (fact.isNode ? clusters.of(fact) : clusters.named(fact))?.name ?? null;
    const differs = (a: string, b: string) =>
      a !== b && findings.add('values-differ', `${host.name}: ${a}; ${b}`);
    if (host.memoryMB && fact.memoryMB) differs(formatMB(host.memoryMB), formatMB(fact.memoryMB));
    if (host.cluster && cluster) differs(`in ${host.cluster}`, `in ${cluster}`);
    fillIn(host, { ...values, cluster }).listedIn.push(origin.table);
    if (datacenter) host.datacenter ??= datacenter;
    host.standalone = host.cluster === null && (host.standalone || fact.standalone === true);
  }
  return hosts;
};

/**
 * Sets the uplinks of an internal switch to 0 if it is external on another node, because it is then meant to lead
 * outside.
 */
const cutOffInternal = (nodes: readonly MergedHost[]): void => {
  const all = nodes.flatMap(({ switches }) => switches);
  const external = new Set(all.flatMap(({ name, isInternal }) => (isInternal ? [] : name.toLowerCase())));
  for (const it of all) if (it.isInternal && external.has(it.name.toLowerCase())) it.uplinks = 0;
};

/** Adds to each host its rows from the tables of paths, adapters and drives. The uplinks of one switch are summed. */
export const addHostParts = ({ hostParts }: Facts, { hosts, findings }: MergeContext): void => {
  for (const [host, parts] of Map.groupBy(hostParts, (part) => hosts.find(part.host))) {
    if (host === undefined) {
      for (const name of new Set(parts.flatMap((part) => (part.isRunningAgent ? [] : part.host))))
        findings.add('device-unmatched', name);
      continue;
    }
    if (parts.some(({ isSilent }) => isSilent)) host.isSilent = true;
    host.paths = parts.flatMap(({ paths = [] }) => paths);
    host.portGroups = parts.flatMap(({ portGroups = [] }) => portGroups);
    for (const { use } of parts) if (use) fillIn<MergedHost>(host, use);
    if (host.allMachines) host.allMachines -= parts.filter(({ isTemplate }) => isTemplate).length;
    if (host.runningMachines) host.runningMachines -= parts.filter((it) => it.isRunningAgent).length;
    host.drives = parts.flatMap(({ drives = [] }) => drives);
    const switches = Map.groupBy(
      parts.flatMap((part) => part.switches ?? []),
      ({ name }) => name,
    );
    host.switches = Array.from(switches, ([name, all]) => ({
      name,
      uplinks: all.some(({ uplinks }) => uplinks === null) ? null : sumOf(all, ({ uplinks }) => uplinks!),
      ...(all.some(({ isInternal }) => isInternal) && { isInternal: true }),
    }));
  }
  for (const nodes of Map.groupBy(hosts.all, ({ cluster }) => cluster).values()) cutOffInternal(nodes);
};

/**
 * Returns the unlisted hosts that run machines in clusters whose hosts are listed. A listed host that no machine names
 * may have been renamed, so each such host cancels one unknown name.
 */
const furtherHosts = (machines: readonly MachineFact[], { clusters, hosts }: MergeContext): Set<string> => {
  const members = Map.groupBy(hosts.all, ({ cluster }) => cluster);
  const placed = machines.filter(({ host }) => host && !CUT.test(host));
  const further = [...Map.groupBy(placed, (machine) => clusters.named(machine)?.name ?? null)].flatMap(
    ([cluster, own]) => {
      const names = [...new Set(own.map(({ host }) => host!))];
      const [found, unknown] = [
        new Set(names.map((name) => hosts.find(name))),
        new HostIndex<{ name: string }>(),
      ];
      for (const name of new Set(own.flatMap(({ host, power }) => (power === 'off' ? [] : host!))))
        if (!hosts.find(name) && !unknown.find(name)) unknown.add({ name });
      const idle = (cluster === null ? hosts.all : (members.get(cluster) ?? [])).filter(
        (host) => !found.has(host),
      );
      return unknown.all.slice(idle.length);
    },
  );
  return new Set(further.map(({ name }) => name));
};

/**
 * Returns a function that finds a machine's host. It adds a host that only machines name, unless that may be a listed
 * host under another name.
 */
const hostFinder = (machines: readonly MachineFact[], merging: MergeContext) => {
  const { clusters, hosts, findings } = merging;
  const further = furtherHosts(machines, merging);
  const members = hosts.all.filter(({ platform, isNode }) => platform !== 'hyper-v' || isNode);
  const listed = new Set(members.map(({ cluster }) => cluster));
  const hasEsxHosts = members.some(({ platform }) => platform === 'vmware');
  const isListed = (machine: MachineFact): boolean => {
    if (machine.cluster !== null) return listed.has(clusters.named(machine)?.name ?? '');
    if (machine.origin.platform === 'vmware') return hasEsxHosts && !machine.standalone;
    return machine.clustered === true && members.length > 0 && listed.has(clusters.of(machine).name);
  };
  const found = new Map<string, MergedHost | undefined>();
  return (machine: MachineFact, name: string): MergedHost | undefined => {
    if (!found.get(name)) found.set(name, hosts.find(name));
    if (found.get(name) || CUT.test(name)) return found.get(name);
    const { platform } = machine.origin;
    // A cluster's own list of nodes is complete.
    if (isListed(machine) && (platform === 'hyper-v' || !further.has(name)))
      findings.add('unknown-host', `${machine.name} on ${name}`);
    else {
      const isUnlisted = platform !== 'hyper-v' && members.some((host) => host.platform !== 'hyper-v');
      if (isUnlisted) findings.add('unlisted-host', name);
      found.set(
        name,
        hosts.add({ ...noHost(name, machine), isUnlisted, standalone: machine.standalone === true }),
      );
    }
    return found.get(name);
  };
};

/**
 * Assigns Hyper-V hosts without a known cluster: they are stand-alone if the nodes are listed, and otherwise join the
 * only cluster.
 */
const settleHyperVHosts = (
  { clusters, hosts, findings }: MergeContext,
  machines: Map<MachineFact, MergedHost | undefined>,
): void => {
  const own = clusters.all.filter(({ platform }) => platform === 'hyper-v');
  const areNodesListed = hosts.all.some(({ isNode }) => isNode);
  const withOwnMachines = new Set(
    [...machines].flatMap(([{ clustered }, host]) => (clustered === false ? [host] : [])),
  );
  for (const host of hosts.all) {
    if (host.platform !== 'hyper-v' || host.cluster !== null || host.standalone) continue;
    if (areNodesListed) host.standalone = true;
    else if (own.length === 1 && !withOwnMachines.has(host)) {
      host.cluster = own[0].name;
      findings.add('host-joined', host.name);
    }
  }
};

/** Sets `host` and `cluster` of each machine to the names that they have in the inventory. */
export const placeMachines = (machines: readonly MachineFact[], merging: MergeContext): void => {
  const { clusters, findings } = merging;
  const hostOf = hostFinder(machines, merging);
  const placed = new Map(
    machines.map((machine) => [machine, machine.host ? hostOf(machine, machine.host) : undefined]),
  );
  const clusterOf = (machine: MachineFact) =>
    (machine.clustered ? clusters.of(machine) : clusters.named(machine))?.name ?? null;
  for (const [machine, host] of placed) {
    if (host === undefined || host.cluster !== null || (host.standalone && host.listedIn.length > 0))
      continue;
    host.cluster = clusterOf(machine);
    if (host.cluster !== null) host.standalone = false;
  }
  settleHyperVHosts(merging, placed);
  for (const [machine, host] of placed) {
    if (host) host.platform ??= machine.origin.platform;
    const named = clusters.named(machine)?.name;
    if (host && named && host.cluster !== named)
      findings.add(
        'other-cluster',
        `${machine.name} is in ${named}, but ${host.name} is in ${host.cluster ?? 'no cluster'}`,
      );
    machine.cluster = host ? host.cluster : clusterOf(machine);
    machine.host = host?.name ?? null;
  }
};
