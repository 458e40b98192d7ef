/** What an import adds to an analysis: the evidence that still holds, and the causes behind the engine's reasons. */
import type { ImportSubject, Assumption } from '../../../simulation/domain/import/assumptions.ts';
import { shareServerOf } from '../../../simulation/domain/clusters/witness-share.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import type { ImportEvidence, EvidenceTopic } from '../../../simulation/domain/import/evidence.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import type { FailureCase, ImportFindings } from '../model/analysis.ts';
import { someText } from '../model/evidence-text.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { timedActionsOf } from '../../../simulation/engine/random-faults.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { SavedAction } from '../../../simulation/protocol/saved.ts';
import { changedClustersIn } from './changed-clusters.ts';
import { isFaultOf, WITNESS_FAULTS } from '../../../simulation/domain/import/found-faults.ts';
import type { DownReason } from '../../../simulation/domain/failures/outcome.ts';
import { assumptionsOf, importEvidenceIn } from '../../../simulation/domain/import/findings.ts';

export type Origins = Pick<Scenario, 'assumptions' | 'evidence'> &
  Partial<Pick<Scenario, 'vms' | 'applied' | 'hosts' | 'namesInFiles'>>;

/** Actions that affect no failover. */
const OF_NO_FAILOVER =
  /^(add|change|remove)Service$|^changeCustomers$|^(configureMoney|setTargets|setProposal|setRunbook)$|HostGroup$/;

/**
 * Whether the actions changed more than names and business figures, apart from injecting the faults that the import
 * found.
 */
export const isChangedBy = (actions: readonly SavedAction[], scenario: Scenario): boolean => {
  const timedActions = timedActionsOf(scenario);
  return actions.some(({ name, args, order }) => {
    if (order !== undefined) return !scenario.evidence?.some((it) => isFaultOf(it, timedActions[order]));
    if (name === 'configureVm') return Object.keys(args).some((key) => key !== 'vm' && key !== 'name');
    return !OF_NO_FAILOVER.test(name);
  });
};

/**
 * Returns the time by which the cluster has noticed the imported faults and adjusted its votes, as the real one did
 * long ago.
 */
export const faultsNoticedAt = ({ evidence = [] }: Origins): SimMs =>
  evidence.some(({ topic }) => topic === 'witness-failed' || topic === 'dead-path') ? 2 * MINUTE : 0;

/**
 * Returns a test of whether evidence still holds. The user may have repaired faults, started machines or removed
 * objects since the import.
 */
const holdingIn = (world: World) => {
  const byName = <T extends { name: string }>(table: Record<string, T>) =>
    new Map(Object.values(table).map((it) => [it.name, it]));
  const [vms, hosts] = [byName(world.vms), byName(world.hosts)];
  const failed = Object.values(world.faults).flatMap(({ fault }) =>
    WITNESS_FAULTS.includes(fault.kind) && 'cluster' in fault ? world.clusters[fault.cluster].name : [],
  );
  const witnessServers = Object.values(world.clusters).map(({ share }) => share && shareServerOf(share.name));
  return ({ topic, cluster = '', count, ...about }: ImportEvidence): boolean => {
    const machines = about.vms?.flatMap((name) => vms.get(name) ?? []);
    if (topic === 'witness-failed') return failed.includes(cluster);
    if (topic === 'witness-inside') return witnessServers.includes(about.host!);
    if (topic === 'dead-path' && count === 1)
      return about.hosts?.some((name) => hosts.get(name)?.pathsLost) ?? false;
    return machines?.some((vm) => topic !== 'no-room' || !isServing(vm)) ?? true;
  };
};

const nodesIn = ({ nodes, hosts, clusters }: World) =>
  Object.values(nodes).map(({ host, paused, cluster }) => {
    const { name, ramMB, power } = hosts[host];
    return { cluster: clusters[cluster].name, host: name, isOn: power.kind === 'on', paused, ramMB };
  });

/**
 * Updates the evidence on memory left after a loss to the current nodes. The files do not split the memory in use by
 * machine, so that figure is dropped once fewer machines run.
 */
const memoryTodayIn = (world: World, designed: Scenario['vms']) => {
  const able = Map.groupBy(
    nodesIn(world).filter(({ isOn, paused }) => isOn && !paused),
    ({ cluster }) => cluster,
  );
  const stoppedIn = new Set(
    designed.flatMap(({ state, on }, i) => {
      const id = `vm:${i + 1}`;
      const isStopped = state === 'running' && !(Object.hasOwn(world.vms, id) && isServing(world.vms[id]));
      return isStopped ? on : [];
    }),
  );
  const emptier = new Set(
    nodesIn(world).flatMap(({ host, cluster }) => (stoppedIn.has(host) ? cluster : [])),
  );
  return (evidence: ImportEvidence): ImportEvidence => {
    const { topic, cluster = '', hasMB } = evidence;
    if ((topic !== 'vmware' && topic !== 'startup-memory') || hasMB === undefined) return evidence;
    if (topic === 'vmware' && emptier.has(cluster)) return { topic, cluster };
    const sizes = (able.get(cluster) ?? []).map(({ ramMB }) => ramMB);
    return { ...evidence, hasMB: sumOf(sizes, (it) => it) - Math.max(0, ...sizes) };
  };
};

/**
 * Maps each name in the file to the machine's current name, or to null if it was deleted. Machines are numbered in file
 * order.
 */
const namesToday = ({ vms }: World, designed: Scenario['vms']): Map<string, string | null> =>
  new Map(
    designed.map(({ name }, i) => [name, Object.hasOwn(vms, `vm:${i + 1}`) ? vms[`vm:${i + 1}`].name : null]),
  );

export const importedIn = (world: World, origins: Origins, isChanged = false): ImportFindings | undefined => {
  if (!(origins.assumptions ?? origins.evidence)) return undefined;
  const { vms: designed = [] } = origins;
  const today = namesToday(world, designed);
  const down = new Set(nodesIn(world).flatMap(({ host, isOn }) => (isOn ? [] : host)));
  const isMoot = ({ topic, hosts }: Assumption) =>
    topic === 'host-size' && hosts?.every((it) => down.has(it));
  const named = <T extends ImportSubject>(it: T): T =>
    it.vms
      ? { ...it, vms: it.vms.flatMap((name) => (today.has(name) ? (today.get(name) ?? []) : name)) }
      : it;
  return {
    assumptions: assumptionsOf(origins)
      .map(named)
      .filter((it) => it.vms?.length !== 0 && !isMoot(it)),
    evidence: importEvidenceIn(origins)
      .map(named)
      .filter(holdingIn(world))
      .map(memoryTodayIn(world, designed)),
    idle: nodesIn(world).flatMap(({ cluster, host, isOn, paused }) =>
      isOn && !paused ? [] : { cluster, host, isOn },
    ),
    renamed: [...today].flatMap(([inFiles, name]) =>
      name === null || name === inFiles ? [] : { name, inFiles },
    ),
    namesInFiles: origins.namesInFiles,
    isChanged,
    changedClusters: changedClustersIn(world, origins),
  };
};

export const OF_MACHINES: ReadonlySet<EvidenceTopic> = new Set([
  'local-disk',
  'local-only',
  'reach',
  'no-switch',
  'local-iso',
  'no-path',
  'no-uplink',
  'volume-down',
  'node-share',
  'no-port-group',
  'few-processors',
]);
const OF_PARTS: Partial<Record<FailureCase['kind'], readonly EvidenceTopic[]>> = {
  path: ['dead-path', 'one-path'],
  adapter: ['one-uplink'],
};
export const LOSES_HOSTS: ReadonlySet<FailureCase['kind']> = new Set(['host', 'pair', 'maintenance']);

/** The evidence about the part that fails. */
export const evidenceOfPart = (
  all: readonly ImportEvidence[],
  { kind, hosts: [host] }: FailureCase,
): ImportEvidence[] => all.filter((it) => OF_PARTS[kind]?.includes(it.topic) && it.hosts?.includes(host));

/** The evidence that explains why these machines stay down. */
export const evidenceBehind = (
  all: readonly ImportEvidence[],
  one: FailureCase,
  { kind, vms }: DownReason,
): ImportEvidence[] => {
  if (kind === 'votes')
    return all.filter(
      ({ topic, cluster }) =>
        (topic === 'witness-failed' || topic === 'witness-inside') && cluster === one.cluster,
    );
  const down = new Set(vms);
  // A switch that only some machines use does not explain why others are down.
  if (!LOSES_HOSTS.has(one.kind))
    return evidenceOfPart(all, one).filter((it) => !it.vms || vms.every((name) => it.vms!.includes(name)));
  return all.filter(
    (it) => OF_MACHINES.has(it.topic) && (it.host ?? it.hosts) && it.vms?.some((name) => down.has(name)),
  );
};

/**
 * Adds the causes from the files. The engine only sees that a machine bound to its host has no other possible owner or
 * is not clustered.
 */
export const withCauses = (
  reasons: readonly DownReason[],
  all: readonly ImportEvidence[],
  one: FailureCase,
): DownReason[] =>
  reasons.flatMap((reason) => {
    const causes = evidenceBehind(all, one, reason);
    if (causes.length === 0) return reason;
    const caused = { ...reason, causes: [...new Set(causes.map(({ topic }) => topic))] };
    if (reason.kind !== 'noOwner' && reason.kind !== 'notClustered')
      return { ...caused, text: sentences(someText(causes), reason.text) };
    const bound = new Set(causes.flatMap(({ vms = [] }) => vms));
    const [own, rest] = [true, false].map((is) => reason.vms.filter((name) => bound.has(name) === is));
    return [
      { ...caused, vms: own, text: someText(causes) },
      ...(rest.length > 0 ? [{ ...reason, vms: rest }] : []),
    ];
  });

/** Leaves out the failures of parts that the real datacenter lacks, or has in a form that is not simulated. */
export const realCases = (
  cases: readonly FailureCase[],
  world: World,
  evidence: readonly ImportEvidence[] = [],
) => {
  const has = (wanted: EvidenceTopic) => evidence.some(({ topic }) => topic === wanted);
  const pools = new Set(evidence.flatMap(({ topic, array }) => (topic === 'pool' ? (array ?? []) : [])));
  const onArrays = Object.values(world.vms).filter(({ luns }) =>
    luns.some((lun) => !pools.has(world.arrays[world.luns[lun].array].name)),
  );
  const withPaths = new Set(
    onArrays.flatMap(({ lastHost }) => world.clusters[world.hosts[lastHost].cluster!]?.name ?? []),
  );
  const isReal = ({ kind, cluster, faults: [{ array, fault }] }: FailureCase) => {
    if (kind === 'path')
      return withPaths.has(cluster!) || !evidence.some((it) => it.topic === 'pool' && it.cluster === cluster);
    if (kind === 'array' && has('mirrored')) return false;
    return !pools.has(String(array)) && !(fault === 'datacenterDestroyed' && has('several-sites'));
  };
  const notes = [
    pools.size > 0 && 'Storage on drives inside the hosts is not simulated, so no failure of it is played.',
    has('mirrored') && 'The loss of an array is not played, because an import does not simulate its mirror.',
    has('several-sites') && 'The loss of a site is not played, because an import puts all hosts in one.',
  ];
  return { cases: cases.filter(isReal), notes };
};

export const runsVmware = (imported: ImportFindings | undefined, cluster: string | undefined): boolean =>
  imported?.evidence.some((it) => it.topic === 'vmware' && it.cluster === cluster) === true;

/**
 * Returns the imported adapters and paths that have no spare, and whose loss cannot be played. A simulated host has
 * only one virtual switch, and Hyper-V reaches storage through another node, which VMware does not.
 */
export const singleLinksIn = (imported: ImportFindings | undefined): ImportEvidence[] =>
  (imported?.evidence ?? []).filter((it) =>
    it.topic === 'one-uplink'
      ? it.vms && it.count === 1
      : ['one-path', 'dead-path'].includes(it.topic) && it.count === 1 && runsVmware(imported, it.cluster),
  );
