/** Finds what a story's sentence claims about the picture, and which things it names that no claim covers. */
import { APP_LABELS } from '../../../console/view-models/picture/tile-appearance.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { BACKUPS } from './phrases/backups.ts';
import { BOARD } from './phrases/board.ts';
import { MONEY_AND_TIME, SIDES } from './phrases/comparisons.ts';
import { EVENTS } from './phrases/events.ts';
import { FAILOVER, PARTNERS } from './phrases/failover.ts';
import { MAINTENANCE, MOVES } from './phrases/moves.ts';

import { POOLS } from './phrases/pools.ts';
import { QUORUM } from './phrases/quorum.ts';
import { REPLICAS } from './phrases/replicas.ts';
import { SITES } from './phrases/sites.ts';
import { TODAY } from './phrases/today.ts';
import { VMWARE } from './phrases/vmware.ts';
import type { Seen } from './seen.ts';

type Claim = { phrase: string; holds: (seen: Seen) => boolean };

/** Phrases are tried in this order, and each match is removed from the sentence. */
const PHRASES = [
  BACKUPS,
  BOARD,
  TODAY,
  REPLICAS,
  EVENTS,
  POOLS,
  SITES,
  VMWARE,
  MONEY_AND_TIME,
  SIDES,
  QUORUM,
  MOVES,
  MAINTENANCE,
  PARTNERS,
  FAILOVER,
].flat();

const NUMBERS = 'one two three four five six seven eight nine ten eleven twelve'.split(' ');

const NOUNS =
  `server host node machine guest service database app application partner pair user cluster disk LUN array
  storage datastore backup copy data memory power cable line link switch network heartbeat vote witness room site side left right
  installation Windows ESX VMware Hyper-V VMotion`.split(/\s+/);

const namesIn = ({ hosts, vms, clusters, arrays, sites = [] }: Scenario): string[] =>
  [...hosts, ...vms, ...clusters, ...arrays, ...sites].map(({ name }) => name);

const numberOf = (word: string): number => {
  const index = NUMBERS.indexOf(word.toLowerCase());
  return index < 0 ? Number(word) : index + 1;
};

export const claimsOf = (sentence: string, scenario: Scenario): { claims: Claim[]; forgotten: string[] } => {
  const claims: Claim[] = [];
  let rest = sentence;
  for (const [pattern, check] of PHRASES) {
    const source = pattern.source.replaceAll('#', `\\b(\\d+|${NUMBERS.join('|')})\\b`);
    rest = rest.replaceAll(new RegExp(source, 'gi'), (phrase, first: unknown, second: unknown) => {
      const words = [String(first), String(second)];
      claims.push({
        phrase,
        holds: (seen) => check(seen, { words, n: numberOf(words[0]), m: numberOf(words[1]) }),
      });
      return '…';
    });
  }
  const things = [...NOUNS, ...Object.values(APP_LABELS).slice(1), ...namesIn(scenario)];
  return { claims, forgotten: things.filter((thing) => new RegExp(`\\b${thing}s?\\b`, 'i').test(rest)) };
};
