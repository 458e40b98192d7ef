const BEFORE_UNIT = String.raw`(?<=\d) (?=(?:ms|s|min|h|d|days?|[kKMGT]B|[MG]bit|[MG]Hz|km)\b|%)`;
const INSIDE_DURATION = String.raw`(?<=\d\s(?:min|h|d|days?)) (?=\d+\s(?:s|min|h)\b)`;
const SPACES = new RegExp(`${BEFORE_UNIT}|${INSIDE_DURATION}`, 'g');

/**
 * Keeps a number on one line with its unit, and the parts of a duration with each other. It is applied where a text is
 * drawn, because the API, files and the command line print the same texts with ordinary spaces.
 */
export const wholeFigures = (text: string): string => text.replaceAll(SPACES, '\u00a0');
