/**
 * Returns the `accept` of a file input. An iPad or iPhone gets none, because it grays out every file whose extension it
 * does not know (kiwix/kiwix-js issue 964). An iPad calls itself a Mac, but a Mac has no touch screen.
 */
export const acceptOf = (kinds: string): string =>
  /iPad|iPhone|Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1 ? '' : kinds;
