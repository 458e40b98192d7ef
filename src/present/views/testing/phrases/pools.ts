import type { Phrases } from './phrase.ts';

export const POOLS: Phrases = [
  [
    /# servers each keep a copy of all data/,
    (s, { n }) => s.count('paths', 'fine') === n && s.all('.map-copy.map-ok').length === n,
  ],
  [/one server restarts, and its drives miss all writes/, (s) => s.says('Drives away')],
  [/its drives are still catching up/, (s) => s.says('Catching up') && s.count('paths', 'fine') === 1],
  [/one server restarts\. this time we wait/, (s) => s.count('host', 'fine') === 1],
  [/both copies are current/, (s) => s.count('paths', 'fine') === 2],
  [/wait for the drives, and users keep working/, (s) => s.says('Without waiting') && s.says('With waiting')],
  [/the other server restarts/, (s) => s.count('host', 'fine') === 1],
  [/all # machines kept running/, (s, { n }) => s.working === n],
  [
    /the second server restarts too early. all machines stop/,
    (s) => s.count('paths', 'fine') === 0 && s.working === 0,
  ],
  [/users wait for the server with the current copy/, (s) => s.waiting > 0 && s.says('Drives away')],
];
