/** The ranking by which the report, the Overview and the stage all choose their headline. */

const IMPORTANCE = ['stillDown', 'workLost', 'outage', 'lostProtection'] as const;

/**
 * `size` ranks items of one kind: machines that are down, time of lost work (Infinity for a disk), machine-minutes,
 * severity.
 */
export type Ranked = { importance: (typeof IMPORTANCE)[number]; size: number };

export const worstFirst = <T extends Ranked>(items: readonly T[]): T[] =>
  items.toSorted(
    (a, b) =>
      IMPORTANCE.indexOf(a.importance) - IMPORTANCE.indexOf(b.importance) ||
      Number(b.size > a.size) - Number(a.size > b.size),
  );
