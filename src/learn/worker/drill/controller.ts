/**
 * Controls a drill, a troubleshooting exercise: refuses what the drill does not allow, and records each action in the
 * attempt, the list of the learner's steps. This folder is loaded only when a drill is opened.
 *
 * The attempt is saved before the journal of accepted actions, and is enough to rebuild the datacenter. So `catchUp`
 * handles four cases alike, by replaying the steps that the journal lacks: the history before the learner takes over,
 * recovery from a crash, "Try again from here" and "Play the solution". Checks and the verdict come from `learn/drill`,
 * on a separate engine; `random-attempts.test.ts` tests that both engines agree.
 */
import { isForbidden } from '../../../simulation/domain/exercise/drill.ts';
import type { Exercise, DrillSession } from '../../../simulation/domain/exercise/exercise.ts';
import { finishedSession, newDrillSession } from '../../model/drill-session.ts';
import { createJudge } from '../../drill/judge.ts';
import type { RunRecord } from '../../../simulation/replay/timeline/timeline.ts';
import type { Running } from '../../../simulation/worker/session/begin.ts';
import { REDACTOR } from '../redaction/redactor.ts';
import type { Redactor } from '../../../simulation/worker/redacting-port.ts';
import { actionRefusal, clockRefusal, HISTORY_REFUSALS, PAUSED, renameRefusal } from './rules.ts';
import { revealed } from './scene.ts';
import { shownDrill } from './shown.ts';
import { withDrill } from './steps.ts';
import type { DrillController, DrillControllerOptions } from '../../../simulation/worker/session/drills.ts';
import { DISASTER_REDACTOR } from '../redaction/disaster.ts';

export { runDrillRequest } from './requests.ts';
export { catchUp, staged, takenBack } from './scene.ts';

/** Returns the new attempt that "Start over" opens for a drill, or null for anything else. */
export const again = (exercise: Exercise | undefined) =>
  exercise?.kind === 'drill' ? newDrillSession(exercise.drill, exercise.id, exercise.turn + 1) : null;

/** Returns the redactor that hides a drill's faults until the attempt is finished, or null if nothing is hidden. */
export const redactorOf = (record: RunRecord | undefined): Redactor | null => {
  if (record?.exercise?.kind !== 'drill' || record.exercise.attempt.finishedAt !== null) return null;
  return record.exercise.drill.disaster ? DISASTER_REDACTOR : REDACTOR;
};

/** Creates the controller, or returns undefined if the datacenter is not a drill. */
export const drillControllerOf = (
  { record, entries, engine }: Running,
  { stored, setExercise, continueWith, ...stage }: DrillControllerOptions,
): DrillController | undefined => {
  const first = record.exercise;
  if (first?.kind !== 'drill') return undefined;
  const drillSession = () => stored() as DrillSession;
  const { world } = engine;
  const judge = createJudge(first.drill);
  return {
    engine: withDrill(engine, first, { ...stage, record, entries, drillSession }),
    shown: () => shownDrill(drillSession(), world.now, judge),
    refusesAction: (name, args) =>
      actionRefusal(drillSession(), world.now, name) ??
      renameRefusal(drillSession(), world, { at: world.now, name, args }),
    refusesClock: (command) => clockRefusal(drillSession(), world.now, command),
    refusesHistory: (name) => HISTORY_REFUSALS[name],
    /**
     * Returns the journal entries that may be marked on the time strip. Until the attempt is finished, those that a
     * learner may not perform, such as injected faults, are left out.
     */
    marked: () =>
      drillSession().attempt.finishedAt === null
        ? entries.filter(({ entry }) => !isForbidden(entry.name))
        : entries,
    /**
     * Adds an action to the attempt, even a refused one. The exception is an action refused while the learner's site is
     * cut off: the console then shows a stand-in datacenter, and the real one might accept the action in a replay.
     */
    note: (action, isAccepted) => {
      const { attempt, isCutOff } = drillSession();
      if (isCutOff && !isAccepted) return undefined;
      return setExercise({
        ...drillSession(),
        attempt: { ...attempt, actions: [...attempt.actions, action] },
      });
    },
    /**
     * Finishes the attempt and stops the clock when the time is up. If the learner's site was cut off, also switches to
     * the real datacenter: when the time is up, or when contact is restored and no request to advance the clock is
     * running.
     */
    watch: (playbackSetting, isAdvancing) => {
      const { attempt, drill, isCutOff } = drillSession();
      const { mode } = playbackSetting;
      const isOver = world.now >= drill.scenario.untilMs;
      if (isCutOff && (isOver || (!isAdvancing && !judge.run(attempt, world.now).isCutOff))) {
        const next = isOver
          ? finishedSession(drillSession(), world.now)
          : { ...drillSession(), attempt: { ...attempt, finishedAt: null } };
        return void continueWith(
          revealed(stage.parts, record, next, world.now),
          isOver ? PAUSED : playbackSetting,
        );
      }
      if (!isOver || (mode === 'paused' && attempt.finishedAt !== null)) return;
      void setExercise(
        attempt.finishedAt === null ? finishedSession(drillSession(), world.now) : drillSession(),
        PAUSED,
      );
    },
  };
};
