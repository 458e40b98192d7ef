/** The work that an action has caused, as the engine recorded it. It is the bar of a film in which nobody waited. */
import type { SimEvent } from '../../../domain/events.ts';
import { isActionEvent } from '../../../domain/film/film.ts';
import {
  LIVE_PAUSE,
  MIN_STAGE_MS,
  NEXT_STEP,
  REPAIR_COPIES,
  withoutDetail,
  work,
  WORK_TASKS,
  type StageMark,
} from '../../../domain/film/stages.ts';
import type { Job } from '../../../domain/records/management.ts';
import type { SimSpan } from '../../../domain/services/intervals.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { AnyOutage } from '../../business/downtime.ts';
import { machineOutages } from '../../business/figures/losses.ts';
import { nameIn } from '../../checks/names.ts';
import { allOf } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import { isMigration, marksOfOutage } from '../outage-stages.ts';
import { consequencesOf, overlaid, stepSpansOf, taskSpansIn, type StageSpan } from '../recorded-work.ts';

/** Beyond this many machines, a part for each would say less than their number. */
const MAX_NAMED_MOVES = 4;
const MANY_MOVES = work('Move the machines');

const TURNS: Partial<Record<Job['kind'], string>> = { updateCluster: 'Update', upgradeCluster: 'Upgrade' };

type EndedOutage = AnyOutage & { to: SimMs };

/** Turns marks into spans, of which the last ends at `to`. */
export const spansOf = (marks: readonly StageMark[], to: SimMs): StageSpan[] =>
  marks.map(({ at, ...stage }, i) => ({ ...stage, from: at, to: marks[i + 1]?.at ?? to }));

/** A job that takes the hosts in turn has four steps for each, which are named as one. */
const turnSpansOf = (world: World, job: Job): StageSpan[] => {
  const hosts = new Set(allOf(world.hosts).map(({ name }) => name));
  return stepSpansOf(world, job).map((step) => {
    const host = step.label.split(/[ ,]/).find((word) => hosts.has(word));
    return host ? { ...step, label: `${TURNS[job.kind]} ${host}` } : step;
  });
};

/** Where several machines move at once, the time is that of the one that arrives next. */
const moveSpansOf = (world: World, moves: readonly EndedOutage[]): StageSpan[] => {
  const starts = new Map(
    Object.values(world.migrations).map((it) => [`${it.vm} ${it.endedAt}`, it.startedAt]),
  );
  return moves
    .toSorted((a, b) => a.to - b.to)
    .map(({ vm, from, to }) => ({
      ...(moves.length > MAX_NAMED_MOVES ? MANY_MOVES : work(`Move ${nameIn(world)(vm)}`)),
      from: starts.get(`${vm} ${to}`) ?? from,
      to,
    }));
};

/** Where several machines are down at once, the phases are those of the one that returns last. */
const phaseSpansOf = (world: World, outages: readonly EndedOutage[]): StageSpan[] => {
  let covered = Infinity;
  return outages
    .toSorted((a, b) => b.to - a.to)
    .flatMap((outage) => {
      if (outage.from >= covered) return [];
      covered = outage.from;
      return spansOf(marksOfOutage(world, outage), outage.to);
    });
};

/** Closes the gaps that nobody could see, and returns the intervals of work between the others. */
const workIntervalsOf = (spans: readonly StageSpan[], from: SimMs): StageSpan[][] => {
  const intervals: (SimSpan & { marks: StageMark[] })[] = [{ from, to: from, marks: [] }];
  for (const { from: at, to, ...stage } of spans) {
    if (at - intervals.at(-1)!.to > MIN_STAGE_MS) intervals.push({ from: at, to: at, marks: [] });
    const last = intervals.at(-1)!;
    last.marks.push({ ...stage, at: last.to });
    last.to = to;
  }
  return intervals.map(({ marks, to }) => spansOf(withoutDetail(marks, to), to));
};

/** "Finished" would be untrue while a job or a migration goes on, or a machine that has failed is still to come back. */
const isAtRest = (world: World, at: SimMs, failures: readonly AnyOutage[]): boolean =>
  [...Object.values(world.migrations), ...allOf(world.jobs).filter((it) => !it.migration)].every(
    ({ startedAt, endedAt }) => startedAt > at || (endedAt ?? Infinity) <= at,
  ) && failures.every(({ to }) => (to ?? Infinity) <= at);

/**
 * `events` are those from the first action to the last that belongs to the film. `isWhole`: the spans leave no gap from
 * the action on, and everything is over at their end.
 */
export const workOf = (
  world: World,
  events: readonly SimEvent[],
): { spans: StageSpan[]; isWhole: boolean } => {
  const actions = events.filter(isActionEvent);
  const own = consequencesOf(actions, events);
  const ids = new Set<number | null>(own.map(({ id }) => id));
  const period = { from: events[0].at, to: events.at(-1)!.at };
  const jobs = allOf(world.jobs).filter(({ because }) => ids.has(because));
  const outages = machineOutages(world).filter((it) => ids.has(it.because) || ids.has(it.endedBy));
  const ended = outages.filter((it): it is EndedOutage => (it.to ?? Infinity) <= period.to);
  const migrations = ended.filter((it) => isMigration(world, it));
  const moves = new Set(migrations.length > 1 ? migrations : []);
  const tasks = taskSpansIn(world, own, WORK_TASKS);
  const recorded = [
    ...tasks.filter(({ label }) => label === REPAIR_COPIES.label),
    ...jobs.flatMap((job) => (job.kind in TURNS ? turnSpansOf(world, job) : [])),
    ...moveSpansOf(world, [...moves]),
    ...phaseSpansOf(
      world,
      ended.filter((it) => !moves.has(it)),
    ),
    ...tasks.filter(({ isOfMove }) => isOfMove),
    ...jobs.flatMap((job) => stepSpansOf(world, job)),
    ...tasks.toReversed(),
  ];
  if (!recorded.some(({ from, to }) => from < to)) return { spans: [], isWhole: false };
  const betweenSteps = { ...NEXT_STEP, from: period.from, to: actions.at(-1)!.at };
  const intervals = workIntervalsOf(overlaid([...recorded, betweenSteps], period), period.from);
  const spans = intervals.flat().map(({ label, kind, from, to }): StageSpan => {
    const count = label === MANY_MOVES.label && migrations.filter((it) => it.to > from && it.to <= to).length;
    return {
      label: count && count > 1 ? `Move ${count} machines` : label,
      kind: label === LIVE_PAUSE.label ? kind : 'working',
      from,
      to,
    };
  });
  const failures = outages.filter(({ planned }) => !planned);
  const end = spans.at(-1)?.to;
  return { spans, isWhole: intervals.length === 1 && end !== undefined && isAtRest(world, end, failures) };
};
