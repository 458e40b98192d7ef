/** The state of the line being typed, with its position in the history and among the Tab completions. */
import { createStore } from 'zustand';
import type { Completion } from '../help/completion-result.ts';
import { readHistory } from '../../console/ui/input/input-history.ts';

/** `typed` is the text before the first Tab. */
type Cycle = Completion & { typed: string; at: number };

export type EditedLine = {
  text: string;
  /** Where to put the caret after the text was replaced; null after typing, when the browser places it. */
  caret: number | null;
  cycle: Cycle | null;
  /** Set while browsing the history: how many inputs back the text is, and what was typed before. */
  recalled: { back: number; typed: string } | null;
};

export const typedLine = (text: string): EditedLine => ({ text, caret: null, cycle: null, recalled: null });

/** A module-level store, so that the line survives while the drawer is closed. */
export const line = createStore<EditedLine>(() => typedLine(''));

/** Steps back (1) or forward (-1) through the history. */
export const recall = (now: EditedLine, step: 1 | -1): EditedLine => {
  const history = readHistory();
  const { back: from, typed } = now.recalled ?? { back: 0, typed: now.text };
  const back = from + step;
  if (back < 0 || back > history.length) return now;
  const text = back === 0 ? typed : history.at(-back)!;
  return { text, caret: text.length, cycle: null, recalled: back === 0 ? null : { back, typed } };
};

/**
 * Inserts the completion at index `number`, wrapping around. A single completion is final, so the next Tab starts
 * again.
 */
export const choose = (cycle: Omit<Cycle, 'at'>, number: number): EditedLine => {
  const { typed, start, end, choices } = cycle;
  const at = (number + choices.length) % choices.length;
  return {
    text: typed.slice(0, start) + choices[at] + typed.slice(end),
    caret: start + choices[at].length,
    cycle: choices.length > 1 ? { ...cycle, at } : null,
    recalled: null,
  };
};
