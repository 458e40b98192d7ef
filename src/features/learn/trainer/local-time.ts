/** Returns a real time as `2026-03-01 14:05` in the zone of this computer, which also sorts as text. */
export const localTime = (iso: string): string =>
  new Date(iso).toLocaleString('sv', { dateStyle: 'short', timeStyle: 'short' });
