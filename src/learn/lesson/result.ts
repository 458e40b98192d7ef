/** Checks whether a step's result is reached, and fills its text with the run's figures. */
import type { Condition } from '../../simulation/domain/replay/condition.ts';
import { NEW_CLUSTER, NEW_STORE, NEW_VM, type StepOutcome, type StepResult } from '../model/lesson.ts';
import { outagePhasesOf, outageStepsOf } from '../../simulation/domain/outages/outage-steps.ts';
import { vmHost } from '../../simulation/domain/machines/vm-status.ts';
import type { World } from '../../simulation/engine/kernel/world.ts';
import { named, nameIn } from '../../simulation/engine/checks/names.ts';
import { formatDuration } from '../../lib/format/format.ts';
import { unmet } from '../../simulation/replay/conditions/unmet.ts';
import { spokenTime } from '../../present/story/figures.ts';
import { withStoryFigures } from '../../present/story/planned-figures.ts';
import type { LessonRun } from './run.ts';

type Named = { name: string };

const newest = (now: Record<string, Named>, before: readonly Named[]): string | undefined =>
  Object.values(now).findLast(({ name }) => !before.some((old) => old.name === name))?.name;

/** Maps placeholders to the names of new objects. A placeholder stays until its object exists. */
const newNames = ({ scenario, engine: { world } }: LessonRun): Record<string, string | undefined> => ({
  [NEW_VM]: newest(world.vms, scenario.vms),
  [NEW_CLUSTER]: newest(world.clusters, scenario.clusters),
  [NEW_STORE]: newest(world.stores, scenario.backupStores ?? []),
});

const withNames = (condition: Condition, run: LessonRun): Condition => {
  const names = newNames(run);
  const fields = Object.entries(condition).map(([field, value]) => [field, names[String(value)] ?? value]);
  return Object.fromEntries(fields) as Condition;
};

export const isReached = (
  { until, events: awaited = [], needsStore }: StepOutcome,
  run: LessonRun,
): boolean => {
  const { engine, tally, events } = run;
  const nameOf = nameIn(engine.world);
  const hasOccurred = ([kind, about]: (typeof awaited)[number]) =>
    events.some(
      (event) => event.kind === kind && Object.values(event.ids).some((id) => nameOf(id) === about),
    );
  return (
    awaited.every(hasOccurred) &&
    (!needsStore || Object.values(engine.world.stores).some(needsStore)) &&
    until.every((condition) => unmet(engine.world, tally, withNames(condition, run)).length === 0)
  );
};

const FIGURES = {
  host: (world: World, name: string) => world.hosts[vmHost(named(world, 'vms', name)!.phase)!].name,
  /** The longest job of a virtual machine. */
  job: (world: World, name: string) => {
    const jobs = Object.values(world.jobs).filter(({ vm }) => vm === named(world, 'vms', name)!.id);
    return formatDuration(Math.max(0, ...jobs.map((job) => (job.endedAt ?? world.now) - job.startedAt)));
  },
};

/** Names are filled in last, because the learner chose them and they may contain braces. */
const textOf = (text: string, run: LessonRun): string => {
  const names = newNames(run);
  const own = text.replaceAll(/\{(host|job) of ([^}]+)\}/g, (_, figure: keyof typeof FIGURES, name: string) =>
    FIGURES[figure](run.engine.world, names[name] ?? name),
  );
  const { now } = run.engine.world;
  const took = spokenTime(now - Math.max(0, ...run.times.filter((at) => at <= now))).value;
  return withStoryFigures(own.replaceAll('{took}', took), run).replaceAll(
    /<new \w+>/g,
    (placeholder) => names[placeholder] ?? placeholder,
  );
};

/** Call it at the instant at which the step is reached. */
export const stepResultOf = ({ result, outages = [] }: StepOutcome, run: LessonRun): StepResult => {
  const { world } = run.engine;
  const drawn = outages.map((name) => {
    const vm = named(world, 'vms', name)!;
    const [last] = vm.pastOutages;
    const isShared = world.luns[vm.luns[0]].kind === 'csv';
    return {
      name,
      phases: last ? outagePhasesOf(outageStepsOf(vm, last, run.events), last.to!, isShared) : [],
    };
  });
  return { at: world.now, text: textOf(result, run), outages: drawn };
};
