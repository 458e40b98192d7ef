/**
 * Plays a drill's steps on the open datacenter as time passes: its scripted hidden actions, the completion of requested
 * repairs, and the learner's actions that are in the attempt but not yet in the journal. A refused action gets no
 * journal entry.
 */
import type { Attempt } from '../../../simulation/domain/exercise/attempt.ts';
import { repairAction } from '../../../simulation/domain/exercise/drill.ts';
import type { DrillSession } from '../../../simulation/domain/exercise/exercise.ts';
import { repairIn } from '../../../simulation/domain/exercise/repairs.ts';
import { same } from '../../../lib/same.ts';
import type { TimedAction } from '../../../simulation/domain/scenario.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import type { Engine } from '../../../simulation/engine/wiring/core.ts';
import type { JournalEntry } from '../../../simulation/protocol/commands.ts';
import { solutionAttemptOf } from '../../drill/judge.ts';
import { createPlayer, type Step } from '../../../simulation/replay/play/player.ts';
import { timedActionKey, timedActionIndexIn } from '../../../simulation/replay/timeline/timed-action-key.ts';
import type { RunRecord, StoredEntry } from '../../../simulation/replay/timeline/timeline.ts';
import type { EngineParts } from '../../../simulation/worker/environment.ts';
import { journalling, type OnAccepted } from '../../../simulation/worker/session/script.ts';

/** Returns the attempt that the datacenter shows: the learner's, or the solution. */
export const playedIn = ({ drill, attempt, showsSolution }: DrillSession): Attempt =>
  showsSolution ? solutionAttemptOf(drill, attempt.variant) : attempt;

const REPAIR = 'repair:';
/**
 * Returns the journal key for the completion of a repair, from the index of its request. A repair that has no effect
 * gets no journal entry.
 */
const repairKey = (index: number): string => `${REPAIR}${index}`;

export type DrillStage = {
  parts: EngineParts;
  record: RunRecord;
  entries: readonly StoredEntry[];
  /** Returns the current session, since the learner can request more repairs. */
  drillSession: () => DrillSession;
  accepted: OnAccepted;
};

type DrillStep = Step & { isJournalled: boolean };
const byTime = (a: Step, b: Step): number => a.at - b.at;

const timedActionStep = (
  { parts, entries, accepted }: DrillStage,
  action: TimedAction,
  key: string,
): DrillStep => ({
  at: action.at,
  isJournalled: entries.some((entry) => entry.key === key),
  take: (engine) => void parts.runTimedAction(journalling(engine, key, accepted), action),
});

const repairSteps = (stage: DrillStage, drillSession: DrillSession, from: number): DrillStep[] => {
  return playedIn(drillSession)
    .repairs.slice(from)
    .map(({ at, repair }, i) => {
      const step = timedActionStep(
        stage,
        repairAction(repairIn(drillSession.drill, repair)!, at),
        repairKey(from + i),
      );
      // While the learner's site is cut off, the console shows a stand-in datacenter without the real fault, so the
      // step does nothing. If the repair works in the real datacenter, the controller switches to that.
      return drillSession.isCutOff ? { ...step, take: () => {} } : step;
    });
};

const actionSteps = ({ entries, accepted }: DrillStage, drillSession: DrillSession): DrillStep[] => {
  const own = entries.filter(({ key }) => timedActionIndexIn(key) === null && !key?.startsWith(REPAIR));
  let matched = 0;
  return playedIn(drillSession).actions.map((action) => {
    const isJournalled = same(own[matched]?.entry, action);
    if (isJournalled) matched += 1;
    // An attempt stores the arguments exactly as the engine got them.
    const { at, name, args } = action as JournalEntry;
    return { at, isJournalled, take: (engine) => void journalling(engine, null, accepted).order(name, args) };
  });
};

/**
 * Returns the steps that have yet to be played. A refused step has no journal entry, so a step also counts as played if
 * its time has passed or a later step has an entry.
 */
const remainingSteps = (stage: DrillStage, drillSession: DrillSession, now: SimMs): Step[] => {
  const { parts, record } = stage;
  const hidden = parts
    .timedActionsOf(record.scenario)
    .map((action, index) => timedActionStep(stage, action, timedActionKey(record.run, index)));
  const all = [
    ...hidden,
    ...repairSteps(stage, drillSession, 0),
    ...actionSteps(stage, drillSession),
  ].toSorted(byTime);
  return all.slice(all.findLastIndex(({ at, isJournalled }) => at < now || isJournalled) + 1);
};

/** Wraps an engine so that it takes the drill's steps as it runs, and never runs past the end of the drill. */
export const withDrill = (engine: Engine, first: DrillSession, stage: DrillStage): Engine => {
  const end = stage.record.scenario.untilMs;
  const steps = remainingSteps(stage, first, engine.world.now);
  const player = createPlayer(engine, steps);
  const requests = () => playedIn(stage.drillSession()).repairs.length;
  let known = playedIn(first).repairs.length;

  const addRepairs = () => {
    if (known === requests()) return;
    steps.push(
      ...[...steps.splice(player.taken), ...repairSteps(stage, stage.drillSession(), known)].toSorted(byTime),
    );
    known = requests();
  };
  const nextAt = () => {
    addRepairs();
    const next = player.nextAt();
    return next !== null && next <= end ? next : null;
  };
  const runUntil = (at: SimMs) => {
    addRepairs();
    player.runUntil(Math.min(at, end));
  };
  return { ...engine, nextAt, runUntil, step: createPlayer({ ...engine, nextAt, runUntil }, []).step };
};
