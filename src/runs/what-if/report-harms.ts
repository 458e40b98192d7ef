/** The worst facts of a history, for the head of its report. */
import { sentences, lowered } from '../../domain/diagnosis/wording.ts';
import type { Fact } from '../../domain/facts.ts';
import { worstFirst } from '../../domain/importance.ts';
import { isUpdate, actionNoun } from '../../domain/outages/action-text.ts';
import { causeOf, REJOINED_FORCED } from '../../domain/outages/causes.ts';
import { causesClause, faultOf, outageCause, WITNESS_LOSSES } from '../../domain/outages/outage-cause.ts';
import type { Harm } from '../../domain/outages/report.ts';
import { joinedFlaws, joinedLoss, losesAnything } from '../../domain/replication/loss.ts';
import { SECOND, type SimMs, MINUTE } from '../../domain/units.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { explanationIn } from '../../engine/answers/outage-list.ts';
import { titleIn } from '../../engine/answers/titles.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { factOf, allFacts, chainOf } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { sumOf } from '../../format/numbers.ts';
import type { VmOutage } from './replay.ts';
import { lossOf, type Loss } from './report-losses.ts';
import { repairBefore, takeover, hasMoved, earlyAmong, remedyAmong } from './report-endings.ts';
import { witnessStateAt, weaknessText } from './report-weakened.ts';
import type { Effect } from './report-trials.ts';
import { verdictOn, type Inquiry, type Verdict, isTotal } from './report-causes.ts';
import type { FaultKind } from '../../domain/faults.ts';
import { hasTurned } from '../../engine/answers/outage-origin.ts';
import { LONGEST_PAUSE_MS } from '../../domain/outages/chronicle.ts';
import { momentText } from '../../engine/answers/moments.ts';

/** In letters. A cause with more circumstances than this would not fit a headline. */
const LONGEST_CAUSE = 110;

/** An older fault is told as a state. Two events in a row would read as one incident. */
const RECENT_MS = 1.5 * MINUTE;

/** These belong in a headline, even if the machines were down already. */
const OF_ALL: ReadonlySet<unknown> = new Set<FaultKind>(['sitePowerLoss', 'siteLoss', 'arrayDown']);
const MOST_CAUSES = 3;

export type Counted = VmOutage & { ms: SimMs };

/** A harm, and the outages that it consists of, the longest first. */
type Found = Harm & { outages: readonly Counted[] };

const byLoss = (losses: readonly Loss[]) =>
  worstFirst(
    losses.map((it) => ({
      ...it,
      importance: 'workLost' as const,
      size: it.missingDisks ? Infinity : it.workLostMs,
    })),
  );

const ofLosses = (world: World, losses: readonly Loss[]): Found[] => {
  const events = byLoss(losses.filter(({ vms }) => vms.length > 0));
  const machines = byLoss(
    [...new Set(events.flatMap(({ vms }) => vms))].map((vm) => ({ vms: [vm], ...lossOf(losses, vm) })),
  ).filter(losesAnything);
  if (machines.length === 0) return [];
  const [{ importance, size, vms: worst }] = machines;
  const { fact } = events.find(({ vms }) => vms.includes(worst[0]))!;
  const [{ workLostMs: ms }, { missingDisks }] = [joinedLoss(machines), joinedFlaws(events)];
  const names = machines.flatMap(({ vms }) => vms).map(nameIn(world));
  return [
    {
      importance,
      size,
      names,
      ms,
      missingDisks,
      at: fact?.at ?? world.now,
      event: fact?.id ?? 0,
      cause: '',
      isOpen: false,
      causes: [],
      isAutomatic: false,
      outages: [],
    },
  ];
};

/** A machine that failed by itself is not named a second time. */
export const ownCause = (
  world: World,
  { names, event, cause }: Pick<Harm, 'names' | 'event' | 'cause'>,
): string => {
  const root = factOf(world.history, event);
  if (
    root?.kind === 'faultHealed' &&
    root.data!.kind === 'partition' &&
    root.ids.host &&
    allFacts(world.history).some(({ id, kind }) => id < root.id && kind === 'clusterForced')
  )
    return `${nameIn(world)(root.ids.host)} ${REJOINED_FORCED}`;
  const own = root?.ids.vm && names.length === 1 && causeOf([root], nameIn(world));
  if (!own || own.text !== cause || own.name !== names[0]) return cause;
  if (own.fault === 'appCrash') return 'its application crashed';
  return own.subject ? `it${own.one[1]}` : cause;
};

/** `needed`: the faults that the recovery plan repairs. */
export type HarmSources = Inquiry & { losses: readonly Loss[]; needed: readonly Fact[] };

const OF_HOST: ReadonlySet<unknown> = new Set<FaultKind>([
  'nodePowerLoss',
  'blueScreen',
  'partition',
  'hostStorageLoss',
  'nicFailure',
]);

/** Their clauses have the same subject, which a sentence names once. */
const areOfOneHost = (a: Fact, b: Fact): boolean =>
  a.ids.host === b.ids.host && OF_HOST.has(faultOf(a)) && OF_HOST.has(faultOf(b));

/** The first event of these outages, with the earlier ones that it needed. */
const causeFor = (
  { world, facts }: Inquiry,
  outage: Counted,
  { harmed, weaknesses, isRootIdle }: Verdict,
): Pick<Harm, 'cause' | 'background'> => {
  const explained = explanationIn(world)(outage);
  const root = explained.chain.at(0);
  if (!root) return { cause: '' };
  const recorded = [...explained.circumstances, ...explained.setbacks];
  const states = weaknesses.filter(
    ({ event }) =>
      !faultOf(event) ||
      !recorded.includes(event) ||
      (root.at - event.at > RECENT_MS && !(event.ids.array ?? event.ids.lun ?? event.ids.network)),
  );
  const isEvent = (it: Fact) =>
    harmed.some(({ event, isMajor }) => isMajor && event === it) && states.every(({ event }) => event !== it);
  const circumstances = recorded.filter(
    (it) => it.id < outage.because && (isEvent(it) || !(faultOf(it) ?? it.kind === 'ordered')),
  );
  if (isRootIdle && circumstances.some(faultOf))
    return {
      cause: causesClause(
        circumstances.filter(faultOf).map((it) => [it]),
        titleIn(world),
      ),
    };
  const hasFailed =
    root.ids.vm === outage.vm &&
    root.kind === 'ordered' &&
    Object.values(world.jobs).some(({ because, state }) => because === root.id && state === 'failed');
  const move = hasFailed && !circumstances.some(faultOf) && actionNoun(root, true);
  const clause = move
    ? `${move} failed`
    : outageCause(explained.chain, { ...explained, circumstances, setbacks: [] }, titleIn(world))!.clause;
  // A witness stays offline after the repair of whatever took it.
  const lacksWitness =
    root.ids.host &&
    !root.ids.vm &&
    recorded.some(({ id, kind }) => WITNESS_LOSSES.has(kind) && id < root.id) &&
    recorded.some(({ kind, at }) => kind === 'clusterDown' && at - outage.from < RECENT_MS);
  const state = weaknessText([...states, ...(lacksWitness ? [witnessStateAt(root, facts)] : [])]);
  const isOwn =
    states.length === 1 &&
    !lacksWitness &&
    !circumstances.some(faultOf) &&
    areOfOneHost(root, states[0].event);
  const whole = sentences(clause, state && `while ${isOwn ? `it ${states[0].state}` : state}`);
  if (whole.length <= LONGEST_CAUSE) return { cause: whole };
  return clause.length <= 1.5 * LONGEST_CAUSE
    ? { cause: clause, background: state && `At that time, ${state}.` }
    : { cause: `${causeOf(explained.chain, titleIn(world))!.text}, on top of other faults` };
};

/** For an action that has no noun. A name at its beginning keeps its capitals. */
export const orderClause = (world: World, order: Fact): string => {
  const text = momentText(order, world);
  return text.startsWith(String(order.data!.subject)) ? text : lowered(text);
};

const setbackOf = (
  { world, facts }: Inquiry,
  { event, isMajor }: Pick<Effect, 'event' | 'isMajor'>,
  sole: Fact | null | undefined,
) => ({
  event: event.id,
  at: event.at,
  text:
    event.kind === 'ordered' && !actionNoun(event)
      ? orderClause(world, event)
      : causesClause([[event]], titleIn(world)),
  repairedAt: repairBefore([], event, facts)?.at,
  predicate: sole && areOfOneHost(sole, event) ? causeOf([event], nameIn(world))!.one[1].trim() : undefined,
  isOfLongest: isMajor,
});

/** `blocking`: the faults that keep them down, even if they stopped none of them. `back`: the ended outages that are told with them. */
const harmOf = (
  inquiry: Inquiry,
  group: Pick<Found, 'importance' | 'size' | 'event' | 'outages'>,
  { blocking = [], back = [] }: { blocking?: readonly Fact[]; back?: readonly Counted[] } = {},
): Found => {
  const [{ world, facts }, { outages, event }] = [inquiry, group];
  const root = factOf(world.history, event);
  const verdict = verdictOn(inquiry, root, [...outages, ...back]);
  const { harmed, helped } = verdict;
  const isOpen = outages.some(({ to }) => to === null);

  const { circumstances } = explanationIn(world)(outages[0]);
  const stoppers = circumstances.flatMap(({ id, kind }) =>
    kind === 'clusterDown' ? chainOf(world.history, id).slice(0, 1) : [],
  );
  const later = new Map([
    ...[...stoppers, ...blocking, ...facts.filter((it) => isOpen && isTotal(world, it))].map(
      (it) => [it, false] as const,
    ),
    ...harmed.map((it) => [it.event, it.isMajor] as const),
    ...blocking.filter((it) => OF_ALL.has(faultOf(it))).map((it) => [it, true] as const),
  ]);
  const moved = outages.every((it) => hasMoved(world, it));
  const ender = helped.findLast(({ isMajor }) => isMajor)?.event;
  const mover = moved && helped.every(({ event: it }) => it.kind === 'ordered') && ender;
  const { cause, background } = causeFor(inquiry, outages[0], verdict);
  const isCaught = hasTurned(world, outages[0]) && outages[0].from + LONGEST_PAUSE_MS < (root?.at ?? 0);
  return {
    ...group,
    cause,
    background: sentences(
      background,
      isCaught &&
        `${nameIn(world)(outages[0].vm)} was already down for planned work, and its time includes that.`,
    ),
    names: [...new Set(outages.map(({ vm }) => vm))].map(nameIn(world)),
    at: root?.at ?? outages[0].from,
    ms: outages[0].ms,
    isOpen,
    causes: [event],
    isAutomatic: Boolean(root) && !isOpen && helped.length === 0,
    circumstances: harmed.flatMap((it) => (it.isMajor ? it.event.id : [])),
    moved: moved && (outages.some(({ memory }) => memory) ? 'restarted' : 'running'),
    mover: mover ? actionNoun(mover) : undefined,
    restarter:
      ender && faultOf(ender) && outages.every(({ memory }) => memory === 'lost')
        ? causesClause([[ender]], titleIn(world))
        : undefined,
    early: earlyAmong(world, outages),
    isEven: outages.every(({ ms }) => outages[0].ms - ms < SECOND),
    repair:
      ((root?.ids.lun ?? root?.ids.vm) ? undefined : takeover(world, outages[0], facts)) ??
      (isOpen ? undefined : remedyAmong(world, helped)),
    setbacks: [...later]
      .filter(
        ([it, isMajor]) =>
          it.id > event && !(isMajor && it.id < outages[0].because && circumstances.includes(it)),
      )
      .sort(([a], [b]) => a.id - b.id)
      .map(([it, isMajor]) =>
        setbackOf(
          inquiry,
          { event: it, isMajor },
          [...later.keys()].some(({ id }) => id < it.id) ? null : root,
        ),
      ),
  };
};

/** `failures`: the unplanned outages, the longest first. */
export const harmsOf = (sources: HarmSources, failures: readonly Counted[]): Found[] => {
  const { world, losses, needed } = sources;
  const open = failures.filter(({ to }) => to === null);
  const byCause = (some: readonly Counted[]) =>
    worstFirst(
      Array.from(
        Map.groupBy(some, (it) => rootOf(world.history, it)),
        ([event, outages]) => ({
          importance: 'outage' as const,
          size: sumOf(outages, ({ ms }) => ms),
          event,
          outages,
        }),
      ),
    );
  const causes = byCause(open).sort((a, b) => b.outages.length - a.outages.length || b.event - a.event);
  const roots = causes.map(({ event }) => event);
  const recovered = failures.filter(
    (it) =>
      roots.includes(rootOf(world.history, it)) &&
      Object.hasOwn(world.vms, it.vm) &&
      !world.vms[it.vm].outage,
  );
  const groups = causes
    .slice(0, 1)
    .map((it) =>
      harmOf(
        sources,
        { ...it, importance: 'stillDown' },
        causes.length === 1 ? { blocking: needed, back: recovered } : {},
      ),
    );
  const stillDown = groups.map((first) => ({
    ...first,

    size: open.length,
    outages: [...first.outages, ...open.filter((it) => rootOf(world.history, it) !== first.event)],
    names: open.map(({ vm }) => nameIn(world)(vm)),
    causes: roots,
    backMs: recovered.at(0)?.ms ?? 0,
    // Beside an earlier fault, the count would leave out the machines that only that one took down.
    back: first.circumstances!.some(
      (id) =>
        id < first.event &&
        failures.some((it) => rootOf(world.history, it) === id && (it.to ?? Infinity) > first.at - RECENT_MS),
    )
      ? 0
      : new Set(recovered.map(({ vm }) => vm)).size,
  }));
  return worstFirst([
    ...stillDown,
    ...ofLosses(world, losses),
    ...byCause(failures)
      .slice(0, MOST_CAUSES)
      .map((it) => harmOf(sources, it)),
  ]).map((it, _, all) => ({
    ...it,
    cause: `${ownCause(world, it)}${factOf(world.history, it.event)?.kind === 'faultInjected' && it.cause && all.some(({ cause, event }) => cause === it.cause && event < it.event && factOf(world.history, event)?.kind === 'faultInjected') ? ' again' : ''}`,
  }));
};

export const wasWeakened = (facts: readonly Fact[], outage: Counted | undefined): boolean => {
  const before = facts.filter(({ at }) => at < (outage?.to ?? Infinity));
  const faults = new Set(before.flatMap(({ kind, at }) => (kind === 'faultInjected' ? at : [])));
  return (
    faults.size > 1 ||
    before.some((it) => isUpdate(it) || (it.kind === 'ordered' && it.ids.host && !it.ids.vm))
  );
};
