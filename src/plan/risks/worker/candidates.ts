/** The changes that might remove a risk, and the effort of each. Only playing them shows whether they do. */
import { CLUSTER_RESILIENCY, isolationMs } from '../../../simulation/domain/clusters/resiliency.ts';
import { CHANGES, type Change, type ChangeKind, canEnd } from '../../../simulation/domain/replay/changes.ts';
import type { ImportEvidence } from '../../../simulation/domain/import/evidence.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../simulation/domain/hosts/memory.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import type { FailureCase, ImportFindings } from '../model/analysis.ts';
import type { Fix } from '../../../simulation/domain/replay/applied-change.ts';
import { versionOn } from '../../../simulation/engine/hardware/version.ts';
import { companionsOf } from '../../../simulation/engine/hyperv/own-luns.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { evidenceBehind } from './imported.ts';
import { moreNodes } from '../model/risk-text.ts';
import { isOutOfRepair } from './broken.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';

/** One change, or the same change for several objects. Kind `repair` has none, and repairs everything that is broken. */
export type CandidateChange = {
  kind: ChangeKind | 'repair' | 'mend' | 'fit';
  changes: Change[];
  fixes?: Fix[];
  size: number;
  isForLoad?: true;
};

/** A rough order of effort: settings, then a share or a cable, then a switch or a controller, then memory and servers. */
const SIZES = {
  highlyAvailable: 1,
  allOwners: 1,
  autoStart: 1,
  nodeVotes: 1,
  processorCompatibility: 1,
  witness: 2,
  outsideWitness: 2.5,
  secondDomainController: 3,
  teamedAdapters: 3,
  secondPath: 4,
  secondSwitch: 4.5,
  secondNetwork: 5,
  secondController: 5,
  quarterMoreMemory: 6,
  halfMoreMemory: 6,
  moreMemory: 6,
  moreEsxMemory: 8,
  oneMoreNode: 9.1,
  newestVersion: 11,
  sameProcessors: 12,
  replicaSite: 13,
} satisfies Partial<Record<ChangeKind, number>>;
type Kind = keyof typeof SIZES;

/** Added to the size for each node, so that one more node comes before more memory in many. */
export const MEMORY_SHARES: Partial<Record<CandidateChange['kind'], number>> = {
  quarterMoreMemory: 0.25,
  halfMoreMemory: 0.5,
  moreMemory: 1,
  fit: 0,
};

const kindsThatEnd = (cause: string): Kind[] =>
  (Object.keys(SIZES) as Kind[]).filter((it) => canEnd(it, cause));

const SPARED: ReadonlySet<FailureCase['kind']> = new Set(['switch', 'adapter', 'path', 'controller']);

const isConcerned = ({ groups, resources }: World, kind: Kind, vm: Vm): boolean => {
  const { group, resource } = vm;
  if (group === null) return kind === 'highlyAvailable';
  if (kind === 'processorCompatibility') return !vm.cpuCompatibility;
  const { autoStart, persistent, role } = groups[group];
  if (kind === 'autoStart') return !autoStart || !persistent || role?.priority === 'none';
  return kind === 'allOwners' && resources[resource!].possibleOwners !== null;
};

/**
 * Returns the machines that a setting should change. Machines that share a plain LUN have one group, so one's setting
 * can keep the others down. Any machine of a cluster may next start on its newest processors, so all need
 * compatibility.
 */
const machinesFor = (world: World, kind: Kind, down: readonly Vm[]): string[] => {
  const clusters = new Set(down.map(({ lastHost }) => world.hosts[lastHost].cluster));
  const canHide = ({ lastHost }: Vm) =>
    clusters.has(world.hosts[lastHost].cluster) && can(versionOn(world, lastHost), 'processorCompatibility');
  const all =
    kind === 'processorCompatibility'
      ? Object.values(world.vms).filter(canHide)
      : [...new Set(down.flatMap(({ id }) => companionsOf(world, id)))].map((id) => world.vms[id]);
  return all.flatMap((vm) => (isConcerned(world, kind, vm) ? vm.name : []));
};

/** Virtual machines run only in the site of their disks, so that is where a node helps, unless that site is lost. */
const siteFor = ({ hosts, sites }: World, { id }: Cluster, down: readonly Vm[], lost: unknown) => {
  const siteOf = ({ cluster, site }: Host) => (cluster === id && site !== null ? sites[site].name : []);
  const all = Object.values(hosts).flatMap(siteOf);
  const own = down.flatMap(({ lastHost }) => siteOf(hosts[lastHost]));
  return new Set(all).size > 1 ? { site: [...own, ...all].find((name) => name !== lost) } : {};
};

/** A later version helps only by switching to a synchronous copy automatically (R-1330). */
const gainsFailover = ({ luns, arrays }: World, { os }: Cluster, down: readonly Vm[]): boolean =>
  !can(os, 'siteAwareness') &&
  down.some((vm) => vm.luns.some((lun) => arrays[luns[lun].array].replication?.kind === 'synchronous'));

const candidateOf = (
  world: World,
  kind: Kind,
  { faults: [fault] }: FailureCase,
  down: readonly Vm[],
): CandidateChange[] => {
  const clusters = [...new Set(down.flatMap(({ lastHost }) => world.hosts[lastHost].cluster ?? []))].map(
    (id) => world.clusters[id],
  );
  const { of } = CHANGES[kind];
  const objects = {
    clusters: clusters
      .filter((it) => kind !== 'newestVersion' || gainsFailover(world, it, down))
      .map((it) => ({ name: it.name, ...(kind === 'oneMoreNode' && siteFor(world, it, down, fault.site)) })),
    networks: [{ name: String(fault.network) }],
    arrays: [{ name: String(fault.array) }],
    vms: machinesFor(world, kind, down).map((name) => ({ name })),
  };
  const changes = of === null ? [{ kind }] : objects[of].map((object) => ({ kind, ...object }));
  const nodes = clusters.reduce((sum, it) => sum + it.nodes.length, 0);
  return changes.length === 0
    ? []
    : [{ kind, changes, size: SIZES[kind] + nodes * (MEMORY_SHARES[kind] ?? 0) }];
};

export const hasArrayCopy = ({ arrays, luns }: World, vm: Vm): boolean =>
  vm.luns.every((lun) => arrays[luns[lun].array].replication !== null);

/** Whether a machine's files are destroyed with a site and its array has no copy. No node or vote can then start it. */
export const burnsWith = (world: World, { faults: [{ fault, site }] }: FailureCase, vm: Vm): boolean =>
  fault === 'siteDestroyed' &&
  !hasArrayCopy(world, vm) &&
  vm.luns.some((lun) => world.sites[world.arrays[world.luns[lun].array].site!]?.name === site);

/** Proposes a replica site, unless the disks already have a copy to fail over to. */
const replicaFor = (world: World, one: FailureCase, down: readonly Vm[]): CandidateChange[] => {
  const helps = (vm: Vm) =>
    !vm.replica && !hasArrayCopy(world, vm) && can(versionOn(world, vm.lastHost), 'replica');
  return (one.kind === 'site' || one.kind === 'array') && down.some(helps)
    ? candidateOf(world, 'replicaSite', one, down)
    : [];
};

/** No change of the cluster helps if an array or the only site is lost. */
const isBeyondCluster = ({ faults: [{ fault }] }: FailureCase): boolean =>
  fault === 'arrayDown' || fault === 'arrayDestroyed' || fault === 'datacenterDestroyed';

/** Returns the cluster's machines that run in reality but did not fit on the imported hosts. */
export const unplacedMachinesIn = (evidence: readonly ImportEvidence[], { cluster }: FailureCase): string[] =>
  evidence.flatMap((it) => (it.topic === 'no-room' && it.cluster === cluster && it.vms) || []);

/** Machines do not pack perfectly, so the even share may not be enough. */
const MARGINS = [1, 1.07, 1.15, 1.25, 1.5, 2];

/** Returns node memory sizes with which all machines that should run might fit, even after the failure. */
export const fitsFor = (world: World, one: FailureCase, waiting: readonly string[]): CandidateChange[] => {
  const [cluster, wanted] = [named(world, 'clusters', one.cluster!)!, new Set(waiting)];
  const sizes = Object.values(world.vms)
    .filter((vm) => world.hosts[vm.lastHost].cluster === cluster.id && (isServing(vm) || wanted.has(vm.name)))
    .map(({ ramMB }) => vmMemoryMB(ramMB));
  const nodes = cluster.nodes
    .map((id) => world.nodes[id])
    .filter(({ paused, host }) => !paused && world.hosts[host].power.kind === 'on');
  const shareMB = sumOf(sizes, (it) => it) / Math.max(1, nodes.length - one.hosts.length);
  const minMB = sizes.reduce((a, b) => Math.max(a, b), shareMB) + HOST_RESERVE_MB;
  return MARGINS.map((margin) => ({
    kind: 'fit',
    changes: [],
    fixes: [{ kind: 'memory', cluster: cluster.name, gigabytes: Math.ceil((minMB * margin) / 1_024) }],
    size: 10 * margin,
  }));
};

/**
 * Adds the hosts that the processor load needs. They come first, because their memory may make another change
 * unnecessary.
 */
export const hostsFor = (cluster: string, count: number): CandidateChange => ({
  kind: 'oneMoreNode',
  changes: moreNodes(cluster, count),
  size: count * SIZES.oneMoreNode,
  isForLoad: true,
});

/** Proposes fixing the cause that the imported files show, which counts as the smallest change. */
const fixFor = (
  evidence: readonly ImportEvidence[],
  one: FailureCase,
  reasons: readonly DownReason[],
): CandidateChange[] => {
  const causes = new Set(reasons.flatMap((reason) => evidenceBehind(evidence, one, reason)));
  const fixes = Array.from(causes, (it): Fix => ({ kind: 'mend', evidence: it }));
  return fixes.length === 0 ? [] : [{ kind: 'mend', changes: [], fixes, size: 0.4 }];
};

/** `world` is the unchanged datacenter at the start of the case. */
export const candidatesFor = (
  world: World,
  one: FailureCase,
  reasons: readonly DownReason[],
  { evidence = [], assumptions = [] }: Partial<ImportFindings>,
): CandidateChange[] => {
  // A setting would free such a machine in the simulation, but not in reality.
  const isFalseHelp = (kind: Kind, { causes }: DownReason) =>
    causes !== undefined && (kind === 'allOwners' || kind === 'highlyAvailable');
  const vms = new Map(Object.values(world.vms).map((vm) => [vm.name, vm]));
  const downWith = (some: readonly DownReason[]) =>
    some.flatMap((it) => it.vms.flatMap((name) => vms.get(name) ?? []));
  // An import's array and site are assumed, and need no fix until the user confirms them.
  const isAssumed = assumptions.some(({ topic, answered }) => topic === one.kind && !answered);
  const replica = isAssumed ? [] : replicaFor(world, one, downWith(reasons));
  const isAllBurnt = reasons.length > 0 && downWith(reasons).every((vm) => burnsWith(world, one, vm));
  if (isBeyondCluster(one) || isAllBurnt) return replica;
  const isForGuests = named(world, 'networks', String(one.faults[0].network))?.purpose === 'guest';
  const spares = (SPARED.has(one.kind) ? kindsThatEnd(one.kind) : []).filter(
    (kind) => isForGuests || kind !== 'teamedAdapters',
  );
  const kinds = new Set([...spares, ...reasons.flatMap(({ kind }) => kindsThatEnd(kind))]);
  return [
    ...fixFor(evidence, one, reasons),
    ...(isOutOfRepair(world) ? [{ kind: 'repair' as const, changes: [], size: 0.5 }] : []),
    ...[...kinds].flatMap((kind) =>
      candidateOf(
        world,
        kind,
        one,
        downWith(reasons.filter((it) => canEnd(kind, it.kind) && !isFalseHelp(kind, it))),
      ),
    ),
    ...replica,
  ];
};

/** The reasons that a setting causes. Other owners may also cure a lack of memory, but only a play can show that. */
const OF_SETTINGS = new Set(['noOwner', 'notClustered', 'idle', 'votes', 'otherProcessors']);

/** Returns the free changes that remove a cause of a host outage. Each list is applied whole or not at all. */
export const settingsFor = (
  world: World,
  failure: FailureCase,
  all: readonly DownReason[],
  imported: Partial<ImportFindings>,
): Change[][] => {
  if (failure.kind !== 'host') return [];
  const cluster = named(world, 'clusters', failure.cluster ?? '');
  const waitsLong = cluster && isolationMs(cluster) > CLUSTER_RESILIENCY.resiliencyPeriodSeconds * SECOND;
  const reasons = all.filter(({ kind }) => OF_SETTINGS.has(kind));
  return [
    ...candidatesFor(world, failure, reasons, imported).flatMap((it) =>
      it.size === 1 || it.kind === 'witness' ? [it.changes] : [],
    ),
    ...(waitsLong ? [[{ kind: 'shorterIsolation' as const, name: cluster.name }]] : []),
  ];
};
