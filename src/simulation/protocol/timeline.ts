/** Requests that move a window in time, change names and branches, or schedule actions. None of them is itself an action. */
import type { ScriptWait } from '../domain/replay/script-wait.ts';
import type { Exercise, ExerciseAction, PublishedExercise } from '../domain/exercise/exercise.ts';
import type { DescribedPlan } from '../domain/outages/recovery-plan.ts';
import type { BranchInfo } from '../domain/replay/timeline.ts';
import type { SimMs } from '../domain/units.ts';
import type { PlaybackCommand, PlaybackReply } from './frames.ts';

/** `actions`: how many actions have run, if not all up to `asOf`. Several actions can have the same time. */
type Instant<Words> = { asOf: SimMs | Words; actions?: number };

export type TimelineRequests = {
  /** Shows an instant in the requesting window. `previous` and `next` jump between marks of the outline. */
  look: { args: Instant<'live' | 'previous' | 'next'>; value: { asOf: SimMs | 'live' } };
  /** Controls the clock of what the window shows. */
  replay: { args: PlaybackCommand; value: PlaybackReply };
  fork: { args: Instant<'shown'> & { name: string }; value: BranchInfo };
  switch: { args: { id: string }; value: BranchInfo };
  rename: { args: { id: string; name: string }; value: BranchInfo };
  delete: { args: { id: string }; value: BranchInfo };
  undo: {
    args: Record<string, never>;
    value: { at: SimMs; action: string; text: string; keptAs: BranchInfo };
  };
  /**
   * Reports that a script is running as this gesture, or has ended. Refused if it claims to be running after it was
   * undone. With `holdsClock`, time passes only during its waits.
   */
  gesture: { args: { id: string; isRunning: boolean; holdsClock?: boolean }; value: { isRunning: boolean } };
  /** Lets time pass for a script that holds the clock. A wait that is not over is continued by the same `turn`. */
  wait: { args: ScriptWait & { id: string; turn: number; speed?: number }; value: { isOver: boolean } };
  /**
   * Makes the recovery plan for this instant, or with `untilNormal` the whole way back, takes its first steps, and
   * schedules the others.
   */
  carryOutPlan: {
    args: { mayRiskData: boolean; untilNormal?: boolean; gesture?: string };
    value: DescribedPlan;
  };
  stopPlan: { args: Record<string, never>; value: { dropped: number } };
  /** A request to the open lesson or drill. `show` changes nothing. */
  exercise: { args: ExerciseAction | { kind: 'show' }; value: { exercise: PublishedExercise | null } };
  /** The whole lesson or drill and its time, from which it can be opened again. The API does not offer it. */
  progress: { args: Record<string, never>; value: { exercise: Exercise | null; at: SimMs } };
  /** Links the datacenter `run` to its entry `keptAs` in My datacenters, and optionally renames it. */
  label: { args: { run: number; keptAs: number; name?: string }; value: null };
};
export type TimelineRequestName = keyof TimelineRequests;
export type TimelineArgs<N extends TimelineRequestName> = TimelineRequests[N]['args'];
export type TimelineValue<N extends TimelineRequestName> = TimelineRequests[N]['value'];
