/**
 * Returns the `accept` attribute for a file input. It is empty on an iPad or iPhone, which grays out every file whose
 * extension it does not know (kiwix/kiwix-js issue 964). An iPad identifies itself as a Mac, but a Mac has no touch
 * screen.
 */
export const acceptOf = (kinds: string): string =>
  /iPad|iPhone|Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1 ? '' : kinds;
