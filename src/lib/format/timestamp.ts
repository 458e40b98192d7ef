/** Formats milliseconds since 1970 as "2025-03-04 08:00:00", without regard to the computer's time zone. */
export const formatTimestamp = (ms: number): string =>
  new Date(ms).toISOString().slice(0, 19).replace('T', ' ');
