/**
 * The outage that is under way, or the last one while it is news: what failed, who is affected, what happens next. It
 * spans all unplanned outages that overlap, so that there is one count for everything that is down.
 */
import type { Fact, FactName } from '../domain/facts.ts';
import type { HostId, NodeId, VmId } from '../domain/ids.ts';
import { listed } from '../domain/listed.ts';
import type { Outage as VmOutage, Vm } from '../domain/records/virtual-machines.ts';
import type { SimMs } from '../domain/units.ts';
import { clusterHealthIn } from '../store/cluster-health.ts';
import type { DatacenterState, Tables } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import { recordsWhere } from '../store/records-where.ts';
import { stableValue } from '../store/stable-rows.ts';
import { causeOf, chainOf, type Cause } from '../domain/causes.ts';

/** How long the end of an outage is news. */
const NEWS_MS = 15 * 60_000;

export type Outage = {
  since: SimMs;
  /** When the last virtual machine was available again; null while one is not. */
  overAt: SimMs | null;
  /** Virtual machines that went down, and how many of them are available again. */
  hit: VmId[];
  back: number;
  /** `stopped`: a cluster is without quorum, and nothing comes back until it has it again. */
  state: 'deciding' | 'recovering' | 'stopped' | 'over';
  /** The host that failed first, if it was one. */
  host: HostId | null;
  /** What failed, and how the cluster stands or decided, as sentences; empty where there is nothing to say. */
  cause: string;
  quorum: string;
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

/** How a host is lost at once, whether or not something ran there. */
const LOSSES: ReadonlySet<FactName> = new Set(['hostPowerLost', 'hostStopError', 'serviceKilled']);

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

const causesOf = (hits: readonly Hit[], loss: Fact | undefined, state: DatacenterState): Cause[] => {
  const nameOf = nameOfIn(state.tables);
  const ids = [...new Set(hits.map(({ outage }) => outage.because)), ...(loss ? [loss.id] : [])];
  const found = new Map<number, Cause>();
  for (const id of ids) {
    const cause = causeOf(chainOf(state.facts, id), nameOf);
    if (cause) found.set(cause.id, cause);
  }
  return [...found.values()].toSorted((a, b) => a.id - b.id);
};

/** "HVNODE01 and HVNODE02 lost power" instead of the same clause twice. */
const together = (causes: readonly Cause[]): string[] => {
  const byWhat = new Map<string, string[]>();
  for (const { subject, text } of causes) {
    const what = text.slice(subject.length);
    byWhat.set(what, [...(byWhat.get(what) ?? []), subject]);
  }
  return [...byWhat].map(([what, subjects]) =>
    // Without a name in front, the same clause is the same event.
    subjects.length === 1 || subjects[0] === ''
      ? `${subjects[0]}${what}`
      : `${listed(subjects)}${what
          .replace(/^ was /, ' were ')
          .replace(/^ has /, ' have ')
          .replace(/ its /, ' their ')}`,
  );
};

const causeSentence = (causes: readonly Cause[]): string => {
  const [first, ...others] = together(causes);
  if (first === undefined) return '';
  return `${listed([first === causes[0].text ? causes[0].sentence : first, ...others])}.`;
};

/** Whether a lost node still counts as a member, or the regroup that removes it is running. */
const isUndecided = (id: NodeId, { nodes, components }: Tables): boolean =>
  nodes.get(id)?.phase.kind !== 'active' &&
  [...components.values()].some(({ members, lost }) => members.includes(id) || lost.includes(id));

const quorumText = ({ kind, data, ids }: Fact, tables: Tables): string => {
  const name = ids.cluster ? nameOfIn(tables)(ids.cluster) : 'The cluster';
  return kind === 'quorumKept'
    ? `${name} kept quorum with ${data?.votes} of ${data?.total} votes.`
    : `${name} lost quorum and has started again.`;
};

const WITHOUT_QUORUM =
  'Without quorum, even healthy nodes stop, so that no virtual machine runs twice. Bring back enough votes.';

const outageOf = (state: DatacenterState): Outage | null => {
  const { tables, facts, at } = state;
  const latest = latestLoss(state);
  const { hits, begins } = overlapping(everHit(state), at, latest?.at ?? null);
  if (begins === null) return null;
  const loss = latest && latest.at >= begins ? latest : undefined;
  const causes = causesOf(hits, loss, state);
  const back = hits.filter(({ outage }) => outage.to !== null).length;
  const decision = decisionOf(facts, begins);
  const host = causes.find(({ ids }) => ids.host)?.ids.host ?? null;
  const lostNode = (loss?.ids.host && tables.hosts.get(loss.ids.host)?.node) ?? null;
  const isDeciding = lostNode !== null && isUndecided(lostNode, tables);
  const stopped = clusterHealthIn(state).find(({ up }) => !up);
  const isStopped = stopped !== undefined;
  const isOver = back === hits.length && !isDeciding && !isStopped;
  const ends = hits.map(({ outage }) => outage.to ?? at);
  const progress = isStopped ? 'stopped' : isDeciding ? 'deciding' : 'recovering';
  return {
    since: begins,
    overAt: isOver ? Math.max(begins, ...ends) : null,
    hit: hits.map(({ vm }) => vm.id).toSorted((a, b) => Number(a.slice(3)) - Number(b.slice(3))),
    back,
    state: isOver ? 'over' : progress,
    host,
    cause: causeSentence(causes),
    // The votes of this moment, as they stand elsewhere on the screen: by now even the last nodes have stopped.
    quorum: stopped
      ? `${stopped.sentence}. ${WITHOUT_QUORUM}`
      : isDeciding
        ? `The other nodes no longer receive heartbeats from ${nameOfIn(tables)(lostNode)} and are checking quorum.`
        : decision
          ? quorumText(decision, tables)
          : '',
    wasStopped: facts.some((fact) => fact.at >= begins && fact.kind === 'clusterFormed'),
    memoryLost: hits.every(({ outage }) => outage.memory === 'lost'),
  };
};

export const currentOutage = stableValue(outageOf);
