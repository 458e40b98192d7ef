/**
 * The outage that is under way, or the last one while it is news: what failed, who is affected, what happens next. It
 * spans all unplanned outages that overlap, so that there is one count for everything that is down.
 */
import type { Cause } from '../domain/outages/causes.ts';
import { heartbeatsText } from '../domain/diagnosis/machine-text.ts';
import type { Fact, FactName } from '../domain/facts.ts';
import type { HostId, NodeId, VmId } from '../domain/ids.ts';
import type { Outage as VmOutage, Vm } from '../domain/records/virtual-machines.ts';
import type { SimMs } from '../domain/units.ts';
import { blockedIn } from '../store/blocked.ts';
import { clusterHealthIn } from '../store/cluster-health.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import { recordsWhere } from '../store/records-where.ts';
import { stableValue } from '../store/stable-rows.ts';
import { causesSentence } from './causes-text.ts';
import { causesAt, lastBlows, LOSSES } from './trigger.ts';

/** How long the end of an outage is news. */
const NEWS_MS = 15 * 60_000;

export type Outage = {
  since: SimMs;
  /** When the last virtual machine was available again; null while one is not. */
  overAt: SimMs | null;
  /** Virtual machines that went down, and how many of them are available again. */
  hit: VmId[];
  back: number;
  /** The one that was down the longest. */
  longest: VmId | null;
  /** `stopped`: a cluster is without quorum, and nothing comes back until it has it again. */
  state: 'deciding' | 'recovering' | 'stopped' | 'over';
  /** The host that failed first, if it was one. */
  host: HostId | null;
  /** What failed, and how the cluster stands or decided, as sentences; empty where there is nothing to say. */
  cause: string;
  quorum: string;
  causes: Cause[];
  /** A cluster lost quorum on the way. */
  wasStopped: boolean;
  /** The virtual machines went down, as opposed to users only losing the way to them. */
  memoryLost: boolean;
};

type Hit = { vm: Vm; outage: VmOutage };

export const lastUnplanned = ({ outage, pastOutages }: Vm): VmOutage | undefined =>
  outage && !outage.planned ? outage : pastOutages.find(({ planned }) => !planned);

const everHit = recordsWhere('vms', (vm) => lastUnplanned(vm) !== undefined);

/** Those that overlap with one that is open or news; `begins`: of the whole chain of them. */
const overlapping = (
  vms: readonly Vm[],
  now: SimMs,
  first: SimMs | null,
): { hits: Hit[]; begins: SimMs | null } => {
  const all: Hit[] = [];
  for (const vm of vms) {
    const outage = lastUnplanned(vm);
    if (outage && (outage.to ?? now) >= now - NEWS_MS) all.push({ vm, outage });
  }
  all.sort((a, b) => (b.outage.to ?? now) - (a.outage.to ?? now));
  // A loss that is older than the newest outage belongs to it only if the chain reaches back to it.
  let begins = first !== null && all.every(({ outage }) => (outage.to ?? now) < first) ? first : null;
  const hits: Hit[] = [];
  for (const hit of all) {
    const to = hit.outage.to ?? now;
    if (to < (begins ?? now - NEWS_MS)) break;
    begins = Math.min(begins ?? to, hit.outage.from);
    hits.push(hit);
  }
  return { hits, begins };
};

const latestLoss = ({ facts, at }: DatacenterState): Fact | undefined => {
  const loss = facts.findLast(({ kind }) => LOSSES.has(kind));
  return loss && at - loss.at < NEWS_MS ? loss : undefined;
};

const DECISIONS: ReadonlySet<FactName> = new Set(['quorumKept', 'quorumLost', 'clusterDown']);

/** Of a cluster that was split, the side that goes on; no side does when the cluster went down. */
const decisionOf = (facts: readonly Fact[], since: SimMs): Fact | undefined => {
  const later = facts.filter(({ at, kind }) => at >= since && DECISIONS.has(kind));
  const down = later.findLastIndex(({ kind }) => kind === 'clusterDown');
  return down < 0
    ? later.findLast(({ kind }) => kind === 'quorumKept')
    : later.slice(0, down).findLast(({ kind }) => kind === 'quorumLost');
};

/** Whether a lost node still counts as a member, or the regroup that removes it is running. */
const isUndecided = (id: NodeId, { nodes, components }: Tables): boolean =>
  nodes.get(id)?.phase.kind !== 'active' &&
  [...components.values()].some(({ members, lost }) => members.includes(id) || lost.includes(id));

/** The number of nodes that miss it. */
const watchersOf = (id: NodeId, { nodes }: Tables): number =>
  [...nodes.values()].filter(
    ({ cluster, phase }) => cluster === nodes.get(id)?.cluster && phase.kind === 'active',
  ).length;

/** The votes are those of this moment, as they stand elsewhere on the screen. */
const quorumText = ({ kind, ids }: Fact, state: DatacenterState): string => {
  const health = clusterHealthIn(state).find(({ id }) => id === ids.cluster);
  if (!health?.up || health.deciding) return '';
  const { name, votes, total, forced, sentence } = health;
  if (forced) return `${sentence}.`;
  if (kind !== 'quorumKept') return `${name} lost quorum and has started again.`;
  return votes === total ? `${name} kept quorum.` : `${name} kept quorum with ${votes} of ${total} votes.`;
};

const outageOf = (state: DatacenterState): Outage | null => {
  const { tables, facts, at } = state;
  const latest = latestLoss(state);
  const { hits, begins } = overlapping(
    // A virtual machine that was stopped on purpose after it failed keeps no outage open.
    everHit(state).filter(
      ({ id, outage }) => outage?.planned !== false || blockedIn(state, id)?.blocker.kind !== 'stopped',
    ),
    at,
    latest?.at ?? null,
  );
  if (begins === null) return null;
  const loss = latest && latest.at >= begins ? latest : undefined;
  const back = hits.filter(({ outage }) => outage.to !== null).length;
  const decision = decisionOf(facts, begins);
  const lostNode = (loss?.ids.host && tables.hosts.get(loss.ids.host)?.node) ?? null;
  const isDeciding = lostNode !== null && isUndecided(lostNode, tables);
  // While some are down, the causes of those that are back are no news.
  const open = hits.filter(({ outage }) => outage.to === null);
  const blows =
    open.length > 0
      ? lastBlows(
          open.map(({ vm }) => vm),
          facts,
        )
      : hits.map(({ outage }) => outage.because);
  const causes = causesAt(loss && (isDeciding || open.length === 0) ? [...blows, loss.id] : blows, state);
  const host = causes.find(({ ids }) => ids.host)?.ids.host ?? null;
  const isStopped = clusterHealthIn(state).some(({ up }) => !up);
  const isOver = back === hits.length && !isDeciding && !isStopped;
  const ends = hits.map(({ outage }) => outage.to ?? at);
  const lengthOf = ({ outage }: Hit) => (outage.to ?? at) - outage.from;
  const progress = isStopped ? 'stopped' : isDeciding ? 'deciding' : 'recovering';
  return {
    since: begins,
    overAt: isOver ? Math.max(begins, ...ends) : null,
    hit: hits.map(({ vm }) => vm.id).toSorted((a, b) => Number(a.slice(3)) - Number(b.slice(3))),
    back,
    longest: hits.toSorted((a, b) => lengthOf(b) - lengthOf(a)).at(0)?.vm.id ?? null,
    state: isOver ? 'over' : progress,
    host,
    cause: causesSentence(causes, nameOfIn(tables)),
    quorum: isDeciding
      ? heartbeatsText(nameOfIn(tables)(lostNode), watchersOf(lostNode, tables), {})
      : decision
        ? quorumText(decision, state)
        : '',
    causes,
    wasStopped: facts.some((fact) => fact.at >= begins && fact.kind === 'clusterFormed'),
    memoryLost: hits.every(({ outage }) => outage.memory === 'lost'),
  };
};

export const currentOutage = stableValue(outageOf);
