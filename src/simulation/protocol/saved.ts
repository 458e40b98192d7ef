import type { SimMs } from '../domain/units.ts';
import type { JournalEntry } from './commands.ts';

export type SavedAction = JournalEntry & {
  /** Its index among the timed actions (`orders`) of the datacenter file, so that it is not run twice. */
  order?: number;
  /** Actions with the same number are undone together. */
  gesture?: number;
};

/**
 * The history of a datacenter that is exported to a file, a link or the headless runner. It accompanies the datacenter
 * file that the run began with.
 */
export type Saved = {
  /** WORLD_VERSION of the engine that wrote it, and which build that was. */
  version: number;
  build: string;
  /** Whether replaying the actions from the start leads to the same state. */
  exact: boolean;
  at: SimMs;
  actions: SavedAction[];
  /** Checksum of what users saw. */
  shown: string;
  /** null if only the actions are saved. */
  state: { version: number; now: SimMs } | null;
  /** Left out if there is only the first branch, and in files without a state. */
  branches?: SavedBranch[];
};

/** `past` is null for the current branch, which the file itself describes. */
export type SavedBranch = { id: string; name: string; forkedAt: SimMs; past: Saved | null };

/** The steps to reproduce an error that was noticed at `at`. They have no checksum, because no user saw their end. */
export const reproductionOf = ({ commands }: { commands: JournalEntry[] }, at: SimMs): Saved => ({
  version: 0,
  build: '',
  exact: true,
  at,
  actions: commands,
  shown: '',
  state: null,
});

/**
 * Parses `stateText` into `past.state`. The worker sends the state as text, because copying its records takes 0.3 s for
 * 8,000 machines.
 */
export const readState = (answer: { past: Saved; stateText?: string }): void => {
  if (answer.stateText !== undefined) answer.past.state = JSON.parse(answer.stateText) as Saved['state'];
  delete answer.stateText;
};
