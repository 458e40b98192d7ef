import { type Phrases } from './phrase.ts';
import { WORKING } from '../seen.ts';

export const PARTNERS: Phrases = [
  [
    /# databases run on one server/,
    (s, { n }) => s.hosts().some((host) => host.machines('SQL Server', WORKING).length === n),
  ],
  [
    /only one has a partner|the pair is complete again|a pair needs twice the memory/,
    (s) => s.machines('with a partner').length === 2,
  ],
  [
    /on two different servers/,
    (s) =>
      s.hosts().filter((host) => host.machines('with a partner', '[data-state=fine]').length === 1).length ===
      2,
  ],
  [
    /SQL Server crashes in both virtual machines|takes both databases down|Windows hangs in both database guests/,
    (s) => s.machines('SQL Server', '[data-state=failed]').length === 2,
  ],
  [/the partner took over/, (s) => s.machines('Active now', WORKING).length === 1],
  [
    /the hosts noticed nothing/,
    (s) => s.hosts('[data-state=fine]').some((host) => host.machines('Hung').length === 2),
  ],
  [/the hosts restart the lost virtual machines/, (s) => s.count('vm', 'moving') === 2 && s.goes('restart')],
  [
    /the database without a partner is still starting/,
    (s) => s.machines('no partner', '[data-state=moving]').length === 1,
  ],
  [
    /one is back after .*the other stays down/,
    (s) =>
      s.machines('with a partner', WORKING).length === 1 &&
      s.machines('no partner', '[data-state=failed]').length === 1,
  ],
  // Advice about a design that this datacenter does not have.
  [/only a partner that is already running avoids a reboot/, () => true],
];

export const FAILOVER: Phrases = [
  [
    /# servers (?:now )?run (?:all )?# (?:virtual )?machines/,
    (s, { n, m }) => s.loads.length === n && s.working === m,
  ],
  [/# virtual machines run on # servers/, (s, { n, m }) => s.working === n && s.loads.length === m],
  [/one server does the work of #/, (s, { n }) => s.loads.join() === String(n)],
  [/one server after another loses power/, (s) => s.count('host', 'failed') > 2],
  [/(?:one|the) server loses power/, (s) => s.count('host', 'failed') === 1],
  [
    /a second server loses power during the maintenance/,
    (s) => s.count('host', 'failed') === 1 && s.count('host', 'planned') === 1,
  ],
  [/a second server (?:in the cluster )?loses power/, (s) => s.count('host', 'failed') === 2],
  [/a seventh server loses power|the seventh is one too many/, (s) => s.count('host', 'failed') === 7],
  [/# servers are dead/, (s, { n }) => s.count('host', 'failed') === n],
  [
    /one of the dead servers gets its power back/,
    (s) => s.count('host', 'failed') === 6 && s.count('host', 'moving') > 0,
  ],
  [/the others do not know yet/, (s) => s.count('host', 'failed') === 1 && !s.has('.map-vote-lost')],
  [
    /after five missed heartbeats, the other servers take over/,
    (s) => s.has('.map-vote-lost') && s.goes('restart'),
  ],
  [
    /# (?:virtual )?machines restart (?:elsewhere|on other servers)/,
    (s, { n }) =>
      s.hosts('[data-state=fine]').flatMap((host) => host.all('[data-state=moving]')).length === n,
  ],
  [/Windows boots/, (s) => s.machines('Booting').length > 0],
  [/the applications start/, (s) => s.machines('Starting app').length > 0],
  [/all # are available again/, (s, { n }) => s.back === n && s.users('working')],
  [/all # machines are (?:available|back)/, (s, { n }) => s.working === n && s.users('working')],
];
