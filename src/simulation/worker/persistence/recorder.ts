/**
 * Stores the datacenter while it runs. If storing fails, the simulation continues, the user is told to which time a
 * reload would return, and the recorder keeps trying, because a full disk or a lost database can recover.
 */
import { timeText } from '../../domain/text/clock-text.ts';
import type { SimMs } from '../../domain/units.ts';
import { isDiskFull } from '../../../lib/browser/disk-space.ts';
import type { Checkpoint, RunRecord, StoredEntry } from '../../replay/timeline/timeline.ts';
import type { Tree } from '../../replay/timeline/tree.ts';
import type { Clock } from '../environment.ts';
import type { ClockMark, Journal, FullRecord } from './journal.ts';

const FIRST_RETRY_MS = 10_000;
const LAST_RETRY_MS = 300_000;

export type Recorder = {
  /** Replaces everything that is stored. No function of the recorder rejects. */
  replace: (whole: FullRecord) => Promise<void>;
  append: (entry: StoredEntry) => Promise<void>;
  checkpoint: (checkpoint: Checkpoint) => Promise<void>;
  mark: (mark: ClockMark) => Promise<void>;
  tree: (tree: Tree) => Promise<void>;
  record: (record: RunRecord) => Promise<void>;
  /** Returns the message for the user if storing fails, or null while everything is stored. */
  trouble: () => string | null;
  /**
   * Stops storing, because another worker owns the database, or because the stored data could not be read and must not
   * be overwritten. `why` begins the message for the user.
   */
  stop: (why: string | null) => void;
  start: () => void;
  /** To be called after a stored datacenter was opened, with the time up to which it is stored. */
  found: (at: SimMs) => void;
};

type Options = {
  clock: Clock;
  journal: Journal;
  /** Returns everything that should be stored, for another attempt; null if no datacenter is open. */
  whole: () => FullRecord | null;
  /** The record of the datacenter that is open. */
  open: () => RunRecord | null;
  /** Whether that datacenter has real names or entered money. */
  isPrivate: () => boolean;
  changed: () => void;
};

const reasonOf = (error: unknown): string =>
  isDiskFull(error)
    ? 'There is no disk space left for this page'
    : 'This browser cannot store data for this page at the moment';

const wholeAt = ({ entries, checkpoint, mark }: FullRecord): SimMs =>
  Math.max(0, mark?.at ?? 0, checkpoint?.state.now ?? 0, entries.at(-1)?.entry.at ?? 0);

export const createRecorder = ({ clock, journal, whole, open, isPrivate, changed }: Options): Recorder => {
  /** Why storing has stopped; null while it works. */
  let stopped: { why: string | null; willRetry: boolean } | null = null;
  /** The datacenter and the simulated time to which a reload would return. */
  let stored: { record: RunRecord | null; at: SimMs } | null = null;
  let pause = FIRST_RETRY_MS;

  const fail = (error: unknown) => {
    if (stopped) return;
    stopped = { why: reasonOf(error), willRetry: true };
    clock.schedule(() => void retry(), pause);
    changed();
  };

  /** In a local file, storing stops at the first private data until the user agrees. The page tells the user. */
  const awaitsConsent = (): boolean => {
    const consent = globalThis.storageConsent;
    if (!consent || !isPrivate()) return false;
    stopped = { why: null, willRetry: true };
    void consent.then(retry);
    return true;
  };

  const store = async (at: SimMs | null, write: () => Promise<void>): Promise<void> => {
    if (stopped || awaitsConsent()) return;
    const record = open();
    try {
      await write();
      if (at !== null) stored = { record, at };
    } catch (error) {
      fail(error);
    }
  };

  /**
   * Stores everything. Actions that are accepted meanwhile are stored as well, because the journal must not have a gap.
   */
  const storeAll = async (): Promise<void> => {
    const all = whole();
    if (!all) return;
    const { length } = all.entries;
    await journal.replace(all);
    stored = { record: all.record, at: wholeAt(all) };
    if (all.entries.length > length) await storeAll();
  };

  const retry = async () => {
    if (!stopped?.willRetry || awaitsConsent()) return;
    const reason = stopped;
    try {
      await storeAll();
      stopped = null;
      pause = FIRST_RETRY_MS;
      changed();
    } catch (error) {
      reason.why ??= reasonOf(error);
      changed();
      pause = Math.min(2 * pause, LAST_RETRY_MS);
      clock.schedule(() => void retry(), pause);
    }
  };

  const backTo = (): string => {
    if (!stored?.record) return 'If you reload the page, the datacenter restarts from the beginning.';
    const { run, scenario } = stored.record;
    const time = timeText(scenario.startsAt, stored.at);
    const now = open();
    if (now?.run === run) return `Reloading the page returns the datacenter to ${time}.`;
    return `Reloading the page ends this ${now?.exercise?.kind ?? 'run'} and returns to "${scenario.name}" at ${time}.`;
  };

  return {
    replace: (all) => store(wholeAt(all), () => journal.replace(all)),
    append: (entry) => store(entry.entry.at, () => journal.append(entry)),
    checkpoint: (checkpoint) => store(null, () => journal.checkpoint(checkpoint)),
    mark: (mark) => store(mark.at, () => journal.mark(mark)),
    tree: (tree) => store(null, () => journal.tree(tree)),
    record: (record) => store(null, () => journal.record(record)),
    trouble: () => (stopped?.why ? `${stopped.why}. ${backTo()}` : null),
    stop: (why) => {
      stopped = { why, willRetry: false };
    },
    start: () => {
      stopped = null;
      stored = null;
      pause = FIRST_RETRY_MS;
    },
    found: (at) => {
      stored = { record: open(), at };
    },
  };
};
