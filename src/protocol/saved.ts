import type { SimMs } from '../domain/units.ts';
import type { JournalEntry } from './commands.ts';

export type SavedAction = JournalEntry & {
  /** Its place among the timed orders of the datacenter file, which gives it no second time then. */
  order?: number;
  /** Actions with the same number are one Undo. */
  gesture?: number;
};

/**
 * What happened to a datacenter that left the browser: in a file, in a link, or on its way to the headless runner. The
 * datacenter file that it began with stands beside it.
 */
export type Saved = {
  /** WORLD_VERSION of the engine that wrote it, and which build that was. */
  version: number;
  build: string;
  /** From its beginning the actions lead to the same state. */
  exact: boolean;
  at: SimMs;
  actions: SavedAction[];
  /** Checksum of what users saw. */
  shown: string;
  /** null where the actions alone tell. */
  state: { version: number; now: SimMs } | null;
  /** Left out if there is only the first branch, and in files without a state. */
  branches?: SavedBranch[];
};

/** `past` is null for the current branch, which the file itself describes. */
export type SavedBranch = { id: string; name: string; forkedAt: SimMs; past: Saved | null };

/** The steps to reproduce an error that was noticed at `at`. They have no checksum, because no user saw their end. */
export const stepsOf = ({ commands }: { commands: JournalEntry[] }, at: SimMs): Saved => ({
  version: 0,
  build: '',
  exact: true,
  at,
  actions: commands,
  shown: '',
  state: null,
});

/** Puts the state of an answer into its place. The worker sends it as text, because a copy of its records takes 0.3 s for 8,000 machines. */
export const readState = (answer: { past: Saved; stateText?: string }): void => {
  if (answer.stateText !== undefined) answer.past.state = JSON.parse(answer.stateText) as Saved['state'];
  delete answer.stateText;
};
