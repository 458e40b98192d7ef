/**
 * Builds the datacenter that the console shows in a drill. Normally that is the real one, with the hidden faults of the
 * drill's variant. While the learner's site (the seat) is cut off, it is a stand-in in which all other hosts appear to
 * have stopped.
 */
import type { Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import { attemptScenarioOf } from '../../../simulation/domain/exercise/drill.ts';
import type { Exercise, DrillSession } from '../../../simulation/domain/exercise/exercise.ts';
import { seenScenario } from '../../../simulation/domain/exercise/seat.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { createJudge } from '../../drill/judge.ts';
import type { RunRecord } from '../../../simulation/replay/timeline/timeline.ts';
import { initialRun, type Running } from '../../../simulation/worker/session/begin.ts';
import { nextIndex } from '../../../simulation/worker/session/datacenter.ts';
import type { EngineParts } from '../../../simulation/worker/environment.ts';
import type { OnAccepted } from '../../../simulation/worker/session/script.ts';
import { withDrill } from './steps.ts';

/** Returns the latest time that a drill session is known to have reached. */
const reachOf = ({ drill, attempt, showsSolution, resumesAt = 0 }: DrillSession): SimMs => {
  if (showsSolution) return drill.takeoverMs;
  if (attempt.finishedAt !== null) return drill.scenario.untilMs;
  return Math.max(
    drill.takeoverMs,
    resumesAt,
    attempt.actions.at(-1)?.at ?? 0,
    attempt.repairs.at(-1)?.at ?? 0,
    attempt.evidence?.at(-1)?.at ?? 0,
  );
};

/**
 * Runs the datacenter up to the time that its drill session has reached, replaying the steps that its journal lacks:
 * the history before the learner takes over, a continued attempt, or the last moments before a crash. Appends them to
 * `entries`.
 */
export const catchUp = (
  parts: EngineParts,
  { record, entries, engine }: Pick<Running, 'record' | 'entries' | 'engine'>,
  until: SimMs = 0,
): void => {
  const drillSession = record.exercise;
  if (drillSession?.kind !== 'drill') return;
  const accepted: OnAccepted = (entry, reply, key) =>
    void entries.push({ run: record.run, index: nextIndex({ entries }), entry, key, reply });
  withDrill(engine, drillSession, {
    parts,
    record,
    entries,
    drillSession: () => drillSession,
    accepted,
  }).runUntil(Math.max(engine.world.now, reachOf(drillSession), until));
};

/**
 * Returns the drill session without its steps after `now`, for a rewind after an internal error. Otherwise a reload
 * would replay those steps and hit the same error.
 */
export const takenBack = (drillSession: Exercise | undefined, now: SimMs): DrillSession | undefined => {
  if (drillSession?.kind !== 'drill' || drillSession.showsSolution) return undefined;
  const retry = (drillSession.resumesAt ?? 0) > now && { resumesAt: now };
  return { ...drillSession, attempt: attemptBefore(drillSession.attempt, now + 1), ...retry };
};

/** Returns an attempt as it was before an instant, and unfinished. */
export const attemptBefore = (attempt: Attempt, at: SimMs): Attempt => {
  const isKept = (step: { at: SimMs }) => step.at < at;
  return {
    ...attempt,
    actions: attempt.actions.filter(isKept),
    repairs: attempt.repairs.filter(isKept),
    ...(attempt.evidence && { evidence: attempt.evidence.filter(isKept) }),
    finishedAt: null,
  };
};

const played = (parts: EngineParts, record: RunRecord, until?: SimMs): Running => {
  const running = initialRun(parts, record);
  catchUp(parts, running, until);
  return running;
};

/** Returns the real datacenter of a drill session in place of the stand-in, replayed at least to `now`. */
export const revealed = (
  parts: EngineParts,
  record: RunRecord,
  drillSession: DrillSession,
  now: SimMs,
): Running => {
  const scenario = attemptScenarioOf(drillSession.drill, drillSession.attempt.variant);
  return played(parts, { ...record, scenario, exercise: { ...drillSession, isCutOff: false } }, now);
};

/**
 * Returns the run to open, caught up with its drill session: the real datacenter, which `running` has, or the stand-in
 * if the learner is still cut off.
 */
export const staged = (parts: EngineParts, running: Running): Running => {
  const { exercise } = running.record;
  if (exercise?.kind === 'drill' && exercise.drill.seat) {
    const { drill, attempt, showsSolution } = exercise;
    const isOpen = !showsSolution && attempt.finishedAt === null;
    if (!isOpen || !createJudge(drill).run(attempt, reachOf(exercise)).isCutOff)
      return revealed(parts, running.record, exercise, 0);
    const scenario = seenScenario(drill, exercise.drill.seat);
    return played(parts, { ...running.record, scenario, exercise: { ...exercise, isCutOff: true } });
  }
  catchUp(parts, running);
  return running;
};
