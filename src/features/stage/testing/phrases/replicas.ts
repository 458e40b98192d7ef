import type { Seen } from '../seen.ts';
import type { Phrases } from './phrase.ts';

const hasReplicas = (seen: Seen): boolean =>
  seen.panel('replica').working === 0 &&
  /Replicas(?: in critical state)?: 3/.test(seen.panel('replica').all('.stage-free')[0].textContent);

export const REPLICAS: Phrases = [
  [
    /Site A does the work\. Site B has the replicas/,
    (s) => s.panel('cluster').working === 3 && hasReplicas(s),
  ],
  [/(?:a server crashes\. seven hours later, )?Site A burns down/, (s) => s.count('host', 'failed') === 2],
  [/Site A is lost, but the replicas stay off/, (s) => s.waiting === 3 && hasReplicas(s)],
  [/a person starts the replicas/, (s) => s.panel('replica').count('vm', 'moving') === 3],
  [
    /the last (.*) of work never reached Site B/,
    (s, { words }) => s.says(`Work lost: ${words[0]}`) && s.says('Last copy at 10:05'),
  ],
];
