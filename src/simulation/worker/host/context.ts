/** What the parts of the worker's host (`host.ts`) share: its options, its services and its state. */
import type { DamagedDatacenter } from '../../replay/files/unopened.ts';
import type { Clock, EngineParts, Locks } from '../environment.ts';
import type { FrameFeed } from '../frames/frame-feed.ts';
import type { FrameGate } from '../frames/frame-gate.ts';
import type { createHealthCheck } from '../health.ts';
import type { Autosaver } from '../persistence/autosaver.ts';
import type { Journal } from '../persistence/journal.ts';
import type { Playback } from '../playback/playback.ts';
import type { takingTurns } from '../query.ts';
import type { Session } from '../session/session.ts';
import type { Travel } from '../time-travel/travel.ts';
import type { Windows } from '../windows.ts';

export type HostOptions = {
  parts: EngineParts;
  clock: Clock;
  locks: Locks | null;
  /** Name of the lock that the owner of the journal holds. */
  writerLock: string;
  /** The base path of the app. */
  place: string;
  journal: Journal;
  /** Identifies this build, because other builds may simulate by other rules. */
  build: string;
  /** Copies a stored datacenter that did not open to My datacenters. */
  keep: (damaged: DamagedDatacenter) => Promise<void>;
};

export type HostContext = HostOptions & {
  readonly windows: Windows;
  readonly health: ReturnType<typeof createHealthCheck>;
  readonly gate: FrameGate;
  readonly playback: Playback;
  readonly session: Session;
  readonly autosaver: Autosaver;
  readonly feed: FrameFeed;
  readonly inTurn: ReturnType<typeof takingTurns>;
  /** Whether this worker owns the journal. It is null until that is known and the journal has been read. */
  owner: boolean | null;
  /**
   * Time travel: the past and the branches. It is null until a window asks about them, because the first view does not
   * need their code.
   */
  travel: Travel | null;
  /** Counts how often the engine was replaced or removed. */
  epoch: number;
};
