/**
 * Passes review findings to the verdict as evidence, where they may make the real cluster weaker than the simulated
 * one.
 */
import { FACTS } from '../../../inventory-facts/model/catalog.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import type { EvidenceTopic } from '../../../../simulation/domain/import/evidence.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../../simulation/domain/hosts/memory.ts';
import { sumOf, maxOf } from '../../../../lib/format/numbers.ts';
import type { ReadFindingCode as ReadCode } from '../forms/findings.ts';
import { PLAUSIBLE_MEMORY_MB } from '../forms/merge/checks.ts';
import type { Inventory, InventoryFinding, InventoryNetwork } from '../inventory.ts';
import type { ConversionContext } from './machines.ts';
import { validNameOf } from './notes.ts';
import type { DatacenterPart } from './parts.ts';
import { isRunning, type PlacedMachine } from './placement.ts';

/**
 * The evidence topic of each finding from reading files. All are listed, so that a new one forces a decision.
 * `recorded`: the conversion already records an assumption or evidence for it. `harmless`: it can only make the
 * simulation more pessimistic, or concerns nothing that fails over.
 */
const TOPIC_OF_FINDING: Record<ReadCode, EvidenceTopic | 'recorded' | 'harmless'> = {
  'row-unreadable': 'incomplete',
  'no-answer': 'incomplete',
  'silent-node': 'recorded',
  'too-large': 'incomplete',
  'group-unmatched': 'incomplete',
  'one-host-only': 'incomplete',
  'cell-unreadable': 'incomplete',
  cut: 'incomplete',
  'cut-list': 'incomplete',
  'cut-owners': 'recorded',
  'fault-of-which': 'incomplete',
  'values-differ': 'values-differ',
  'unknown-volume': 'unknown-volume',
  rule: 'rules',
  'host-joined': 'host-joined',
  'missing-machines': 'recorded',
  'machines-not-read': 'recorded',
  'missing-hosts': 'recorded',
  'unknown-host': 'recorded',
  'unlisted-host': 'recorded',
  'host-down': 'recorded',
  'volume-inaccessible': 'recorded',
  'odd-memory': 'recorded',
  'no-memory': 'recorded',
  'only-role': 'recorded',
  'unread-column': 'recorded',
  'rival-column': 'recorded',
  'spare-column': 'recorded',
  quantity: 'recorded',
  'unknown-stage': 'recorded',
  'not-in-service': 'harmless',
  'duplicate-name': 'harmless',
  'duplicate-host': 'harmless',
  'other-cluster': 'harmless',
  'host-as-machine': 'harmless',
  'table-not-read': 'harmless',
  'stray-line': 'harmless',
  'other-role': 'harmless',
  template: 'harmless',
  agent: 'harmless',
  'which-cluster': 'harmless',
  placeholder: 'harmless',
  // The verdict is about failovers inside a cluster, in which a replica has no part.
  replica: 'harmless',
  'replica-critical': 'harmless',
  'replica-runs': 'harmless',
  'replica-unreadable': 'harmless',
  'other-row': 'harmless',
  'same-file': 'harmless',
  'device-unmatched': 'harmless',
  'other-resource': 'harmless',
  'not-needed': 'harmless',
  // The guess picks the unit that gives typical sizes. A proposal is signed only after the user has checked it.
  'unit-guessed': 'harmless',
  rounded: 'harmless',
  unnamed: 'harmless',
  numbered: 'harmless',
  'host-table': 'harmless',
  'machine-table': 'harmless',
  'listed-twice': 'harmless',
  'more-sheets': 'harmless',
  'nearest-version': 'harmless',
};

/** The findings by which a table may have been misunderstood. */
const GUESSES: readonly string[] = [
  'unit-guessed',
  'machine-table',
  'table-not-read',
  'machines-not-read',
  'row-unreadable',
  'host-as-machine',
  'odd-memory',
  'rival-column',
  'spare-column',
  'quantity',
  'unknown-stage',
] satisfies ReadCode[];

export const assumeReading = ({ findings }: Inventory, { notes }: ConversionContext): void => {
  if (!findings.some(({ code }) => GUESSES.includes(code))) return;
  const unread = findings.find(({ code }) => code === 'machines-not-read');
  const ifWrong =
    unread &&
    `${formatQuantity(unread.count, 'machine is', 'machines are')} left out. ${FACTS.reading.ifWrong}`;
  notes.assumeUntilConfirmed('reading', {}, ifWrong ? { ifWrong } : {});
};

const affectsVerdict = ({ code, isOfHealth }: InventoryFinding, { files }: Inventory): boolean => {
  // The collector queries every node, so its machines can really all be on one host.
  if (code === 'one-host-only') return !files.every(({ savedAs }) => /collector/i.test(savedAs));
  // A missing size or power state becomes a visible assumption. A node, path or witness without a state would pass as
  // healthy.
  return code !== 'cell-unreadable' || isOfHealth === true;
};

/** Returns the clusters whose objects a finding's details name, or all clusters if that is unclear. */
const concernedBy = (
  { count, details }: InventoryFinding,
  clusters: readonly DatacenterPart[],
): readonly DatacenterPart[] => {
  const text = details.join('\n');
  const named = clusters.filter(({ group: { hosts, machines } }) =>
    [...hosts.map(({ name }) => name), ...machines.flatMap(({ name, volumes }) => [name, ...volumes])].some(
      (name) => text.includes(name),
    ),
  );
  return named.length > 0 && count <= details.length ? named : clusters;
};

/**
 * Whether a network can replace the `lost` one. A network that the cluster does not use may carry storage traffic, so
 * it has no known replacement.
 */
const standsIn = ({ up, role }: InventoryNetwork, lost: InventoryNetwork): boolean =>
  up !== false && role !== 'none' && lost.role !== 'none' && (lost.role === 'cluster' || role !== 'cluster');

const showNetworks = (
  { name: cluster, group }: DatacenterPart,
  { networks }: Inventory,
  { notes }: ConversionContext,
): void => {
  const own = networks.filter((it) => it.cluster === group.cluster?.name);
  for (const lost of own.filter(({ up }) => up === false)) {
    const count = own.filter((it) => standsIn(it, lost)).length;
    notes.show({ topic: 'network-down', cluster, network: validNameOf(lost.name), count });
  }
};

const restartMB = ({ machine: { source, presentMB } }: PlacedMachine): number =>
  Math.max(presentMB, source.dynamicMemory?.startupMB ?? 0);

/**
 * Records the memory needed to restart machines with their startup RAM, since the simulation restarts them with their
 * current memory. Each further host may be left with a gap too small for a machine.
 */
const showStartup = (
  { name: cluster, hosts, placed }: DatacenterPart,
  { notes }: ConversionContext,
): void => {
  const running = placed.filter(isRunning);
  const vms = running.flatMap((it) => (restartMB(it) > it.machine.presentMB ? it.machine.name : []));
  if (vms.length === 0) return;
  const sizes = hosts.flatMap(({ isOn, isPaused, ramMB }) => (isOn && !isPaused ? ramMB : []));
  const takenMB = (it: PlacedMachine) => vmMemoryMB(restartMB(it));
  const neededMB =
    sumOf(running, takenMB) +
    Math.max(0, sizes.length - 2) * maxOf(running, takenMB) +
    Math.max(0, sizes.length - 1) * HOST_RESERVE_MB;
  const hasMB = sumOf(sizes, (it) => it) - maxOf(sizes, (it) => it);
  notes.show({ topic: 'startup-memory', cluster, vms, neededMB: Math.ceil(neededMB), hasMB });
};

const showChanges = (
  { name: cluster, group, hosts, placed }: DatacenterPart,
  { notes }: ConversionContext,
): void => {
  for (const { name, source, isOn } of hosts)
    if (isOn && source?.state === 'down') notes.show({ topic: 'hosts-started', cluster, hosts: [name] });
  for (const { machine } of placed.filter(isRunning))
    if ((machine.source.memoryMB ?? Infinity) < PLAUSIBLE_MEMORY_MB.min)
      notes.show({ topic: 'tiny-memory', cluster, vms: [machine.name] });
  if ((group.cluster?.hostCount || Infinity) < group.hosts.length)
    notes.show({ topic: 'values-differ', cluster });
};

const showCutOwners = ({ name: cluster, placed }: DatacenterPart, { notes }: ConversionContext): void => {
  const vms = placed
    .filter(isRunning)
    .flatMap(({ machine }) => (machine.source.areOwnersCut ? machine.name : []));
  if (vms.length > 0) notes.show({ topic: 'incomplete', cluster, vms, count: vms.length });
};

/** Records nodes that did not respond. A node that is down counts only if it owns a machine that should run. */
const showSilent = ({ name: cluster, hosts, placed }: DatacenterPart, { notes }: ConversionContext): void => {
  const owners = new Set(placed.flatMap(({ machine, home }) => (machine.state === 'running' && home) || []));
  for (const host of hosts)
    if (host.source?.isSilent && (host.isOn || owners.has(host)))
      notes.show({ topic: 'silent', cluster, hosts: [host.name] });
};

const showUnhealthy = (
  { name: cluster, placed }: DatacenterPart,
  { notes, volumes }: ConversionContext,
): void => {
  for (const name of new Set(placed.flatMap(({ machine }) => machine.source.volumes))) {
    if (volumes.get(name)?.isHealthy !== false) continue;
    notes.show({ topic: 'volume-unhealthy', cluster, volume: validNameOf(name) });
    notes.find('volume-unhealthy', name);
  }
};

export const showDoubts = (
  parts: readonly DatacenterPart[],
  inventory: Inventory,
  context: ConversionContext,
): void => {
  const [clusters, { notes }] = [parts.filter(({ isCluster }) => isCluster), context];
  const among = (names: readonly string[]) =>
    clusters.filter(({ group: { cluster } }) => !cluster || names.includes(cluster.name));
  const showIncomplete = (own: readonly DatacenterPart[] | undefined, count?: number) => {
    for (const about of own?.map(({ name }) => ({ cluster: name })) ?? [{}])
      notes.show({ topic: 'incomplete', ...about, ...(count && { count }) });
  };
  for (const file of inventory.files) if (file.problem) showIncomplete(file.clusters && among(file.clusters));
  for (const finding of inventory.findings.filter((it) => affectsVerdict(it, inventory))) {
    const topic = TOPIC_OF_FINDING[finding.code as ReadCode];
    const own = finding.clusters && among(finding.clusters);
    if (finding.code === 'one-host-only') showIncomplete(concernedBy(finding, clusters));
    else if (topic === 'incomplete') showIncomplete(own, finding.code === 'cut-list' ? finding.count : 0);
    else if (topic !== 'recorded' && topic !== 'harmless')
      for (const { name } of concernedBy(finding, own ?? clusters)) notes.show({ topic, cluster: name });
  }
  for (const part of clusters) {
    showNetworks(part, inventory, context);
    showStartup(part, context);
    showChanges(part, context);
    showCutOwners(part, context);
    showSilent(part, context);
    showUnhealthy(part, context);
  }
};
