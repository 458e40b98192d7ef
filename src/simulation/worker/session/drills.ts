/** What the worker needs to run a drill. Learn implements it, and the worker's entry says how to load that code. */
import type { TakenAction } from '../../domain/exercise/attempt.ts';
import type { DrillAction, DrillSession, Exercise, ShownDrill } from '../../domain/exercise/exercise.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Engine } from '../../engine/wiring/core.ts';
import type { CommandName } from '../../protocol/commands.ts';
import type { PlaybackCommand } from '../../protocol/frames.ts';
import type { LinkError } from '../../protocol/messages.ts';
import type { TimelineRequestName } from '../../protocol/timeline.ts';
import type { RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import type { EngineParts } from '../environment.ts';
import type { Redactor } from '../redacting-port.ts';
import type { TimeTravelContext } from '../time-travel/context.ts';
import type { Running } from './begin.ts';
import type { PlaybackSetting } from './datacenter.ts';
import type { OnAccepted } from './script.ts';
import type { Session } from './session.ts';

/** Enforces the rules of the open drill, and records the learner's attempt. */
export type DrillController = {
  /** The engine with the drill's own steps. */
  engine: Engine;
  shown: () => ShownDrill;
  refusesAction: (name: CommandName, args: object) => LinkError | null;
  refusesClock: (command: PlaybackCommand) => LinkError | null;
  refusesHistory: (name: TimelineRequestName) => LinkError | null;
  /** Returns the journal entries that may be marked on the time strip. */
  marked: () => StoredEntry[];
  /** Adds an action to the attempt. */
  note: (action: TakenAction, isAccepted: boolean) => Promise<void> | undefined;
  /** Called whenever the clock has moved. */
  watch: (playbackSetting: PlaybackSetting, isAdvancing: boolean) => void;
};

export type DrillControllerOptions = Pick<Session, 'setExercise' | 'continueWith'> & {
  parts: EngineParts;
  /** Returns the current state of the exercise. */
  stored: () => Exercise | undefined;
  accepted: OnAccepted;
};

/** Each function also accepts a datacenter that is no drill, because the code stays loaded after one. */
export type Drills = {
  drillControllerOf: (running: Running, options: DrillControllerOptions) => DrillController | undefined;
  redactorOf: (record: RunRecord | undefined) => Redactor | null;
  /** Returns the new attempt that "Start over" opens. */
  again: (exercise: Exercise | undefined) => { scenario: Scenario; exercise: DrillSession } | null;
  /** Brings a newly built datacenter to the point that the attempt has reached. */
  staged: (parts: EngineParts, running: Running) => Running;
  /** Replays the steps of the attempt that the journal lacks. */
  catchUp: (parts: EngineParts, running: Pick<Running, 'record' | 'entries' | 'engine'>) => void;
  /** Returns the attempt without its steps after `now`. */
  takenBack: (exercise: Exercise | undefined, now: SimMs) => DrillSession | undefined;
  runDrillRequest: (context: TimeTravelContext, request: DrillAction) => Promise<void>;
};

/** The lazily loaded code for drills; undefined until a datacenter needs it. */
export let drills: Drills | undefined;

export const loadDrillsFor = async (parts: EngineParts, exercise: Exercise | undefined): Promise<void> => {
  if (exercise?.kind !== 'drill') return;
  if (!parts.loadDrills) throw new Error('This build of Failover Lab has no drills.');
  drills = await parts.loadDrills();
};
