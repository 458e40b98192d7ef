import { type Seen, WORKING } from '../seen.ts';
import { type Phrases } from './phrase.ts';

const hasStore = (seen: Seen, label: string): boolean =>
  seen.all('[data-kind=store]').some((it) => it.getAttribute('title')!.includes(label));

const isEncrypted = (seen: Seen): boolean => seen.hosts('.map-follows').length === 4 && seen.working === 0;

const isRestoring = (seen: Seen): boolean =>
  hasStore(seen, 'Immutable cloud, Restoring') && seen.count('vm', 'moving') > 0;

export const BACKUPS: Phrases = [
  [
    /has a cluster, replicas and a backup/,
    (s) => s.count('host', 'fine') === 4 && s.says('Replica') && hasStore(s, 'NAS, 14 backups'),
  ],
  [
    /a fire destroys the server room, with the backup/,
    (s) => s.hostsThatSay('Destroyed').length === 3 && s.has('[data-kind=store].map-ruin'),
  ],
  [
    /the replicas save the picking\. the files are gone/,
    (s) => s.hosts().at(-1)!.working === 4 && s.users('waiting'),
  ],
  [/ransomware strikes/, isEncrypted],
  [
    /it takes the servers, the replicas and the backup/,
    (s) => isEncrypted(s) && hasStore(s, 'NAS, Backups deleted') && !s.has('.map-replica'),
  ],
  [
    /the servers run again, but there is nothing to restore/,
    (s) => s.count('host', 'failed') === 0 && s.working === 0 && s.machines('No copy').length === 11,
  ],
  [/a second backup that is immutable/, (s) => hasStore(s, 'Immutable cloud, 30 backups, immutable')],
  [/the same attack, with seven disks/, (s) => isEncrypted(s) && hasStore(s, 'Disks in a safe')],
  [/six backups survive/, (s) => hasStore(s, '6 backups survived')],
  [
    /everything stops again, but the immutable backup survives/,
    (s) => isEncrypted(s) && hasStore(s, 'Immutable cloud, 30 backups survived'),
  ],
  [/the machines come back from the backup, one at a time|orders and files follow/, isRestoring],
  [
    /picking works again/,
    (s) =>
      s.says('Available') &&
      s.machines('ERP', WORKING).length === 1 &&
      s.machines('FILE', WORKING).length === 0,
  ],
  [/every service is back/, (s) => s.waiting === 0 && s.users('working')],
];
