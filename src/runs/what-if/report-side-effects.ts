/** Follows the faults of a replay, to tell afterward what they did that no outage shows. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { Fact } from '../../domain/facts.ts';
import { causeOf } from '../../domain/outages/causes.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import { faultOf, WITNESS_LOSSES } from '../../domain/outages/outage-cause.ts';
import type { Report } from '../../domain/outages/report.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { frozenIn, diagnoseAmong } from '../../engine/answers/diagnosis/diagnose.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import type { World } from '../../engine/kernel/world.ts';
import type { VmOutage } from './replay.ts';
import { troubledClusters, hasTwoClusters } from '../../engine/answers/diagnosis/clusters.ts';
import { sentences } from '../../domain/diagnosis/wording.ts';
import { formatQuantity, formatDuration } from '../../format/format.ts';
import { chainOf, factOf } from '../../engine/kernel/history.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import type { ClusterId, FactId, HostId } from '../../domain/ids.ts';
import { LastCopies } from './report-last-copies.ts';
import { clusterOfFact, isWitnessBack } from '../../engine/answers/comebacks.ts';
import { lacksStorage } from './report-weakened.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { lacksDirectory } from './report-next-loss.ts';
import { listed } from '../../domain/text/listed.ts';
import { isForManagement } from './report-faults.ts';

const hasOtherPaths = (world: World, fault: Fact): boolean => {
  const own = warningsIn(world).flatMap((it) =>
    it.kind === 'storagePaths' && it.causes.some(({ id }) => id === fault.id) ? it.up : [],
  );
  return own.length > 0 && !own.includes(0);
};

/** `world` is as it was in the instant of the fault. */
const whyHarmless = (world: World, fact: Fact): string => {
  const { vms, hosts, networks, luns } = world;
  const { host, site, network, lun } = fact.ids;
  const ifEmpty = () =>
    Object.values(world.faults).some(({ fault }) => fault.kind === 'sitePowerLoss') ||
    Object.values(vms).some(({ lastHost }) => (host ? lastHost === host : hosts[lastHost]?.site === site))
      ? ''
      : 'No virtual machine was running there';
  switch (faultOf(fact)) {
    case 'siteLoss': {
      const own = Object.values(world.servers).filter((it) => !it.vm && it.site === site);
      return (
        ifEmpty() &&
        `${ifEmpty()}${
          own.length > 0
            ? `, only the physical server ${listed(
                own.map(({ name }) => name),
                2,
              )}`
            : ''
        }`
      );
    }
    case 'nodePowerLoss':
    case 'blueScreen':
    case 'partition':
    case 'clusterServiceKill':
    case 'hostStorageLoss':
      return ifEmpty();
    case 'storagePathLoss':
      return warningsIn(world).some((it) => it.kind === 'storagePaths' && it.host === host && it.up > 0)
        ? `Another path remained${!ifEmpty() && Object.values(world.faults).some(({ because, fault }) => because === fact.id && fault.kind === 'storagePathLoss' && fault.path === 'active') ? '; switching to it pauses I/O briefly' : ''}`
        : '';
    case 'lunLost':
      if (
        Object.values(vms).some(
          ({ replica }) =>
            replica &&
            hosts[replica.host]?.cluster === luns[lun!]?.cluster &&
            lacksStorage(world, replica.host),
        )
      )
        return 'It holds the replicas';
      return luns[lun!]?.vms.length === 0 &&
        !luns[lun!].witness &&
        Object.values(vms).every(({ guestCluster }) => !guestCluster)
        ? 'No machine was running from it'
        : '';
    case 'nicFailure':
    case 'networkDown':
      if (networks[network!].purpose === 'guest') return host ? ifEmpty() : '';
      if (hasOtherPaths(world, fact)) return 'Another path to storage remained';
      if (
        networks[network!].purpose !== 'parent' &&
        networks[network!].role > 0 &&
        Object.keys(world.faults).length === 1 &&
        Object.values(networks).some(({ id, role }) => id !== network && role > 0)
      )
        return 'The nodes stayed in contact over another network';
      return isForManagement(world, network!)
        ? host
          ? 'That is the management network'
          : 'Users connect over another network'
        : '';
    default:
      return '';
  }
};

/** `world` is as it was when the cluster stopped. Empty if the last fault left its host running, or if the running nodes were not on one side. */
const missingVotes = (world: World, { id, ids }: Fact, hadNoWitness: boolean): string[] => {
  const last = chainOf(world.history, id).at(0)?.ids.host;
  if (last && world.hosts[last].power.kind === 'on') return [];
  const { clusters } = diagnoseAmong(world, { clusters: troubledClusters(world), vms: new Set(), luns: [] });
  const found = clusters.find(({ cluster }) => cluster === ids.cluster);
  if (!found?.stop || found.sides.length > 1 || (found.sides.length === 0 && !last) || found.total === 1)
    return [];
  const hosts = found.absent.flatMap(({ host }) =>
    world.hosts[host].power.kind === 'on' ? [] : world.hosts[host].name,
  );
  return [
    ...hosts,
    ...(found.stop.witness ||
    hadNoWitness ||
    chainOf(world.history, id).some(({ kind }) => WITNESS_LOSSES.has(kind))
      ? ['the witness']
      : []),
  ];
};

/** Explains how the loss of one host of a healthy cluster can take down every machine. */
const heldAll = ({ hosts, vms }: World, fault: Fact): string => {
  if (!['nodePowerLoss', 'blueScreen'].includes(faultOf(fault)!)) return '';
  const { id, cluster } = hosts[fault.ids.host!];
  const all = Object.values(vms);
  return cluster &&
    all.length > 2 &&
    all.every(({ lastHost, outage }) => lastHost === id && outage?.from === fault.at) &&
    Object.values(hosts).every((it) => it.id === id || it.power.kind === 'on')
    ? 'All machines were running on that host.'
    : '';
};

/** The nodes that an evacuation could not use. They may be back, and stand empty, by the end of the report. */
const closedTargetsText = ({ hosts, nodes }: World, host: HostId): string => {
  const { cluster, site } = hosts[host];
  const names = Object.values(nodes).flatMap((it) =>
    it.cluster === cluster &&
    it.host !== host &&
    hosts[it.host].site === site &&
    (it.paused || it.phase.kind !== 'active')
      ? hosts[it.host].name
      : [],
  );
  return names.length > 0 ? `${listed(names, 3)} could take no machines at that time.` : '';
};

/** A cluster can take a while to stop after a fault. */
const isHarmless = ({ at }: Fact, failures: readonly VmOutage[]): boolean =>
  failures.every(({ from, to }) => at + 2 * MINUTE <= from || (to !== null && to <= at));

const cannotReplicate = (world: World): boolean => {
  const { arrays, faults, hosts, nextId, sites, vms } = world;
  if (Object.values(arrays).some(({ down, replication }) => !down && replication?.interrupted)) return true;
  if (nextId.replica === undefined) return false;
  const isCut =
    Object.keys(sites).length === 2 &&
    Object.values(faults).some(({ fault }) => fault.kind === 'siteLinkLoss');
  const replicated = Object.values(vms).filter(({ replica }) => replica);
  return (
    replicated.length > 0 &&
    replicated.every(
      ({ replica, lastHost }) =>
        hosts[replica!.host]?.power.kind !== 'on' ||
        lacksStorage(world, replica!.host) ||
        replica!.machine.luns.some((lun) => world.luns[lun]?.space === 'critical') ||
        (isCut && hosts[replica!.host].site !== hosts[lastHost]?.site),
    )
  );
};

/** Hosts notice the loss of a path within this time. Looking for longer would slow down a large report. */
const FREEZES_WITHIN_MS = 10_000;

export class SideEffects {
  readonly #world: World;
  readonly #lastCopies: LastCopies;
  readonly #notes = new Map<Fact, string>();
  readonly #circumstances = new Map<Fact, string>();
  /** The hosts and the witness that were down at each stop of a cluster. */
  readonly missing = new Map<FactId, string[]>();
  /** `ms` is null while machines are frozen. */
  readonly #freezes: { fault: Fact; from: SimMs; count: number; ms: SimMs | null }[] = [];

  #last: Fact | undefined;
  #force: Fact | undefined;
  /** As it was before a stop: a stopped cluster no longer knows. */
  #withoutWitness = new Set<ClusterId>();
  /** The times in which nothing could be replicated. */
  readonly #gaps: { fault: Fact; from: SimMs; to: SimMs | null }[] = [];

  constructor(world: World) {
    this.#world = world;
    this.#lastCopies = new LastCopies(world);
  }

  /** Call it after each instant, with its events. */
  follow(facts: readonly Fact[]): void {
    this.#lastCopies.follow(facts);
    const faults = facts.filter(faultOf);
    if (faults.length > 0)
      this.#withoutWitness = new Set(
        warningsIn(this.#world).flatMap((it) => (it.kind === 'witnessFailed' ? it.cluster : [])),
      );
    for (const fact of facts)
      if (isWitnessBack(fact)) this.#withoutWitness.delete(clusterOfFact(this.#world, fact)!);
      else if (fact.kind === 'clusterDown')
        this.missing.set(
          fact.id,
          missingVotes(this.#world, fact, this.#withoutWitness.has(fact.ids.cluster!)),
        );
    const drain = facts.find(({ kind }) => kind === 'nodeNotEvacuated');
    const failure = drain && facts.find(({ kind, cause }) => kind === 'jobFailed' && cause === drain.id);
    if (failure) this.#circumstances.set(failure, closedTargetsText(this.#world, drain.ids.host!));
    for (const fault of faults) {
      this.#notes.set(fault, whyHarmless(this.#world, fault));
      this.#circumstances.set(fault, heldAll(this.#world, fault));
    }
    if (facts.length > 0) this.#noteKeptOut();
    this.#force = facts.find(({ data }) => data?.command === jobLabel('forceQuorum')) ?? this.#force;
    if (this.#force && hasTwoClusters(this.#world))
      this.#circumstances.set(this.#force, 'That started a second cluster beside the one with quorum.');
    else if (this.#force && this.#circumstances.has(this.#force)) {
      this.#circumstances.set(
        this.#force,
        `A second cluster then ran beside the one with quorum, for ${formatDuration(this.#world.now - this.#force.at)}.`,
      );
      this.#force = undefined;
    }
    const [{ now }, last] = [this.#world, faults.at(-1) ?? this.#last];
    this.#last = last;
    const gap = this.#gaps.at(-1);
    const isCut = cannotReplicate(this.#world);
    if (last && isCut && gap?.to !== null) this.#gaps.push({ fault: last, from: now, to: null });
    if (!isCut && gap?.to === null) gap.to = now;
    const open = this.#freezes.find(({ ms }) => ms === null);
    if (!last || (!open && now - last.at > FREEZES_WITHIN_MS)) return;
    const count = frozenIn(this.#world).size;
    if (open && count === 0) open.ms = now - open.from;
    if (!open && count > 0) this.#freezes.push({ fault: last, from: now, count, ms: null });
  }

  /** The loss of a domain controller would seem harmless to a cluster whose node had to wait for it. */
  #noteKeptOut(): void {
    const world = this.#world;
    const loss = Object.values(world.faults).findLast(({ fault }) => fault.kind === 'dcDown');
    const event = loss && factOf(world.history, loss.because);
    if (!event || this.#circumstances.get(event)) return;
    const node = warningsIn(world).find(lacksDirectory);
    if (node)
      this.#circumstances.set(event, `Without it, ${nameIn(world)(node.host)} could not rejoin the cluster.`);
  }

  /** Sentences on one event, or nothing. */
  noteOn(event: Fact, failures: readonly VmOutage[], isTangled: boolean): string {
    const freeze = this.#freezes.find(({ fault, ms }) => fault === event && (ms ?? 0) > LONGEST_PAUSE_MS);
    const gap = this.#gaps.find(({ fault, from, to }) => fault === event && (to ?? from) - from >= MINUTE);
    const hasResumed = Object.values(this.#world.arrays).every(
      ({ down, replication }) => !down && !replication?.interrupted,
    );
    const lasting = this.#freezes.find(({ fault, ms }) => fault === event && ms === null);
    const why = lasting
      ? `That froze ${formatQuantity(lasting.count, 'machine')}`
      : freeze
        ? `${formatQuantity(freeze.count, 'machine')} froze for ${formatDuration(freeze.ms!)}`
        : this.#notes.get(event);

    return sentences(
      this.#circumstances.get(event),

      this.#lastCopies.noteOn(event),
      freeze &&
        !isHarmless(event, failures) &&
        isTangled &&
        `That froze ${formatQuantity(freeze.count, 'machine')}.`,
      why && isHarmless(event, failures) && `${why}.`,
      gap &&
        gap.from - event.at < 2 * MINUTE &&
        hasResumed &&
        !warningsIn(this.#world).some((it) => it.kind === 'replica' && it.why !== 'missed') &&
        `Nothing was replicated for ${formatDuration(gap.to! - gap.from)}.`,
    );
  }

  /** A freeze that another fault had begun, and that lasted until this event. */
  frozenBefore(event: Fact | null | undefined): Report['frozenBefore'] {
    const found =
      event &&
      this.#freezes.find(
        ({ fault, from, ms }) =>
          fault.id < event.id && from < event.at && event.at <= from + (ms ?? Infinity),
      );
    return found ? { ms: found.ms, cause: causeOf([found.fault], titleIn(this.#world))!.text } : null;
  }

  worstFreeze(failures: readonly VmOutage[]): Report['freeze'] {
    const worst = this.#freezes
      .flatMap(({ fault, count, ms }) =>
        ms !== null && ms > LONGEST_PAUSE_MS && isHarmless(fault, failures) ? { fault, count, ms } : [],
      )
      .sort((a, b) => b.count * b.ms - a.count * a.ms)
      .at(0);
    return worst
      ? {
          count: worst.count,
          at: worst.fault.at,
          ms: worst.ms,
          cause: causeOf([worst.fault], titleIn(this.#world))!.text,
        }
      : null;
  }
}
