/** What the parts of a session share: the worker around them, their state, and the form of their errors. */
import type { Engine } from '../../engine/wiring/core.ts';
import type { LinkError } from '../../protocol/messages.ts';
import type { DamagedDatacenter } from '../../replay/files/unopened.ts';
import type { StoredEntry } from '../../replay/timeline/timeline.ts';
import type { Clock, EngineParts } from '../environment.ts';
import type { FrameGate } from '../frames/frame-gate.ts';
import type { Journal } from '../persistence/journal.ts';
import type { Recorder } from '../persistence/recorder.ts';
import type { Datacenter, PlaybackSetting } from './datacenter.ts';
import type { Replies } from './idempotency.ts';

export type SessionOptions = {
  parts: EngineParts;
  build: string;
  clock: Clock;
  journal: Journal;
  keep: (damaged: DamagedDatacenter) => Promise<void>;
  gate: Pick<FrameGate, 'during'>;
  playbackSetting: () => PlaybackSetting;
  /** Called when the engine was replaced or removed. */
  opened: (engine: Engine | null, playbackSetting: PlaybackSetting) => void;
  /** Called when the notice for the user has changed, and when an internal error has begun or ended. */
  noticed: () => void;
};

/** An action during which the engine threw. */
export type FailedAction = Pick<StoredEntry, 'entry' | 'key'>;

export type SessionContext = SessionOptions & {
  readonly recorder: Recorder;
  readonly replies: Replies;
  readonly undone: Set<string>;
  /** Starts crash recovery. It is a callback because recovery adopts an engine, which can fail in turn. */
  readonly fail: (cause: unknown, thrown?: FailedAction) => void;
  current: Datacenter | null;
  notices: string[];
  revision: number;
  /** Resolves when the latest step of a recovery plan is stored. Writes keep their order, so earlier steps are too. */
  lastStep: Promise<void>;
  rewinding: Promise<void> | null;
};

export const linkError = (code: LinkError['error'], message: string): LinkError => ({
  ok: false,
  error: code,
  message,
});
