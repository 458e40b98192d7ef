/** The items and wires of a wiring diagram, as plain data. */

/** `word` is the label that explains `tone`. */
export type WiredItem = {
  id: string;
  name: string;
  tone: 'plain' | 'chosen' | 'busy' | 'warning' | 'error';
  word?: string;
};

/**
 * A wire from an index in one column to an index in the next, or in the same column if `turnsBack`. `shift` separates
 * parallel wires.
 */
export type Wire = {
  from: number;
  to: number;
  look: 'idle' | 'used' | 'lost' | 'stub';
  shift?: number;
  turnsBack?: true;
};

const RANKS: Record<WiredItem['tone'], number> = { error: 0, warning: 1, busy: 2, chosen: 3, plain: 3 };

export const brokenFirst = <T extends WiredItem>(things: readonly T[]): T[] =>
  things.toSorted((a, b) => RANKS[a.tone] - RANKS[b.tone]);
