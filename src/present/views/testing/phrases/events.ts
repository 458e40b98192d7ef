import type { Phrases } from './phrase.ts';

export const EVENTS: Phrases = [
  [/one server is cut off from the others/, (s) => s.count('side') === 2 && !s.says('No power')],
  [/the others have removed the server/, (s) => s.has('.map-vote-lost')],
  [
    /the cluster waits for the isolated server/,
    (s) => s.count('host', 'failed') === 1 && s.says('Unmonitored'),
  ],
  [
    /the dead server gets its power back/,
    (s) => s.count('host', 'failed') === 0 && s.count('host', 'moving') > 0,
  ],
];
