/** Applies fixes to an imported datacenter: removes the cause of some evidence, adds memory, or records an answer. */
import type {
  ImportSubject,
  Assumption,
  AssumptionTopic,
} from '../../../simulation/domain/import/assumptions.ts';
import type { ImportEvidence, EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import type { NotApplicable } from '../../../simulation/domain/replay/comparison.ts';
import type { Scenario, ScenarioHost, ScenarioVm } from '../../../simulation/domain/scenario.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { Fix, FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { applyAfterFixes } from '../../../simulation/what-if/changes/apply.ts';
import { freeName } from '../../../simulation/domain/setup/free-name.ts';
import { OF_MACHINES } from './imported.ts';
import { isFaultOf } from '../../../simulation/domain/import/found-faults.ts';
import { assumptionsOf, importEvidenceIn } from '../../../simulation/domain/import/findings.ts';

type Design = Scenario & { assumptions: Assumption[]; evidence: ImportEvidence[] };

/** An import merges entries that differ only in their machines, so the key omits those. They may also have been renamed. */
const keyOf = (one: ImportSubject): string => JSON.stringify({ ...one, vms: undefined });

const ownOf = <T extends ImportSubject>(all: readonly T[], wanted: T): T[] =>
  all.filter((it) => keyOf(it) === keyOf(wanted));

const among = <T extends { name: string }>(all: readonly T[], names: readonly string[] = []): T[] => {
  const wanted = new Set(names);
  return all.filter(({ name }) => wanted.has(name));
};

/** Returns the nodes of `cluster`, or of all clusters. */
const nodesOf = ({ clusters, hosts }: Design, cluster?: string): ScenarioHost[] =>
  among(
    hosts,
    clusters.flatMap(({ name, nodes }) => (name === (cluster ?? name) ? nodes : [])),
  );

/** Other evidence may still keep a machine off some of these hosts. */
const freeOwners = (design: Design, { vms, hosts = [], cluster }: ImportEvidence): void => {
  for (const vm of among(design.vms, vms).filter(({ possibleOwners }) => possibleOwners.length > 0)) {
    const others = design.evidence.filter((it) => it.vms?.includes(vm.name) && OF_MACHINES.has(it.topic));
    const barred = others.flatMap((it) => it.hosts ?? []);
    const owners = new Set([...vm.possibleOwners, ...hosts.filter((name) => !barred.includes(name))]);
    const isFree = others.every((it) => !it.hosts) && owners.size === nodesOf(design, cluster).length;
    vm.possibleOwners = isFree ? [] : [...owners];
  }
};

const shareMachines = (design: Design, { vms, cluster }: ImportEvidence): void => {
  const os = design.clusters.find(({ name }) => name === cluster)?.os;
  for (const [local, own] of Map.groupBy(among(design.vms, vms), ({ luns }) => luns[0])) {
    const { luns } = design.arrays.find((array) => array.luns.some(({ name }) => name === local))!;
    const name = freeName(
      'Volume1',
      design.arrays.flatMap((array) => array.luns),
    );
    luns.push({
      ...among(luns, [local])[0],
      name,
      kind: can(os, 'sharedVolumes') ? 'csv' : 'cluster-file-system',
    });
    for (const vm of own) {
      Object.assign(vm, { luns: [name], highlyAvailable: true, startsWithHost: false });
      delete vm.startsIfRunning;
    }
  }
};

/** Adds a second port, teamed if there is no second guest network. A host without storage ports already has two paths. */
const addPorts =
  (purpose: 'storage' | 'guest') =>
  (design: Design, { hosts }: ImportEvidence) => {
    for (const { nics } of among(design.hosts, hosts)) {
      const own = nics.find((nic) => nic.purpose === purpose);
      if (own === undefined || nics.some((nic) => nic !== own && nic.purpose === purpose)) continue;
      const other = design.networks.find(
        (it) => it.purpose === purpose && nics.every(({ network }) => network !== it.name),
      );
      if (other === undefined && purpose === 'guest') own.team ??= own.name;
      nics.push({
        ...own,
        name: freeName(other?.name ?? own.name, nics),
        network: other?.name ?? own.network,
      });
    }
  };

const FIXES: Partial<Record<EvidenceTopic, (design: Design, evidence: ImportEvidence) => void>> = {
  'local-disk': freeOwners,
  reach: freeOwners,
  'no-switch': freeOwners,
  'local-iso': freeOwners,
  'no-path': freeOwners,
  'no-uplink': freeOwners,
  'volume-down': freeOwners,
  'node-share': freeOwners,
  'witness-inside': ({ clusters, hosts }, { cluster }) => {
    for (const it of clusters)
      if (it.name === cluster && it.share) it.share = `\\\\${freeName('FS1', hosts)}\\Witness`;
  },
  'no-port-group': freeOwners,
  'few-processors': (design, evidence) => {
    for (const vm of among(design.vms, evidence.vms))
      vm.vcpus = Math.min(vm.vcpus, evidence.cores ?? vm.vcpus);
    freeOwners(design, evidence);
  },
  'local-only': shareMachines,
  'one-path': addPorts('storage'),
  'one-uplink': addPorts('guest'),
};

const DEAD_LINKS: Partial<Record<EvidenceTopic, EvidenceTopic>> = {
  'no-path': 'dead-path',
  'no-uplink': 'one-uplink',
};

/** Repairing a link resolves all evidence about it: for the host's own machines and those of every other host. */
const isOfSameLink = (
  fixed: ImportEvidence,
  { topic, cluster, volume, network, count, hosts = [] }: ImportEvidence,
): boolean =>
  fixed.topic in DEAD_LINKS &&
  (topic === fixed.topic ? volume === fixed.volume : topic === DEAD_LINKS[fixed.topic] && count === 0) &&
  cluster === fixed.cluster &&
  network === fixed.network &&
  hosts.every((name) => fixed.hosts?.includes(name));

const applyFix = (design: Design, evidence: ImportEvidence): void => {
  design.evidence = design.evidence.filter((it) => it !== evidence);
  design.orders = design.orders.filter((action) => !isFaultOf(evidence, action));
  FIXES[evidence.topic]?.(design, evidence);
};

const addMemory = (design: Design, cluster: string, gigabytes: number): string | void => {
  const nodes = nodesOf(design, cluster);
  for (const node of nodes) node.ramMB = Math.max(node.ramMB, gigabytes * 1_024);
  const running = Map.groupBy(
    design.vms.filter(({ state }) => state === 'running'),
    ({ on }) => on,
  );
  const takenMB = ({ ramMB }: ScenarioVm) => vmMemoryMB(ramMB);
  const free = new Map(
    nodes.map((it) => [it, it.ramMB - HOST_RESERVE_MB - sumOf(running.get(it.name) ?? [], takenMB)]),
  );
  const isWaiting = (it: ImportEvidence) => it.topic === 'no-room' && it.cluster === cluster;
  const waiting = among(
    design.vms,
    design.evidence.filter(isWaiting).flatMap(({ vms = [] }) => vms),
  );
  for (const vm of waiting.filter(({ state }) => state !== 'running').toSorted((a, b) => b.ramMB - a.ramMB)) {
    const mayOwn = ({ name, paused }: ScenarioHost) =>
      name === vm.on ||
      (vm.highlyAvailable !== false &&
        !paused &&
        (vm.possibleOwners.length === 0 || vm.possibleOwners.includes(name)));
    const able = nodes.filter((it) => it.power === 'on' && mayOwn(it) && free.get(it)! >= takenMB(vm));
    const node =
      able.find(({ name }) => name === vm.on) ?? able.toSorted((a, b) => free.get(b)! - free.get(a)!).at(0);
    if (node === undefined) return `${vm.name} would still find no room.`;
    free.set(node, free.get(node)! - takenMB(vm));
    Object.assign(vm, { state: 'running', on: node.name });
  }
  design.evidence = design.evidence.filter((it) => !isWaiting(it));
  design.assumptions = design.assumptions.filter(
    (it) => it.topic !== 'did-not-fit' || it.cluster !== cluster,
  );
};

/** Removes the ports that `isSpare` picks, and the networks that are then unused. */
const removePorts = (
  design: Design,
  hosts: readonly ScenarioHost[],
  isSpare: (nic: ScenarioHost['nics'][number], host: ScenarioHost) => boolean,
): void => {
  for (const host of hosts) host.nics = host.nics.filter((nic) => !isSpare(nic, host));
  const used = new Set(design.hosts.flatMap(({ nics }) => nics.map(({ network }) => network)));
  design.networks = design.networks.filter(({ name }) => used.has(name));
};

const isSecond =
  (purpose: string) =>
  (nic: ScenarioHost['nics'][number], { nics }: ScenarioHost) =>
    nic.purpose === purpose && nic !== nics.find((it) => it.purpose === purpose);

/** What answering "no" to an assumption changes. "Yes" confirms the datacenter as it is. */
const IF_NO: Partial<Record<AssumptionTopic, (design: Design, assumption: Assumption) => void>> = {
  array: ({ evidence }) => void evidence.push({ topic: 'mirrored' }),
  site: ({ evidence }) => void evidence.push({ topic: 'several-sites' }),
  ha: ({ evidence }, { cluster }) => void evidence.push({ topic: 'ha-off', cluster }),
  witness: ({ clusters }, { cluster }) => {
    for (const it of clusters)
      if (it.name === (cluster ?? it.name))
        Object.assign(it, { quorumModel: 'NM', witness: null, share: null });
  },
  drives: (design, { cluster, vms, volume }) => {
    for (const [host, own] of Map.groupBy(among(design.vms, vms), ({ on }) => on)) {
      const hosts = nodesOf(design, cluster).flatMap(({ name }) => (name === host ? [] : name));
      for (const vm of own) vm.possibleOwners = [host];
      design.evidence.push({
        topic: 'local-disk',
        cluster,
        hosts,
        vms: own.map(({ name }) => name),
        volume,
        host,
      });
    }
  },
  // "Cluster" is the network that an import adds for the second switch.
  switches: (design) =>
    removePorts(
      design,
      design.hosts,
      (nic, host) => nic.network === 'Cluster' || isSecond('guest')(nic, host),
    ),
  paths: (design, { cluster }) => {
    const nodes = nodesOf(design, cluster);
    removePorts(design, nodes, isSecond('storage'));
    for (const { nics } of nodes)
      if (!nics.some(({ purpose }) => purpose === 'storage'))
        nics.push({ name: freeName('Storage 1', nics), purpose: 'storage', network: null });
    design.evidence.push({ topic: 'one-path', cluster, hosts: nodes.map(({ name }) => name), count: 1 });
  },
};

const takeFix = (design: Design, fix: Fix): string | void => {
  if (fix.kind === 'mend') {
    const alike = design.evidence.filter((it) => isOfSameLink(fix.evidence, it));
    for (const it of new Set([...ownOf(design.evidence, fix.evidence), ...alike])) applyFix(design, it);
    return;
  }
  if (fix.kind === 'memory') return addMemory(design, fix.cluster, fix.gigabytes);
  for (const it of ownOf(design.assumptions, fix.assumption)) {
    it.answered = true;
    if (!fix.isYes) IF_NO[it.topic]?.(design, it);
  }
};

/** Returns the datacenter file with a candidate's fixes and changes, keeping its timed actions. */
export const revised = (
  original: Scenario,
  { changes, fixes = [] }: FixCandidate,
): Scenario | NotApplicable => {
  const design: Design = structuredClone({
    ...original,
    assumptions: assumptionsOf(original),
    evidence: importEvidenceIn(original),
  });
  for (const fix of fixes) {
    const reason = takeFix(design, fix);
    if (reason) return { reason };
  }
  // Even empty lists would mark the file as an import.
  const unmarked =
    (original.assumptions ?? original.evidence) ? {} : { assumptions: undefined, evidence: undefined };
  const fixed: Scenario = fixes.length > 0 ? { ...design, ...unmarked } : original;
  const changed = applyAfterFixes(fixed, original.hosts, changes);
  if ('reason' in changed) return changed;
  const read = parseScenario(
    toFile({ ...changed, orders: fixed.orders, randomFaults: fixed.randomFaults, expect: fixed.expect }),
  );
  return read.ok
    ? read.scenario
    : { reason: `The changed datacenter would not be valid. ${read.problems[0].reason}` };
};
