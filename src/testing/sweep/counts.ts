/** Counts what the checks have judged and skipped, since a check that reports nothing may have examined nothing. */
import { count, type Tally } from '../../simulation/engine/testing/tally.ts';

export type Counts = Pick<Tally, 'judged' | 'skipped'>;

/** Checks are synchronous, so at most one is running. */
let running: { name: string; counts: Counts; hasCounted: boolean } | null = null;

const note = (column: keyof Counts, what: string): void => {
  if (running === null) return;
  running.hasCounted = true;
  count(running.counts[column], `${running.name}: ${what}`);
};

/** Counts a statement of this kind, and passes its violations through. */
export const judged = (kind: string, untrue: string[]): string[] => {
  note('judged', kind);
  return untrue;
};

/** Counts an exemption under its reason, and returns no violations. */
export const skipped = (reason: string): string[] => {
  note('skipped', reason);
  return [];
};

/** Counts a kind of statement that a check has encountered, in addition to the instant that it judges. */
export const met = (kind: string): void => {
  if (running !== null) count(running.counts.judged, `${running.name}: ${kind}`);
};

/** Runs a check. If it counts nothing itself, it counts as having judged one instant. */
export const counting = (name: string, counts: Counts, check: () => string[]): string[] => {
  running = { name, counts, hasCounted: false };
  try {
    const untrue = check();
    if (!running.hasCounted) count(counts.judged, name);
    return untrue;
  } finally {
    running = null;
  }
};

/** Returns the checks and listed kinds of statement that were never judged. */
export const neverJudged = (
  checks: Record<string, { kinds?: readonly string[] }>,
  counts: Counts,
): string[] => {
  const seen = new Set([...counts.judged.keys()].flatMap((key) => [key, key.split(':')[0]]));
  return Object.entries(checks)
    .flatMap(([name, { kinds }]) => kinds?.map((kind) => `${name}: ${kind}`) ?? name)
    .filter((key) => !seen.has(key));
};
