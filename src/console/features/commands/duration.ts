/**
 * Parses and formats durations such as `90 s` or `1 h 30 min`. Both directions are exact, unlike the rounded durations
 * for display.
 */
const UNITS: readonly [sign: string, ms: number][] = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
  ['ms', 1],
];
const SIGNS = new Map([...UNITS, ['m', 60_000] as const]);

const PART = /(\d+(?:\.\d+)?)\s*([a-z]+)/gi;

/** Returns milliseconds, or null if the text is not a duration. A number without a unit is not a duration. */
export const parseTypedDuration = (text: string): number | null => {
  const parts = [...text.matchAll(PART)];
  if (parts.length === 0 || text.replaceAll(PART, '').trim() !== '') return null;
  let sum = 0;
  for (const [, amount, sign] of parts) {
    const ms = SIGNS.get(sign.toLowerCase());
    if (ms === undefined) return null;
    sum += Number(amount) * ms;
  }
  return Math.round(sum);
};

export const durationText = (ms: number): string => {
  let rest = ms;
  const parts = UNITS.flatMap(([sign, size]) => {
    const count = Math.floor(rest / size);
    rest -= count * size;
    return count === 0 ? [] : [`${count} ${sign}`];
  });
  return parts.length === 0 ? '0 s' : parts.join(' ');
};
