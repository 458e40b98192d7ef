/** The messages between a window and the simulation worker. */
import type { Exercise } from '../domain/exercise/exercise.ts';
import type { Scenario } from '../domain/scenario.ts';
import type { SimMs } from '../domain/units.ts';
import type { Args, CommandName, JournalEntry, Reply } from './commands.ts';
import type { Frame, PlaybackCommand, PlaybackReply, View } from './frames.ts';
import type { Answer, QueryArgs, QueryName } from './queries.ts';
import type { Saved } from './saved.ts';
import type { TimelineArgs, TimelineRequestName, TimelineValue } from './timeline.ts';

/** Increment with every change of these messages. The stored format has its own version. */
export const PROTOCOL_VERSION = 11;

/**
 * The name of the Web Lock that each open window holds. Locks are shared across the origin, so it includes the app's
 * base path. It must stay the same in every version: by it, a new worker sees that a window of the old one is open.
 */
export const windowLockOf = (basePath: string, id = ''): string => `failover-lab window ${basePath} ${id}`;

export type CommandMessage = {
  [N in CommandName]: {
    type: 'command';
    call: number;
    name: N;
    args: Args<N>;
    /** A retried request with the same key gets the first one's reply and changes nothing. The key can name a gesture. */
    idempotencyKey: string | null;
  };
}[CommandName];

export type QueryMessage = {
  [N in QueryName]: { type: 'query'; call: number; name: N; args: QueryArgs<N>; view: View };
}[QueryName];

export type TimelineMessage = {
  [N in TimelineRequestName]: { type: 'timeline'; call: number; name: N; args: TimelineArgs<N> };
}[TimelineRequestName];

export type OpenOptions = {
  /** The entry of My datacenters that is being opened. */
  keptAs?: number;
  /** The revision of the open datacenter that was saved. If there is a later one, opening fails with `storage-failed`. */
  replaces?: number;
  /** The lesson or drill that the datacenter is opened for. */
  exercise?: Exercise;
  /** Shown in every window, to explain why this datacenter is opened instead of another. */
  notice?: string;
  /**
   * The window was told that no datacenter is open. It can be told twice, or be slower than another window, so a
   * datacenter that is open by now stays open.
   */
  isFirst?: true;
};

/** `isPartial`: the history did not open as it was saved, and the notice says how. */
export type OpenResult = { ok: true; value: { run: number }; isPartial?: true } | LinkError;

export type ToWorker =
  /** A window's first message. `lock` is a Web Lock that the window holds for its lifetime. */
  | { type: 'hello'; version: number; lock: string | null; isVisible: boolean }
  /** Simulated time stops while no window is visible. */
  | { type: 'visibility'; isVisible: boolean }
  | CommandMessage
  | QueryMessage
  | TimelineMessage
  | { type: 'transport'; call: number; order: PlaybackCommand }
  /**
   * Open a datacenter, replacing the current one. `seed` overrides the scenario's; `past` is its history, if it was
   * saved after its start.
   */
  | ({
      type: 'open';
      call: number;
      scenario: Scenario;
      seed: string | null;
      past: Saved | null;
    } & OpenOptions)
  /** Restart the current datacenter from its file or, with `keepSetup`, from its present setup. */
  | { type: 'startAgain'; call: number; keepSetup?: boolean | undefined }
  /** Nobody waits for the answer to this query any more. It ends with the error `canceled`, unless it is answered first. */
  | { type: 'cancel'; query: number }
  /** A frame was missed: send a full one. */
  | { type: 'resync' }
  | { type: 'pong' }
  | { type: 'bye' };

/** Errors of the link and the worker, not of the datacenter. */
export type LinkError = {
  ok: false;
  error:
    | 'no-datacenter'
    | 'unknown-view'
    | 'read-only'
    | 'crashed'
    | 'storage-failed'
    | 'not-loaded'
    | 'hidden'
    | 'canceled'
    | 'branch-refused'
    | 'plan-refused'
    | 'gesture-undone'
    | 'exercise-refused';
  message: string;
  /** The part of the request that is wrong, and what to do, where the kind of error does not say so. */
  field?: string;
  next?: string;
};

export type ReplyMessage =
  | {
      type: 'reply';
      call: number;
      to: 'timeline';
      reply: { ok: true; value: TimelineValue<TimelineRequestName> } | LinkError;
    }
  | { type: 'reply'; call: number; to: 'command'; reply: Reply<CommandName> | LinkError }
  | { type: 'reply'; call: number; to: 'query'; reply: { ok: true; value: Answer<QueryName> } | LinkError }
  | { type: 'reply'; call: number; to: 'transport'; reply: { ok: true; value: PlaybackReply } | LinkError }
  | {
      type: 'reply';
      call: number;
      to: 'open' | 'startAgain';
      reply: OpenResult;
    };

/**
 * A window's session state; sent again when it changes. If `stored` is false, there is nothing to resume and the window
 * opens a datacenter. `notice` informs the user of what was lost, or that nothing can be stored.
 */
export type Welcome = {
  type: 'welcome';
  version: number;
  stored: boolean;
  readOnly: string | null;
  notice: string | null;
};

export type FromWorker =
  | Welcome
  | { type: 'frame'; frame: Frame }
  | ReplyMessage
  /** A query has run for a while. `fraction` is null if it cannot tell how far it is. */
  | { type: 'progress'; query: number; fraction: number | null }
  | ({ type: 'crashed' } & Crash)
  /** A large datacenter is being opened; the worker sends nothing until that is done. */
  | { type: 'busy' }
  | { type: 'ping' };

export type Reproduction = { scenario: Scenario; commands: JournalEntry[] };

/** The last valid state, which the windows show after an internal error. `lost` counts the user's actions after it. */
export type BeforeError = { at: SimMs; lost: number; canUndo: boolean };

/** An internal error has stopped the simulation: a rule threw, an invariant is false, or the worker is gone. */
export type Crash = {
  message: string;
  /** When the error was noticed. */
  at: SimMs;
  /** null in a drill, and if the worker is gone. */
  reproduction: Reproduction | null;
  /** null if there is no state to show. */
  before: BeforeError | null;
  /** The error stopped a lesson or a drill, which the user can leave. */
  isExercise?: true;
  /** Set if no bug is to blame: a file did not arrive and is requested again, or the browser allows no worker. */
  cause?: 'download' | 'browser' | undefined;
};

/** The status of a window's connection to its worker, as reported by the link and held in the store. */
export type LinkStatus =
  | { kind: 'connecting' }
  | { kind: 'live'; notice: string | null }
  | { kind: 'read-only'; reason: string }
  | ({ kind: 'crashed' } & Crash);
