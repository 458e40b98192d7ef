/**
 * A drill as the session sees it. This folder is loaded only when a drill is opened. The proctor refuses what a drill
 * does not allow, and adds each action to the attempt.
 *
 * The attempt is stored before the journal, and the datacenter follows from it alone. So the history before the
 * takeover, a crash, Try again from here and Play the solution are one case: `catchUp` plays what the journal lacks.
 * Checks and the verdict come from `runs/drill`, on an engine of its own; `random-attempts.test.ts` proves that both
 * engines agree.
 */
import type { TakenAction } from '../../domain/learn/attempt.ts';
import { isForbidden } from '../../domain/learn/drill.ts';
import type { Exercise, Sitting } from '../../domain/learn/exercise.ts';
import { newSitting } from '../../domain/learn/sitting.ts';
import type { SimMs } from '../../domain/units.ts';
import type { CommandName } from '../../protocol/commands.ts';
import type { TransportOrder } from '../../protocol/frames.ts';
import type { TimelineOrder } from '../../protocol/timeline.ts';
import { createJudge } from '../../runs/drill/judge.ts';
import type { RunRecord } from '../../runs/timeline/timeline.ts';
import type { Running } from '../begin.ts';
import { nextIndex, type Tempo } from '../datacenter.ts';
import type { EngineParts } from '../environment.ts';
import type { Accepted } from '../script.ts';
import type { Session } from '../session.ts';
import { VEIL } from '../veil/veil.ts';
import type { Veil } from '../veiled-port.ts';
import { actionRefusal, clockRefusal, HISTORY_REFUSALS, PAUSED } from './rules.ts';
import { shownDrill } from './shown.ts';
import { playedIn, withDrill } from './steps.ts';

export { carryOut } from './orders.ts';

/** The latest time that a sitting is known to have reached. */
const reachOf = ({ drill, attempt, showsSolution, resumesAt = 0 }: Sitting): SimMs => {
  if (showsSolution) return drill.takeoverMs;
  if (attempt.finishedAt !== null) return drill.scenario.untilMs;
  return Math.max(
    drill.takeoverMs,
    resumesAt,
    attempt.actions.at(-1)?.at ?? 0,
    attempt.repairs.at(-1)?.at ?? 0,
  );
};

/**
 * Plays what a datacenter lacks of its sitting: the history before the takeover, an attempt that is continued, or the
 * last moments before a crash. Its entries grow.
 */
export const catchUp = (
  parts: EngineParts,
  { record, entries, engine }: Pick<Running, 'record' | 'entries' | 'engine'>,
): void => {
  const sitting = record.exercise;
  if (sitting?.kind !== 'drill') return;
  const accepted: Accepted = (entry, reply, key) =>
    void entries.push({ run: record.run, index: nextIndex({ entries }), entry, key, reply });
  withDrill(engine, sitting, { parts, record, entries, sitting: () => sitting, accepted }).runUntil(
    Math.max(engine.world.now, reachOf(sitting)),
  );
};

/** What Start over opens instead of a drill: a new attempt. */
export const again = (exercise: Exercise | undefined) =>
  exercise?.kind === 'drill' ? newSitting(exercise.drill, exercise.id, exercise.turn + 1) : null;

/** The faults of a drill are hidden until the attempt is finished. */
export const veilOf = (record: RunRecord | undefined): Veil | null =>
  record?.exercise?.kind === 'drill' && record.exercise.attempt.finishedAt === null ? VEIL : null;

type Options = Pick<Session, 'setExercise'> & {
  parts: EngineParts;
  /** The exercise as it is now. */
  stored: () => Exercise | undefined;
  accepted: Accepted;
};

export type Proctor = NonNullable<ReturnType<typeof proctorOf>>;

/** Returns nothing for a datacenter that is no drill. */
export const proctorOf = (
  { record, entries, engine }: Running,
  { stored, setExercise, ...stage }: Options,
) => {
  const first = record.exercise;
  if (first?.kind !== 'drill') return undefined;
  const sitting = () => stored() as Sitting;
  const { world } = engine;
  const judge = createJudge(first.drill);
  return {
    engine: withDrill(engine, first, { ...stage, record, entries, sitting }),
    shown: () => shownDrill(sitting(), world.now, entries, judge.live(playedIn(sitting()), world.now)),
    refusesAction: (name: CommandName) => actionRefusal(sitting(), world.now, name),
    refusesClock: (order: TransportOrder) => clockRefusal(sitting(), world.now, order),
    refusesHistory: (name: TimelineOrder) => HISTORY_REFUSALS[name],
    /** The entries that may be marked on the time strip. */
    marked: () =>
      sitting().attempt.finishedAt === null
        ? entries.filter(({ entry }) => !isForbidden(entry.name))
        : entries,
    /** Adds an action to the attempt, whether it was accepted or not. */
    note: (action: TakenAction) => {
      const { attempt } = sitting();
      return setExercise({ ...sitting(), attempt: { ...attempt, actions: [...attempt.actions, action] } });
    },
    /** Finishes the attempt and stops the clock when the time is up. */
    watch: ({ mode }: Tempo) => {
      const { attempt, drill } = sitting();
      if (world.now < drill.scenario.untilMs || (mode === 'paused' && attempt.finishedAt !== null)) return;
      const finished = attempt.finishedAt === null ? { ...attempt, finishedAt: world.now } : attempt;
      void setExercise({ ...sitting(), attempt: finished }, PAUSED);
    },
  };
};
