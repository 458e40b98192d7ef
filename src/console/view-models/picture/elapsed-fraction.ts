/** Returns the fraction of a span of simulated time that has elapsed at `now`; 0 if no end is known. */
export const elapsedFraction = (since: number, until: number | null, now: number): number => {
  if (until === null) return 0;
  return until <= since ? 1 : Math.min(1, Math.max(0, (now - since) / (until - since)));
};
