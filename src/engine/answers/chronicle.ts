/** Reduces a history of any size to at most 15 lanes and 10 numbered marks. */
import { jobLabel } from '../../domain/actions/job-labels.ts';
import type { Fact } from '../../domain/facts.ts';
import type { FactId } from '../../domain/ids.ts';
import {
  scaleOf,
  stretchesAround,
  type Bar,
  type Chronicle,
  type Moment,
  LONGEST_PAUSE_MS,
} from '../../domain/outages/chronicle.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { Sliced } from '../../domain/slices.ts';
import { MINUTE, SECOND, type SimMs } from '../../domain/units.ts';
import { sumOf } from '../../format/numbers.ts';
import { openOutages, type AnyOutage } from '../business/incidents.ts';
import { allFacts, chainOf, factOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';
import { lanesOf, type Homes, awayLanesOf } from './chronicle-lanes.ts';
import { rootOf } from './incident-list.ts';
import { isAction, isTold, sharedText } from './moments.ts';
import { serviceDowntime } from './recent.ts';
import { onFrozen } from '../kernel/frozen.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';

const MOST_MARKS = 10;
/** In percent of the width: about two pixels on paper. */
const FINEST = 0.4;

/** `causes`: the events that the head of a report is about, that of its headline first. `noteOn`: what the events of a mark did. */
type Past = {
  facts: readonly Fact[];
  outages: readonly AnyOutage[];
  causes: readonly FactId[];
  noteOn?: (events: readonly Fact[]) => string;
  frozenServices?: readonly string[];
};

/** Ids follow the order of the file. */
const homesIn = ({ hosts, vms }: Scenario): Homes => {
  const numbers = new Map(hosts.map(({ name }, i) => [name, i + 1]));
  return new Map(vms.map(({ on }, i) => [`vm:${i + 1}`, `host:${numbers.get(on)!}`]));
};

/** The downtime that each event began or ended. */
const weightsOf = ({ history, now }: World, outages: readonly AnyOutage[]): Map<FactId, SimMs> => {
  const weights = new Map<FactId, SimMs>();
  for (const outage of outages)
    for (const id of new Set([rootOf(history, outage), chainOf(history, outage.endedBy ?? 0).at(0)?.id ?? 0]))
      weights.set(id, (weights.get(id) ?? 0) + (outage.to ?? now) - outage.from);
  return weights;
};

/** Events of one kind share a number if they come together. If numbers are short, so do those of one minute, and an action that is repeated. */
const repeatsIn = (facts: readonly Fact[]): Fact[][] => {
  const groups: Fact[][] = [];
  const latest = new Map<string, Fact[]>();
  for (const fact of facts) {
    const topic = `${fact.kind} ${fact.data?.command ?? fact.data?.kind}`;
    const group = latest.get(topic);
    const isRepeated = fact.kind === 'ordered' && group === groups.at(-1) && facts.length > MOST_MARKS;
    if (group && (isRepeated || fact.at - group[0].at < (facts.length > MOST_MARKS ? MINUTE : 2 * SECOND)))
      group.push(fact);
    else {
      groups.push([fact]);
      latest.set(topic, groups.at(-1)!);
    }
  }
  return groups;
};

const marksOf = (world: World, { facts, outages, causes, noteOn }: Past): Moment[] => {
  const weights = weightsOf(world, outages);
  // The result of an action, such as a failover to a replica, says more than its request in the same instant.
  const requests = new Set<FactId>();
  for (const fact of facts.filter((it) => isAction(it) && it.cause !== 0)) {
    const root = chainOf(world.history, fact.id).at(0);
    if (root?.kind !== 'ordered' || root.id === fact.id || root.at !== fact.at || causes.includes(root.id))
      continue;
    requests.add(root.id);
    weights.set(fact.id, weights.get(root.id) ?? 0);
  }
  // So does its failure.
  for (const { kind, ids, at } of facts) {
    const order = kind === 'jobFailed' && factOf(world.history, world.jobs[ids.job!]?.because ?? 0);
    if (order && order.kind === 'ordered' && order.at === at && !weights.has(order.id))
      requests.add(order.id);
  }
  const weightOf = ({ id, kind }: Fact) =>
    causes.includes(id)
      ? Number.MAX_SAFE_INTEGER
      : (weights.get(id) ?? 0) + (kind === 'ordered' ? 0 : MINUTE);
  return repeatsIn(facts.filter(({ id }) => !requests.has(id)))
    .map((group) => ({ group, weight: sumOf(group, weightOf) }))
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MOST_MARKS)
    .sort((a, b) => a.group[0].id - b.group[0].id)
    .map(({ group }) => ({
      at: group[0].at,
      isFault: !isAction(group[0]),
      text: sharedText(group, world),
      ...(noteOn && { note: noteOn(group) }),
      ...(group.some(({ id }) => id === causes[0]) && { isCause: true }),
    }));
};

/** Joins the bars that could not be told apart. */
const coarse = (bars: readonly Bar[], placeOf: (at: SimMs) => number): Bar[] => {
  const joined: Bar[] = [];
  for (const bar of bars) {
    const last = joined.at(-1);
    if (
      last?.kind === bar.kind &&
      ((last.to === bar.from && last.share === bar.share) || placeOf(bar.to) - placeOf(last.from) < FINEST)
    )
      Object.assign(last, { to: bar.to, share: Math.max(last.share, bar.share) });
    else joined.push({ ...bar });
  }
  return joined;
};

/** Without any power, clusters and pools stop as a matter of course. */
const isObvious = ({ history }: World, { id, kind }: Fact): boolean =>
  (kind === 'clusterDown' || kind === 'poolQuorumLost') &&
  chainOf(history, id).at(0)?.data?.kind === 'sitePowerLoss';

/** A backup or, in a report, a live migration that had no part in any trouble. */
const isRoutine = ({ at, data, ids }: Fact, facts: readonly Fact[], { noteOn, outages }: Past): boolean =>
  (data?.command === jobLabel('backUpVm') && outages.every(({ from }) => from < at || from > at + MINUTE)) ||
  (noteOn !== undefined &&
    data?.command === jobLabel('liveMigrate') &&
    facts.every((it) => isAction(it) || it.at < at || it.at > at + 5 * MINUTE) &&
    outages.every(
      (it) =>
        !('vm' in it) || it.vm !== ids.vm || (it.to ?? Infinity) - Math.max(at, it.from) <= LONGEST_PAUSE_MS,
    ));

const remembered = (world: World): Past => ({
  facts: allFacts(world.history),
  outages: [...world.outages.past, ...openOutages(world)],
  causes: [],
});

export function* chronicle(world: World, scenario: Scenario, past: Past): Sliced<Chronicle> {
  // A planned stop from which the machines cannot return is a failure for their services too.
  const failed = new Set(
    past.outages.flatMap(({ from, to, planned }) => (to === null && !planned ? from : [])),
  );
  for (const { from, to, planned } of past.outages) if (to === null && planned) failed.delete(from);
  const services = (yield* serviceDowntime(world)).map(({ of, spans }) => ({
    of,
    spans: spans.map((it) =>
      it.to === null && it.kind === 'planned' && failed.has(it.from)
        ? { ...it, kind: 'failure' as const }
        : it,
    ),
  }));
  const lanes = lanesOf(world, {
    ...past,
    services,
    homes: homesIn(scenario),
    events: past.noteOn ? past.facts.filter(isTold).length : 0,
  });
  yield;
  const roots = new Set(past.outages.flatMap((it) => (it.planned ? [] : rootOf(world.history, it))));
  const facts = past.facts.filter(
    (fact) =>
      (isTold(fact) && !isObvious(world, fact) && fact.data?.command !== jobLabel('configureVm')) ||
      roots.has(fact.id) ||
      past.causes.includes(fact.id),
  );
  const bars = lanes.flatMap((lane) => lane.bars);
  const away = awayLanesOf(world, past.facts, lanes.length);
  const stretches = stretchesAround(
    [
      ...facts.map(({ at }) => at),
      ...[...bars, ...away.flatMap((lane) => lane.bars)].flatMap(({ from, to }) => [from, to]),
    ],
    world.now,
    (at) =>
      [...bars, ...away.flatMap((lane) => lane.bars).filter(({ to }) => to < world.now)].some(
        ({ kind, from, to }) =>
          kind !== 'degraded' && (kind !== 'broken' || to < world.now) && from <= at && at < to,
      ),
  );
  const { placeOf } = scaleOf(stretches);
  const isTroubled = facts.some(faultOf);
  const marks = marksOf(world, {
    ...past,
    facts: facts.filter((it) => !isTroubled || roots.has(it.id) || !isRoutine(it, facts, past)),
  });
  const others = facts.filter(({ at }) => marks.every((mark) => mark.at !== at));
  return {
    stretches,
    lanes: lanes.map((lane) => ({
      ...lane,
      ...(lane.group === 'Services' &&
        past.frozenServices?.includes(lane.name) && { result: 'Frozen', isOpen: true }),
      bars: coarse(lane.bars, placeOf),
    })),
    away: away.map((lane) => ({ ...lane, bars: coarse(lane.bars, placeOf) })),
    marks,
    ticks: [...new Map(others.map(({ at }) => [Math.round(placeOf(at) / FINEST), at])).values()],
  };
}

/** From the events and outages that a running datacenter still has. */
export const presentChronicle = (world: World, scenario: Scenario): Sliced<Chronicle> =>
  onFrozen(world, (frozen) => chronicle(frozen, scenario, remembered(frozen)));
