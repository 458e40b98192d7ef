import type { Seen } from '../seen.ts';
import type { Phrases } from './phrase.ts';

const hasDead = (seen: Seen, dead: number, of: number): boolean =>
  seen.count('host', 'failed') === dead && seen.count('host') === of;

/** Phrases of the talk, and of the stories that end on its closing board. */
export const BOARD: Phrases = [
  [
    /(?:a server fails on a working day|a fire destroys the site)\. how long/,
    (s) => s.all('.closing-day i').length === 2,
  ],
  [/people work with one server/, (s) => hasDead(s, 0, 1) && s.users('working')],
  [/morning, the server fails|the server is dead\. people wait/, (s) => hasDead(s, 1, 1) && s.working === 0],
  [/on two servers: a cluster/, (s) => hasDead(s, 0, 2) && s.loads.length === 2],
  [/all drives of one server fail/, (s) => s.count('paths') - s.count('paths', 'fine') === 1],
  [/the other server has a copy\. nobody waits/, (s) => s.count('paths', 'fine') === 1 && s.users('working')],
  [/morning, one server fails/, (s) => hasDead(s, 1, 2)],
  [
    /the server is repaired|the other server takes over automatically/,
    (s) => s.waiting === 0 && s.users('working'),
  ],
  [/the other server fails before the repair/, (s) => s.hostsThatSay('No power').length === 2],
  [
    /a fire destroys both servers/,
    (s) => s.count('site', 'failed') === 1 && s.hostsThatSay('Destroyed').length === 2,
  ],
  [
    /we need new hardware, and the backup/,
    (s) => s.says('backups survived') && s.hostsThatSay('Destroyed').length === 2,
  ],
  [
    /ransomware encrypts the orders/,
    (s) => s.machines('Order database', '.map-encrypted').length === 1 && s.count('host', 'fine') === 2,
  ],
  [/must come from the backup|a backup helps/, (s) => s.goes('backup') && s.says('From the backup')],
  [/each server in turn gets its updates/, (s) => s.goes('live')],
  [/a cluster does not help against (?:ransomware|fire)/, (s) => s.users('waiting')],
  [/without a second site, the same fire stops everything/, (s) => s.hostsThatSay('Destroyed').length === 4],
];
