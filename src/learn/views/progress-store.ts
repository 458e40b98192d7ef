/** The learner's progress in this browser. All windows share it; without storage, it lasts as long as the page. */
import { useSyncExternalStore } from 'react';
import { itemKeyOf } from '../model/item.ts';
import {
  NO_PROGRESS,
  progressText,
  readProgress,
  withLesson,
  withScore,
  withWatched,
  type LearnerProgress,
} from '../model/progress.ts';

/** `trouble` is `blocked` if the browser stores nothing, and `damaged` if the stored progress could not be read. */
type ProgressSnapshot = { progress: LearnerProgress; trouble: 'blocked' | 'damaged' | null };

/** Each copy of the app on a server has its own progress, as it has its own datacenters. */
const key = () => `failover-lab progress ${new URL('.', document.baseURI).pathname}`;

const listeners = new Set<() => void>();
let cached: ProgressSnapshot = { progress: NO_PROGRESS, trouble: null };
/** The stored text that `cached` was parsed from. */
let cachedText: string | null = null;

const parseSnapshot = (text: string | null): ProgressSnapshot => {
  const read = text === null ? null : readProgress(text);
  return read?.ok
    ? { progress: read.progress, trouble: null }
    : { progress: NO_PROGRESS, trouble: read && 'damaged' };
};

const current = (): ProgressSnapshot => {
  try {
    const text = localStorage.getItem(key());
    if (text !== cachedText) [cached, cachedText] = [parseSnapshot(text), text];
  } catch {
    if (cached.trouble !== 'blocked') cached = { ...cached, trouble: 'blocked' };
  }
  return cached;
};

export const getProgress = (): LearnerProgress => current().progress;

const store = (progress: LearnerProgress): void => {
  try {
    const text = progressText(progress);
    localStorage.setItem(key(), text);
    [cached, cachedText] = [{ progress, trouble: null }, text];
  } catch {
    cached = { progress, trouble: 'blocked' };
  }
  for (const listener of listeners) listener();
};

export const setProgress = (progress: LearnerProgress): void => {
  const { agenda: _, ...own } = progress;
  const { agenda } = getProgress();
  store({ ...own, ...(agenda && { agenda }) });
};

/** To be called when the agenda of an earlier version is stored elsewhere. */
export const forgetEarlierAgenda = (): void => {
  const { agenda, ...own } = getProgress();
  if (agenda) store(own);
};

/** A lesson in which "Do it for me" did a step counts as watched, not as done. */
export const recordLesson = (id: string, isWatched = false): void =>
  setProgress((isWatched ? withWatched : withLesson)(current().progress, id));

/**
 * Records a story or question as watched, unless the stored progress is damaged. Watching happens outside Learn, which
 * must still be able to report the damage.
 */
export const recordWatched = (kind: 'story' | 'question', id: string): void => {
  const { progress, trouble } = current();
  if (trouble !== 'damaged') setProgress(withWatched(progress, itemKeyOf({ kind, id })));
};

/** Stores the score if it is the best one for this drill. */
export const recordScore = (id: string, score: number): void =>
  setProgress(withScore(current().progress, id, score));

const subscribeToProgress = (changed: () => void) => {
  listeners.add(changed);
  addEventListener('storage', changed);
  return () => {
    listeners.delete(changed);
    removeEventListener('storage', changed);
  };
};

export const useProgress = (): ProgressSnapshot => useSyncExternalStore(subscribeToProgress, current);
