import type { Inquiry } from '../../../simulation/domain/exercise/evidence.ts';
import type { Seat } from '../../../simulation/domain/exercise/seat.ts';
import type { LessonPosition } from '../../../simulation/domain/exercise/exercise.ts';
import type { ComparisonHalf, LessonStep, PlayedHalf, StepResult, StepState } from '../../model/lesson.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';

/**
 * The interface through which the lesson panel queries and controls the open datacenter. Its errors have a message for
 * the learner.
 */
export type LessonGuide = {
  /** Stores the lesson position with the datacenter. The panel receives it back with the next frame. */
  moveTo: (place: LessonPosition) => Promise<void>;
  stateOf: (step: LessonStep, since: SimMs) => Promise<StepState>;
  solve: (step: LessonStep) => Promise<void>;
  /** Advances the clock by the time that a request for evidence takes, and returns the answer. */
  inquire: (seat: Seat, asked: Omit<Inquiry, 'at'>) => Promise<string>;
  /** Starts the clock, and speeds it up until this time. */
  playTo: (at: SimMs) => Promise<void>;
  skipTo: (at: SimMs) => Promise<void>;
  /** Reopens the lesson's datacenter in the state that it has at the start of this position's step. */
  startAgain: (place: LessonPosition) => Promise<void>;
  playHalves: (halves: readonly ComparisonHalf[]) => Promise<PlayedHalf[]>;
  playOn2008: () => Promise<StepResult>;
  /** Whether an earlier release started the lesson, with a datacenter that the current texts do not describe. */
  isOutdated: () => Promise<boolean>;
};
