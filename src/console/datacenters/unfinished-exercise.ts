/** Turns a lesson or a drill that is under way into an entry of My datacenters, and back. */
import { attemptScenarioOf } from '../../simulation/domain/exercise/drill.ts';
import type { DrillSession, Exercise, OpenLesson } from '../../simulation/domain/exercise/exercise.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import type { Saved } from '../../simulation/protocol/saved.ts';
import type { DatacenterEntry } from '../../simulation/replay/files/file-store.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import type { FileHooks } from './file-hooks.ts';

type Kept = { name: string; state: string; bytes: Blob };

const keptDrill = ({ drill, isStarted, showsSolution }: DrillSession, at: SimMs): Kept | null =>
  isStarted && !showsSolution && at < drill.scenario.untilMs
    ? { name: drill.title, state: 'An unfinished drill', bytes: new Blob() }
    : null;

const keptLesson = async (link: Link, lesson: OpenLesson, hooks: FileHooks): Promise<Kept | null> => {
  const name = await hooks.unfinishedTitleOf?.(lesson);
  if (!name) return null;
  const saved = await link.ask('saved', { withState: true });
  if (!saved.ok) throw new Error(saved.message);
  const { scenario, past } = saved.value;
  if (lesson.place.step === 0 && past.actions.every(({ order }) => order !== undefined)) return null;
  const bytes = await askFiles('write', [scenario, past]);
  return { name, state: 'An unfinished lesson', bytes };
};

/** Returns the entry of the open lesson or drill, or null if it has not begun, has ended, or starts again as `next`. */
export const unfinishedEntry = async (
  link: Link,
  next: Exercise | undefined,
  hooks: FileHooks,
): Promise<{ about: Omit<DatacenterEntry, 'id'>; bytes: Blob } | null> => {
  const progress = await link.timeline('progress', {});
  // After an internal error, there is no state to continue from.
  if (!progress.ok && progress.error !== 'crashed') throw new Error(progress.message);
  const { exercise, at } = progress.ok ? progress.value : { exercise: null, at: 0 };
  if (!exercise || (next?.kind === 'lesson' && exercise.kind === 'lesson' && next.id === exercise.id))
    return null;
  const kept = exercise.kind === 'drill' ? keptDrill(exercise, at) : await keptLesson(link, exercise, hooks);
  if (!kept) return null;
  const { bytes, ...about } = kept;
  return { about: { ...about, keptAt: new Date().toISOString(), unfinished: { exercise, at } }, bytes };
};

/** Returns what opens the lesson or drill of an entry. */
export const exerciseIn = async (
  exercise: Exercise,
  bytes: Blob,
): Promise<{ scenario: Scenario; past: Saved | null; exercise: Exercise }> => {
  if (exercise.kind === 'drill')
    return { scenario: attemptScenarioOf(exercise.drill, exercise.attempt.variant), past: null, exercise };
  const read = await askFiles('read', [bytes]);
  if (!read.ok) throw new Error(read.problems[0].reason);
  return { scenario: read.scenario, past: read.past, exercise };
};

/** A drill opens at its last step. The time after that must pass again, or putting it aside would win time back. */
export const catchUpTo = async (link: Link, at: SimMs): Promise<void> => {
  const summary = await link.ask('summary', {});
  if (summary.ok && summary.value.at < at)
    await link.transport({ kind: 'advance', ms: at - summary.value.at });
};
