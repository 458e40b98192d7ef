/** Formats a wall-clock time as `2026-03-01 14:05` in the local time zone. The result also sorts as text. */
export const localTime = (iso: string): string =>
  new Date(iso).toLocaleString('sv', { dateStyle: 'short', timeStyle: 'short' });
