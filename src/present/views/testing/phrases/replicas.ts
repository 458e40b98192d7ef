import type { Seen } from '../seen.ts';
import type { Phrases } from './phrase.ts';

const hasReplicas = (seen: Seen, time = '10:05'): boolean =>
  seen.panel('replica').working === 0 &&
  seen
    .panel('replica')
    .all('.map-replica')
    .filter(({ textContent }) => textContent.includes(`Replica from ${time}, off`)).length === 3;

export const REPLICAS: Phrases = [
  [
    /a replica is a spare copy, updated every five minutes/,
    (s) => s.panel('cluster').working === 3 && hasReplicas(s, '10:00') && s.says('Every 5 min'),
  ],
  [
    /a year, or risk (.*) of downtime/,
    (s, { words }) => s.says('Backup alone') && s.says(`Downtime ${words[0]}`),
  ],
  [
    /(?:a server crashes\. seven hours later, )?Site A burns down/,
    (s) => s.hostsThatSay('Destroyed').length === 2,
  ],
  [/Site A is destroyed\. The replicas are intact, but stay off/, (s) => s.waiting === 3 && hasReplicas(s)],
  [/the machines run again/, (s) => s.panel('replica').working === 3],
  [/a person starts the replicas/, (s) => s.panel('replica').count('vm', 'moving') === 3],
  [
    /the last (.*) of work never reached Site B/,
    (s, { words }) => s.says(`Work lost: ${words[0]}`) && s.says('Last copy at 10:05'),
  ],
];
