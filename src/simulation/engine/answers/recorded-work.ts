/** Reads the work whose beginning and end the engine has recorded: the steps of jobs, and tasks. */
import type { SimEvent } from '../../domain/events.ts';
import { STEP_STAGES, work, type Stage, type Task } from '../../domain/film/stages.ts';
import type { Ids } from '../../domain/ids.ts';
import type { Job } from '../../domain/records/management.ts';
import type { SimSpan } from '../../domain/services/intervals.ts';
import { nameIn } from '../checks/names.ts';
import { eventOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

export type StageSpan = Stage & SimSpan;

/** Returns the events that are among `causes`, or follow from them. */
export const consequencesOf = (causes: readonly SimEvent[], events: readonly SimEvent[]): SimEvent[] => {
  const ids = new Set(causes.map(({ id }) => id));
  return events.filter(({ id, cause }) => (ids.has(id) || ids.has(cause)) && ids.add(id));
};

/** Puts the name of its object into the label of a stage. */
export const named = (world: World, stage: Stage, ids: { [K in keyof Ids]?: Ids[K] | null }): Stage => ({
  ...stage,
  label: stage.label.replace(/\{(\w+)\}/, (_, key: keyof Ids) => nameIn(world)(ids[key]!)),
});

/** Returns the steps that a job has begun. The job of a migration ends with a refresh of the manager's data, which changes nothing. */
export const stepSpansOf = (world: World, job: Job): StageSpan[] =>
  job.steps.flatMap(({ name, since, endedAt }) => {
    if (since === null || (job.migration && name === 'Refresh the virtual machine')) return [];
    const short = STEP_STAGES.get(name);
    return { ...(short ? named(world, short, job) : work(name)), from: since, to: endedAt ?? world.now };
  });

const byKind = (tasks: readonly Task[], side: 'from' | 'to') =>
  Map.groupBy(
    tasks.flatMap((task) => task[side].map((kind) => ({ kind, task }))),
    ({ kind }) => kind,
  );

/** Returns the tasks that `events` begin and complete, in the order of their ends. */
export const taskSpansIn = (world: World, events: readonly SimEvent[], tasks: readonly Task[]) => {
  const [beginning, ending] = [byKind(tasks, 'from'), byKind(tasks, 'to')];
  const begun = new Map<string, SimEvent>();
  const keyOf = (task: Task, { id, ids }: SimEvent) =>
    `${tasks.indexOf(task)} ${task.of ? ids[task.of] : id}`;
  const spans: (StageSpan & { end: SimEvent })[] = [];
  for (const event of events) {
    for (const { task } of ending.get(event.kind) ?? []) {
      const key = keyOf(task, task.of ? event : (eventOf(world.history, event.cause) ?? event));
      const first = begun.get(key);
      if (task.of) begun.delete(key);
      if (first)
        spans.push({ ...named(world, task.stage, event.ids), from: first.at, to: event.at, end: event });
    }
    for (const { task } of beginning.get(event.kind) ?? []) begun.set(keyOf(task, event), event);
  }
  return spans;
};

/** Returns the stages of a period in the order of time. Where spans overlap, the first counts; where none is, a gap remains. */
export const overlaid = (spans: readonly StageSpan[], period: SimSpan): StageSpan[] => {
  const cuts = [...new Set([period, ...spans].flatMap(({ from, to }) => [from, to]))]
    .filter((at) => at >= period.from && at <= period.to)
    .sort((a, b) => a - b);
  const result: StageSpan[] = [];
  for (const [i, to] of cuts.slice(1).entries()) {
    const [from, last] = [cuts[i], result.at(-1)];
    const top = spans.find((it) => it.from <= from && it.to >= to);
    if (!top) continue;
    const { label, kind, isOfMove } = top;
    if (last?.label === label && last.kind === kind && last.to === from) last.to = to;
    else result.push({ label, kind, ...(isOfMove && { isOfMove }), from, to });
  }
  return result;
};
