/** What the console and the API say in place of something that an unfinished drill hides. */
export const HIDDEN = {
  short: 'Hidden until the drill is finished',
  anything: 'This is hidden until the drill is finished.',
  cause: 'The cause is hidden until the drill is finished.',
  guest: 'Guests are hidden during a drill, so Connect is unavailable.',
  forecast: 'Forecasts are hidden until the drill is finished.',
  history: 'The history contains the faults of the drill, so it is hidden until the drill is finished.',
};

/**
 * Returns these menu entries, which inject or heal faults, unless a drill is running (`isRedacted`). A drill never allows
 * those actions.
 */
export const outsideDrills = <T>({ isRedacted }: { isRedacted: boolean }, ...entries: T[]): T[] =>
  isRedacted ? [] : entries;
