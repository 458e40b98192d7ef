/** What the worker needs from its environment. Tests replace these parts to control the clock and the storage. */
import type { Refusal } from '../domain/refusals.ts';
import type { Scenario, TimedAction } from '../domain/scenario.ts';
import type { SimMs } from '../domain/units.ts';
import type { Sliced } from '../../lib/slices.ts';
import type { Engine } from '../engine/wiring/core.ts';
import type { Diagnoser } from '../engine/answers/diagnosis/diagnose.ts';
import type { World } from '../engine/kernel/world.ts';
import type { Impact } from '../protocol/frames.ts';
import type { FromWorker, ToWorker } from '../protocol/messages.ts';
import type { Answer, QueryArgs, WorldQueryName } from '../protocol/queries.ts';
import type { Drills } from './session/drills.ts';

/** Real time in milliseconds, from an arbitrary origin. `schedule` returns a function that cancels the call. */
export type Clock = { now: () => number; schedule: (run: () => void, ms: number) => () => void };

/** The worker's end of the port to one window. */
export type Port = {
  postMessage: (message: FromWorker) => void;
  onmessage: ((event: MessageEvent<ToWorker>) => void) | null;
};

/** The part of `navigator.locks` that is used; null where the browser has none (plain http). */
export type Locks = {
  request: (
    name: string,
    options: { mode?: 'shared'; steal?: boolean },
    held: () => Promise<void> | void,
  ) => Promise<unknown>;
  query: () => Promise<{ held?: { name?: string; mode?: 'exclusive' | 'shared' }[] }>;
};

/** What the parts of the product add to the worker. Its entry passes them, because the simulation imports no part. */
export type WorkerAdditions = {
  loadDrills?: () => Promise<Drills>;
  /**
   * Loads the function behind the query `repairedState`. It runs here and not in a worker of Plan, because the state
   * before the repairs would reveal a drill's faults.
   */
  loadRepair?: () => Promise<(engine: Engine) => { version: number }>;
};

export type EngineParts = WorkerAdditions & {
  /** Resolves once actions and queries can be answered; rejects if the code for them could not be loaded. With a
   * datacenter, it also waits for the rules that only some datacenters need. */
  ready: (scenario?: Scenario, withReplicas?: boolean) => Promise<void>;
  createEngine: (scenario: Scenario, options?: { seed?: string }) => Engine;
  /** Creates an engine for a replay in slices, so that the present keeps running. */
  createInSlices: (scenario: Scenario) => Sliced<Engine>;
  /** Continues from a stored state, which any earlier version may have written. */
  reopenEngine: (state: { version: number }, scenario: Scenario) => Engine;
  /** Returns a copy of a world in its stored form. */
  storedForm: (world: World) => { version: number; now: SimMs };
  /** Returns the stored form as JSON. */
  storedText: (world: World) => Sliced<string>;
  /**
   * Answers a query. Like `stateHash` and `storedText`, it describes the instant of its first slice, though the engine
   * may run between slices.
   */
  answer: <N extends WorldQueryName>(engine: Engine, name: N, args: QueryArgs<N>) => Sliced<Answer<N>>;
  /** All timed actions of the datacenter file, including its random faults. */
  timedActionsOf: (scenario: Scenario) => TimedAction[];
  runTimedAction: (engine: Pick<Engine, 'world' | 'order'>, action: TimedAction) => { ok: true } | Refusal;
  refusedActionText: (at: SimMs, action: TimedAction, refusal: Refusal) => string;
  createDiagnoser: () => Diagnoser;
  impactIn: (world: World) => Impact | null;
  checkInvariants: (world: World) => string[];
  stateHash: (world: World) => Sliced<string>;
};
