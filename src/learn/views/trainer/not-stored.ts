/** The message for a drill that is waiting for space in the browser's storage. */
export const DRILL_NOT_STORED =
  'This browser cannot store the drill at the moment, so a reload removes it from Learn.';

/** How often a view checks whether the drill has been stored. */
export const POLL_MS = 3_000;
