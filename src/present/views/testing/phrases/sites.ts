import { type Seen, WORKING } from '../seen.ts';
import { type Phrases } from './phrase.ts';

const workIn = (seen: Seen, site: 'A' | 'B'): boolean =>
  seen.hosts().every((host) => host.working === 0 || host.says(`HV-${site}`)) && seen.users('working');

const hasCopy = (seen: Seen, site: 'A' | 'B', state: string): boolean =>
  seen.has(`.map-to-${site === 'A' ? 'first' : 'second'} [data-kind=link][data-state=${state}]`);

export const SITES: Phrases = [
  [/Site A does the work/, (s) => s.count('site', 'fine') === 2 && workIn(s, 'A')],
  [/Site B gets a copy every hour/, (s) => hasCopy(s, 'B', 'fine') && s.says('Every 1 h')],
  [/the line between the sites is cut/, (s) => s.has('[data-part^=siteLink][data-state=failed]')],
  [
    /Site A keeps the witness/,
    (s) => s.count('share', 'fine') === 1 && s.all('[data-kind=side]')[0].textContent.includes('3 of 5'),
  ],
  [/users notice nothing|users work again|users wait up to/, (s) => s.users('working')],
  [/no work is lost|loses no further work/, (s) => s.says('no saved work')],
  [
    /Site A is destroyed|a fire destroys Site A/,
    (s) => s.hostsThatSay('Destroyed').filter((host) => host.says('HV-A')).length === 2,
  ],
  [
    /Site A (?:loses power|goes dark)/,
    (s) =>
      s
        .all('[data-kind=site][data-state=failed]')
        .some(({ textContent }) => textContent.includes('Site A')) && s.count('host', 'failed') === 2,
  ],
  [/the cluster survives/, (s) => s.count('cluster', 'fine') === 1 && s.count('host', 'fine') === 2],
  [
    /Site B has the majority, but users still wait/,
    (s) => s.count('cluster', 'fine') === 1 && s.says('3 votes left') && s.users('waiting'),
  ],
  [
    /its copy in Site B is not yet in use/,
    (s) => s.count('array', 'failed') === 1 && s.says('Interrupted') && s.working === 0,
  ],
  [
    /the copy is from (\S+), so (.*) of work is lost/,
    (s, { words }) => {
      const { from, to } = s.extentOf('[data-span="Work lost"]');
      const isAt = (x: number, mark: string) => Math.abs(x - s.extentOf(`[data-line="${mark}"]`).from) < 0.1;
      return (
        s.says(`Last copy at ${words[0]}`) &&
        s.says(`Work lost: ${words[1]}`) &&
        isAt(from, 'Last copy') &&
        isAt(to, 'Site lost')
      );
    },
  ],
  [
    /the database starts first, and the web server last/,
    (s) => s.machines('SQL Server', WORKING).length === 1 && s.machines('Web server', WORKING).length === 0,
  ],
  [
    /Site A is rebuilt, and gets a full copy from Site B/,
    (s) => s.count('site', 'fine') === 2 && hasCopy(s, 'A', 'moving'),
  ],
  [/the data is in both sites again/, (s) => hasCopy(s, 'A', 'fine') && workIn(s, 'B')],
  [
    /the (?:services|machines) move back as planned/,
    (s) =>
      s.count('host', 'failed') === 0 &&
      s.hosts().some((host) => host.says('HV-A') && host.count('vm', 'moving') > 0),
  ],
];
