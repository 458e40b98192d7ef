import type { Phrases } from './phrase.ts';

/** Phrases of the stories on Windows Server 2025. */
export const TODAY: Phrases = [
  [/the first server is drained/, (s) => s.goes('live')],
  [/what you call vMotion is a live migration/, (s) => s.goes('live')],
  [/no machine is left running/, (s) => s.working === 0 && s.waiting > 0],
  [/one of the two networks is down/, (s) => s.count('switch', 'failed') === 1],
  [/the array fails/, (s) => s.count('array', 'failed') === 1],
];
