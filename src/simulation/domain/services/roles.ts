/**
 * Derives the services of a datacenter that defines none from the applications of its machines. Users and shares are
 * our own model of a company with 200 employees and a web shop. Exchange tries to reach a lost global catalog again
 * every 5 min.
 */
import type { AppKey, GuestKey } from '../machines/guests.ts';
import type { CurveKey } from '../load/curves.ts';
import type { ServerRole } from '../records/hardware.ts';
import { HOUR, MINUTE } from '../units.ts';
import type { MemberId, ServiceDependency, Service } from './service.ts';
import { DEFAULT_SERVICE } from './settings.ts';
import type { SimSpan } from './intervals.ts';

/** `roles`: set for a domain controller or DNS server that the hosts use. */
export type MemberCandidate = {
  id: MemberId;
  life: SimSpan;
  app: AppKey;
  guest?: GuestKey;
  curve?: CurveKey | undefined;
  roles?: readonly ServerRole[] | undefined;
  /** For a guest cluster: its nodes, whose services it takes over when it is created. */
  replaces?: readonly MemberId[];
};

const need = (service: string, holdsMs = 0, recoversMs = 0): ServiceDependency => ({
  service,
  holdsMs,
  recoversMs,
});

/** Open sessions last as long as their Kerberos tickets, and cached names as long as their records, by default. */
export const LOGONS = need('Directory', 10 * HOUR);
const NAMES = need('DNS', 20 * MINUTE);
/** A connection pool keeps returning its last error for a minute (Microsoft KB 913176). */
const ORDERS = need('Order database', 0, MINUTE);
const CATALOG = need('Shop database', 0, MINUTE);

const SHOP = { users: 90, curve: 'shop', workLostPercent: 0 } as const;

// prettier-ignore
const SERVICES = {
  'Mail': { users: 180, client: 'outlook', split: true, needs: [need('Directory', 0, 5 * MINUTE)] },
  'Files': { users: 120, workLostPercent: 25, client: 'documents', split: true, needs: [LOGONS] },
  'Intranet': { users: 40, needs: [ORDERS, LOGONS] },
  'Order processing': { users: 60, workLostPercent: 60, client: 'sql', needs: [ORDERS] },
  'Web shop': { ...SHOP, salesLostPercent: 100, needs: [CATALOG], uses: ['Shop pictures'] },
  'Shop pictures': { ...SHOP, salesLostPercent: 40 },
  'Till import': { users: 5, workLostPercent: 50, client: 'none', needs: [need('Files')] },
  'Web proxy': { users: 150, workLostPercent: 5, needs: [NAMES] },
  'Printing': { users: 120, workLostPercent: 2, client: 'none', split: true, needs: [LOGONS] },
  'Terminal Services': { users: 30, workLostPercent: 80, client: 'remote-desktop', split: true, needs: [LOGONS] },
  'Desktop': { users: 1, workLostPercent: 100, client: 'remote-desktop', split: true, needs: [LOGONS] },
  'Management': { users: 2, workLostPercent: 25, client: 'none' },
  'Order database': { users: 100, workLostPercent: 0, client: 'sql', split: true, needs: [LOGONS] },
  'Shop database': { ...SHOP, client: 'sql', split: true },
  'Directory': { users: 200, workLostPercent: 5, client: 'none', role: 'directory' },
  'DNS': { users: 200, workLostPercent: 0, client: 'none', role: 'dns' },
} satisfies Record<string, Partial<Service>>;

/** A database that no other service needs is used directly, so its users lose this share of their work without it. */
const LOST_WITHOUT_OWN_DATABASE = 40;

type Name = keyof typeof SERVICES;

export const ROLE_SERVICES = Object.keys(SERVICES);

const BY_APP: Record<AppKey, Name[]> = {
  none: [],
  dns: ['DNS'],
  'domain-controller': ['Directory', 'DNS'],
  'file-server': ['Files'],
  print: ['Printing'],
  'web-static': ['Shop pictures'],
  'web-aspnet': ['Web shop'],
  sharepoint: ['Intranet'],
  'line-of-business': ['Order processing'],
  'sql-server': ['Order database'],
  exchange: ['Mail'],
  scvmm: ['Management'],
  'terminal-server': ['Terminal Services'],
  proxy: ['Web proxy'],
  desktop: ['Desktop'],
};

const BY_ROLE: Record<ServerRole, Name> = { directory: 'Directory', dns: 'DNS' };

const replacedBy = (
  { replaces }: MemberCandidate,
  candidates: readonly MemberCandidate[],
): MemberCandidate[] => (replaces ? candidates.filter(({ id }) => replaces.includes(id)) : []);

/**
 * Picks the shop's databases from the database servers that existed at the start: those with the load of a shop, or
 * else every second one.
 */
const shopDatabases = (candidates: readonly MemberCandidate[]): Set<MemberCandidate> => {
  if (!candidates.some(({ app }) => app === 'web-aspnet')) return new Set();
  const databases = candidates.filter(
    (it) => it.app === 'sql-server' && it.life.from === 0 && replacedBy(it, candidates).length === 0,
  );
  const marked = databases.filter(({ curve }) => curve === 'shop');
  return new Set(marked.length > 0 ? marked : databases.filter((_, i) => i % 2 === 1));
};

const membersByService = (candidates: readonly MemberCandidate[]): Map<string, MemberCandidate[]> => {
  const ofShop = shopDatabases(candidates);
  const members = new Map<string, MemberCandidate[]>(ROLE_SERVICES.map((name) => [name, []]));
  const namesOf = (candidate: MemberCandidate): Name[] => {
    const { app, guest } = candidate;
    const inherited = replacedBy(candidate, candidates).flatMap(namesOf);
    if (inherited.length > 0) return inherited;
    if (ofShop.has(candidate)) return ['Shop database'];
    return app === 'line-of-business' && guest === 'windows-2000' ? ['Till import'] : BY_APP[app];
  };
  for (const candidate of candidates) {
    const { roles = [] } = candidate;
    for (const name of new Set([...namesOf(candidate), ...roles.map((role) => BY_ROLE[role])]))
      members.get(name)!.push(candidate);
  }
  return new Map([...members].filter(([, own]) => own.length > 0));
};

/** Gives the database its own loss of work if none of these services needs it. */
export const withDirectDatabaseUse = (services: readonly Service[]): Service[] => {
  const isNeeded = services.some(({ needs }) => needs.some((it) => it.service === ORDERS.service));
  return services.map((it) =>
    it.name === ORDERS.service && !isNeeded ? { ...it, workLostPercent: LOST_WITHOUT_OWN_DATABASE } : it,
  );
};

/** A service begins with its first machine. It ends with its last one, unless another service still needs it. */
export const servicesByRole = (candidates: readonly MemberCandidate[]): Service[] => {
  const members = membersByService(candidates);
  const services = Array.from(members, ([name, own]): Service => {
    const defaults: Service = { ...DEFAULT_SERVICE, name, machines: [], ...SERVICES[name as Name] };
    const needs = defaults.needs.map((it) => (it === CATALOG && !members.has(it.service) ? ORDERS : it));
    const from = own.reduce((first, { life }) => Math.min(first, life.from), Infinity);
    return {
      ...defaults,
      machines: own.map(({ id }) => id),
      users: name === 'Desktop' ? own.length : defaults.users,
      needs: needs.filter(({ service }) => members.has(service)),
      uses: defaults.uses.filter((used) => members.has(used)),
      ...(from > 0 && { from }),
    };
  });
  const endOf = ({ name }: Service): number =>
    services
      .filter(({ needs }) => needs.some(({ service }) => service === name))
      .reduce(
        (last, dependent) => Math.max(last, endOf(dependent)),
        members.get(name)!.reduce((last, { life }) => Math.max(last, life.to), 0),
      );
  return withDirectDatabaseUse(services).map((service) => ({
    ...service,
    ...(endOf(service) < Infinity && { until: endOf(service) }),
  }));
};
