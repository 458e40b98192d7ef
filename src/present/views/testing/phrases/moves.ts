import { isEmpty, onBothSides, type Phrases } from './phrase.ts';

export const MOVES: Phrases = [
  [/SQL Server has to move off this server/, (s) => s.machines('SQL Server', '.map-on-path').length === 1],
  [
    /the memory of SQL Server is written to the shared disk/,
    (s) =>
      s.goes('quick down') &&
      s.machines('SQL Server', '.map-filled').length === 1 &&
      s.has('.map-disk.map-filled'),
  ],
  [/its memory is on the shared disk/, (s) => s.has('.map-disk[style*="--level: 1"]')],
  [/the disk gets a new owner/, (s) => s.goes('quick handover') && s.count('lun', 'moving') === 1],
  [
    /(\w+) now owns the disk/,
    (s, { words }) => s.hostsThatSay(words[0])[0].machines('SQL Server').length === 1,
  ],
  [/the new server reads the memory back/, (s) => s.goes('quick up')],
  [
    /SQL Server continues where it left off/,
    (s) => s.machines('SQL Server', '.map-good').length === 1 && s.goes('quick done'),
  ],
  [
    /(Exchange) moves, with twice as much memory|we move the (web server)/,
    (s, { words }) => words.some((app) => s.machines(app, '[data-state=moving]').length > 0),
  ],
  [/Exchange was unavailable/, (s) => s.machines('Exchange', '.map-good').length === 1],
  [/two live migrations go to the same server/, (s) => s.goes('live across')],
  [
    /# virtual machines share one disk, or have one each/,
    (s, { n }) =>
      s.panel('left').all('.map-disk').length === 1 && s.panel('right').all('.map-disk').length === n,
  ],
  [
    /on each side, the database disk fails/,
    (s) => onBothSides(s, (side) => side.count('lun', 'failed') === 1),
  ],
  [/a LUN does not need a drive letter/, (s) => s.count('lun') > 0],
  [
    /a live migration copies the memory while users work/,
    (s) => s.goes('live across') && s.has('[data-screen=desktop]'),
  ],
  [/# ping was lost/, (s, { n }) => s.says(`${n} lost`)],
  [/the unsaved order is still there/, (s) => s.has('[data-fate=kept]') && s.says('Not saved')],
  [
    /now its server loses power/,
    (s) => s.count('host', 'failed') === 1 && s.has('[data-screen=connectionLost]'),
  ],
  [
    /SQL Server booted again\. The unsaved order is gone/,
    (s) => s.has('[data-fate=lost]') && s.has('[data-screen=desktop]'),
  ],
  [/power loss: .* and # pings lost/, (s, { n }) => s.says(`${n} lost`)],
];

export const MAINTENANCE: Phrases = [
  [
    /# servers need updates, and everyone is at work/,
    (s, { n }) => s.count('host', 'fine') === n && s.users('working'),
  ],
  [
    /virtual machines leave the first server/,
    (s) => s.hosts()[0].count('vm', 'moving') === 1 && s.goes('quick'),
  ],
  [/the first server is empty|nothing runs on it now/, (s) => isEmpty(s.hosts()[0])],
  [
    /the first server is off/,
    (s) =>
      s.hosts('[data-state=planned]').some((host) => host.says('Shut down')) &&
      s.count('host', 'failed') === 0,
  ],
  [/no user has noticed/, (s) => s.users('working')],
  [/the server boots and rejoins the cluster/, (s) => s.count('host', 'moving') === 1],
  [
    /(?:all )?# servers? (?:is done|have restarted|in \d)/,
    (s, { n }) =>
      s.hosts('.map-good').filter((host) => ['Server restarted', 'Restarted'].some((it) => host.says(it)))
        .length === n,
  ],
  [/# are left/, (s, { n }) => s.hosts('.map-ok').length === n],
  [/no virtual machine restarted/, (s) => s.says('0 VMs that restarted')],
];
