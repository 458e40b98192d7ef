/** Finds the outages of different causes that ran into each other. A report tells them as one. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { factOf, allFacts } from '../../engine/kernel/history.ts';
import type { Tangle } from '../../domain/outages/report.ts';
import { type SimMs, MINUTE } from '../../domain/units.ts';
import { plannedChain, originsIn, hasTurned } from '../../engine/answers/outage-origin.ts';
import type { Fact } from '../../domain/facts.ts';
import type { World } from '../../engine/kernel/world.ts';
import { type Counted, ownCause, type HarmSources, orderClause } from './report-harms.ts';
import { causesClause, faultOf } from '../../domain/outages/outage-cause.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import type { FactId } from '../../domain/ids.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { sumOf } from '../../format/numbers.ts';
import { actionNoun } from '../../domain/outages/action-text.ts';
import { earlyAmong, remedyAmong, takeover, repairBefore } from './report-endings.ts';
import { cutsAfter, weaknessText } from './report-weakened.ts';
import { verdictOn, type Inquiry, isTotal } from './report-causes.ts';

/** Explaining an outage is costly, and those of one cause are much alike. */
const MOST_EXPLAINED = 16;
/** Beyond these causes of the longest outages, only the failures that last are looked at. */
const MOST_GROUPS = 40;

/** The outages of one root. `origins`: the actions that had stopped some before. `others`: all else that had a part in them. */
type Group = {
  root: Fact;
  outages: Counted[];
  from: SimMs;
  to: SimMs;
  isPlanned: boolean;
  origins: Fact[];
  others: Fact[];
};

/** The event with which an outage is told. */
export const eventOf = (world: World, outage: Counted): FactId =>
  outage.planned ? (plannedChain(world, outage.because).at(0)?.id ?? 0) : rootOf(world.history, outage);

/** Work that began before a failure is no part of it, as far as its machines came back as planned. */
export const isPart = (world: World, outage: Counted, failure: FactId): boolean =>
  !outage.planned || outage.to === null || eventOf(world, outage) >= failure;

const groupsOf = (world: World, all: readonly Counted[]): Group[] => {
  const [explain, originOf] = [explanationIn(world), originsIn(world)];
  return [...Map.groupBy(all, (it) => eventOf(world, it))]
    .filter(([, own], i) => i < MOST_GROUPS || own.some(({ to, planned }) => to === null && !planned))
    .flatMap(([event, outages]) => {
      const [root, sample] = [factOf(world.history, event), outages.slice(0, MOST_EXPLAINED)];
      if (!root) return [];
      const origins = sample.flatMap((it) => originOf(it).slice(0, 1));
      return {
        root,
        outages,
        from: Math.min(...outages.map(({ from }) => from)),
        to: Math.max(...outages.map(({ to }) => to ?? Infinity)),
        isPlanned: outages.every(({ planned }) => planned),
        // The move of one machine is no cause of the failure of many.
        origins:
          origins.length === 1 &&
          outages.length > 3 &&
          (root.at - outages[0].from < MINUTE || (outages.length > 8 && outages[0].to === null))
            ? []
            : origins,
        others: sample
          .map((it) => explain(it))
          .flatMap(({ circumstances, setbacks }) => [
            ...circumstances.filter((it) => faultOf(it) ?? it.kind === 'ordered'),
            ...setbacks,
          ])
          .concat(
            root.ids.host && faultOf(root) ? cutsAfter(world, root, sample, allFacts(world.history)) : [],
          ),
      };
    });
};

const isHitBy = ({ origins, others }: Group, { root }: Group): boolean =>
  [...origins, ...others].some(({ id }) => id === root.id);

/** One machine had been down for long when the other cause came, and that did not prolong its outage, or only moved it. */
const isOld = (it: Group, other: Group): boolean =>
  it.outages.length === 1 &&
  ((it.to < Infinity && !isHitBy(it, other)) || other.isPlanned) &&
  other.root.at - it.from > 5 * MINUTE;

/** A fault has hit planned work. */
const isSpoiled = ({ root, origins, others, isPlanned }: Group): boolean =>
  origins.length > 0 ||
  (!isPlanned && root.kind === 'ordered' && others.some((it) => faultOf(it) && it.id > root.id));

const areTangled = (a: Group, b: Group): boolean => {
  if (a.origins.includes(b.root) || b.origins.includes(a.root)) return true;
  if (a.to <= b.from || b.to <= a.from || (a.isPlanned && b.isPlanned)) return false;
  if (isOld(a, b) || isOld(b, a)) return false;
  if (isHitBy(a, b) || isHitBy(b, a)) return true;
  if (a.isPlanned || b.isPlanned) return false;
  // The machines that are still down owe nothing to a failure of others that is over.
  if (
    (a.to === Infinity) !== (b.to === Infinity) &&
    a.outages.every(({ vm }) => b.outages.every((it) => it.vm !== vm))
  )
    return false;
  return Math.min(a.to, b.to) === Infinity || Math.min(a.outages.length, b.outages.length) > 1;
};

/** One machine was down already, and another outage did not prolong that. */
const isApart = (inquiry: Inquiry, it: Group, other: Group): boolean =>
  it.outages.length === 1 &&
  !it.isPlanned &&
  it.from < other.root.at &&
  (other.to < it.to || (it.to < Infinity && other.root.at - it.from > 5 * MINUTE)) &&
  verdictOn(inquiry, it.root, it.outages).harmed.every(({ event }) => event !== other.root);

const clauseOf = (world: World, fact: Fact): string => {
  if (fact.kind !== 'ordered') return causesClause([[fact]], titleIn(world));
  if (fact.data!.command === jobLabel('evictNode') && world.hosts[fact.ids.host!]?.node === null)
    return `${fact.data!.subject} was evicted`;
  const noun = actionNoun(fact);
  return noun ? `${noun} began` : orderClause(world, fact);
};

const partsOf = (world: World, groups: readonly Group[]): Tangle['parts'] => {
  if (
    groups.length < 2 ||
    groups.length > 3 ||
    groups.some(({ to, origins, others }) => to < Infinity || others.length > 0 || origins.length > 0)
  )
    return [];
  return groups
    .map(({ root, outages }) => ({
      names: outages.flatMap(({ vm, to }) => (to === null ? nameIn(world)(vm) : [])),
      cause: clauseOf(world, root),
      event: root.id,
    }))
    .map((it) => ({ names: it.names, cause: ownCause(world, it) }))
    .sort((a, b) => b.names.length - a.names.length);
};

const duringWork = (world: World, causes: readonly Fact[], names: string[]): string => {
  if (causes.length !== 2) return '';
  const [order, fault] = causes;
  const job = Object.values(world.jobs).find(({ because }) => because === order.id);
  const noun =
    job &&
    faultOf(fault) &&
    fault.at <= (job.endedAt ?? Infinity) &&
    actionNoun(
      order,
      !order.ids.vm && !fault.ids.vm && order.ids.host !== undefined && order.ids.host === fault.ids.host,
    );
  return noun
    ? `${ownCause(world, { names, event: fault.id, cause: clauseOf(world, fault) })} during ${noun}`
    : '';
};

const tangleOf = (sources: HarmSources, groups: readonly Group[]): Tangle => {
  const { world, facts, needed } = sources;
  const nameOf = nameIn(world);

  const failure = Math.min(...groups.flatMap(({ isPlanned, root }) => (isPlanned ? [] : root.id)));
  const isOwn = (it: Counted) => isPart(world, it, failure);
  const outages = groups
    .flatMap((it) => it.outages)
    .filter(isOwn)
    .sort((a, b) => b.ms - a.ms);

  const size = sumOf(outages, ({ ms }) => ms);
  // Of a repaired fault, only the last machine may have been caught by a larger one.
  const isSingle = (it: Group) =>
    it.outages.length === 1 ||
    (it.outages.filter(({ to }) => to === null).length === 1 &&
      repairBefore([], it.root, facts) !== undefined &&
      groups.some(
        (other) =>
          other.root.id > it.root.id && other.to === Infinity && other.outages.length > it.outages.length,
      ));
  const large = groups.filter((it) => !isSingle(it) && !it.isPlanned);
  const start = Math.min(...large.map(({ root }) => root.at));
  const before = groups.filter(
    (it) =>
      isSingle(it) &&
      it.root.at < start &&
      large.some(
        (other) =>
          isHitBy(it, other) &&
          (other.to === Infinity ||
            (it.to < Infinity && other.root.at - it.from < sumOf(other.outages, ({ ms }) => ms))),
      ),
  );
  const rest = groups.filter((it) => !before.includes(it));
  const roots = rest.flatMap(({ root, origins }) => [root, ...origins]).sort((a, b) => a.id - b.id);
  const { harmed, helped, weaknesses } = verdictOn(sources, roots[0], outages);
  const recorded = rest.flatMap(({ others }) => others);
  const played = harmed.flatMap(({ event, isMajor }) =>
    roots.includes(event) ||
    (isMajor &&
      (event.id > roots[0].id || recorded.includes(event)) &&
      weaknesses.every((it) => it.event !== event))
      ? event
      : [],
  );
  const suspects = [...new Set([...roots, ...played, ...recorded.filter((it) => it.id > roots[0].id)])]
    .filter((it) => before.every(({ root }) => root !== it))
    .sort((a, b) => a.id - b.id);
  const isOpen = outages.some(({ to }) => to === null);
  const hitsAgain = (root: Fact) =>
    rest.some(
      (it) =>
        it.root === root &&
        it.outages.some(({ vm, from }) => outages.some((other) => other.vm === vm && other.from < from)),
    );
  // Later work on one machine, or during the restart of everything, is a cause only if it prolonged the longest outage.
  const isBeside = (it: Fact) =>
    !isOpen &&
    it.kind === 'ordered' &&
    it !== roots[0] &&
    outages.length > 3 &&
    (it.ids.vm !== undefined || isTotal(world, roots[0])) &&
    !harmed.some(({ event, vms }) => event === it && vms.includes(outages[0].vm));
  const causes = suspects.filter(
    (it) =>
      !isBeside(it) &&
      (it === roots[0] ||
        it === roots.find(faultOf) ||
        played.includes(it) ||
        hitsAgain(it) ||
        isTotal(world, it) ||
        (isOpen && needed.includes(it))),
  );
  const names = [...new Set(outages.map(({ vm }) => vm))].map(nameOf);
  const at = Math.min(...rest.map(({ from }) => from));
  return {
    events: [...new Set(groups.flatMap(({ root, origins }) => [root, ...origins]))].map(({ id }) => id),
    shared:
      new Set(causes.map(faultOf)).size === 1 &&
      faultOf(causes[0]) &&
      causes.at(-1)!.at - causes[0].at < 5 * MINUTE &&
      new Set(causes.map(({ ids }) => ids.host)).size === causes.length
        ? causesClause(
            causes.map((it) => [it]),
            titleIn(world),
          )
        : duringWork(world, causes, names),

    failure,
    parts: partsOf(world, groups),
    names,
    down: outages.flatMap(({ vm, to }) => (to === null ? nameOf(vm) : [])),
    at,
    size,
    ms: Math.max(...rest.map((it) => it.outages.find(isOwn)?.ms ?? 0)),
    early: earlyAmong(world, outages),
    repeated: [
      ...Map.groupBy(
        outages.filter(({ planned }) => !planned),
        ({ vm }) => vm,
      ).values(),
    ].filter(({ length }) => length > 1).length,
    weakness: weaknessText(weaknesses.filter(({ event }) => before.every(({ root }) => root !== event))),
    hasPlanned: outages.some(({ planned, to }) => planned && to === null),
    caught:
      hasTurned(world, outages[0]) &&
      roots[0].kind === 'ordered' &&
      outages.filter((it) => hasTurned(world, it)).length === 1
        ? nameOf(outages[0].vm)
        : '',
    isAutomatic: !isOpen && helped.length === 0,
    repair: takeover(world, outages[0], facts) ?? remedyAmong(world, helped),
    causes: suspects.map((it) => ({
      isIdle: !causes.includes(it),
      event: it.id,
      at: it.at,
      text: clauseOf(world, it),
      isEnough: isTotal(world, it) && large.some(({ root }) => root === it) && it.at <= start + MINUTE,
    })),
    before: before.map(({ root, from, outages: [{ vm }] }) => ({
      name: nameOf(vm),
      at: from,
      text: ownCause(world, { names: [nameOf(vm)], cause: clauseOf(world, root), event: root.id }),
    })),
  };
};

/** `outages`: the longest first. */
export const tanglesIn = (sources: HarmSources, outages: readonly Counted[]): Tangle[] => {
  let sets: Group[][] = [];
  for (const group of groupsOf(sources.world, outages)) {
    const met = sets.filter((set) =>
      set.some((it) => areTangled(it, group) && !isApart(sources, it, group) && !isApart(sources, group, it)),
    );
    sets = [...sets.filter((set) => !met.includes(set)), [...met.flat(), group]];
  }
  // The headline has room for one failure that lasts, and must count the machines of all.
  const open = sets.filter(
    (set) => set.some(({ to }) => to === Infinity) && set.some(({ isPlanned }) => !isPlanned),
  );
  if (open.length > 1) sets = [...sets.filter((set) => !open.includes(set)), open.flat()];
  return sets.filter((set) => set.length > 1 || isSpoiled(set[0])).map((set) => tangleOf(sources, set));
};
