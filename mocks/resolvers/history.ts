/** Resolves the queries about what has happened: events, outages and their causes, and load over time. */
import { OUTAGE_FIELDS } from '../../src/api/contract/answers.ts';
import type { LoadSubject } from '../../src/simulation/domain/load/history.ts';
import { HOUR } from '../../src/simulation/domain/units.ts';
import { pageOf } from '../http/collection.ts';
import { checkPeriod, problem } from '../http/problem.ts';
import type { Call, Resolvers } from '../http/resolver.ts';
import { orUnknown, unknownObject, wholeList } from './answers.ts';
import { withProvenCauses } from './causes.ts';

const loadOf = async (
  { ask, query: { period, points, diskTime } }: Pick<Call<'vmLoad'>, 'ask' | 'query'>,
  kind: 'vm' | 'host' | 'lun',
  id: LoadSubject,
) => {
  const args = { of: id, period, atChanges: points === 'changes', withDiskTime: diskTime === 'true' };
  return orUnknown(await ask('loadHistory', args), kind, id);
};

export const history = {
  events: async ({ ask, query }) => {
    const { sort, q: text, ...filter } = query;
    const found = await ask('events', { ...filter, text, oldestFirst: sort === 'at' });
    return { items: found.events, total: null, next: found.next };
  },
  outages: async ({ ask, query: { vm, since, ...query } }) => {
    const found = await ask('outages', { vm, since });
    const { outages, downtime } = found;
    const page = pageOf(outages, { ...query, sort: query.sort ?? '-from' }, OUTAGE_FIELDS);
    return { ...page, downtime };
  },
  incidents: async ({ ask }) => ({ items: await ask('incidents', {}) }),
  currentIncident: async ({ ask }) => ({ incident: await ask('currentIncident', {}) }),
  why: async (call) => {
    const {
      ask,
      params: { vm },
      query: { from, causes },
    } = call;
    const found = await ask('why', { vm, from });
    if (found !== null) return causes === 'root' ? found : await withProvenCauses(call, found);
    if (from === undefined) throw unknownObject('vm', vm);
    throw problem('not-found', {
      detail: `The list has no outage of ${vm} that began at ${from} ms.`,
      field: 'from',
      next: 'See /outages for the outages in the list.',
    });
  },
  performance: async ({ ask, query }) => {
    const toMs = query.to ?? Number.MAX_SAFE_INTEGER;
    const fromMs = query.from ?? Math.max(0, (query.to ?? (await ask('summary', {})).at) - HOUR);
    checkPeriod(fromMs, toMs);
    return wholeList(await ask('series', { keys: query.key, fromMs, toMs }));
  },
  chronicle: ({ ask }) => ask('chronicle', {}),
  recentDowntime: async ({ ask, query: { of, least = 1, period } }) => ({
    items: await ask('recentDowntime', { of, least, period }),
  }),
  recentFailures: async ({ ask, query: { of } }) => {
    const found = await ask('recentFailures', { of });
    if (found) return found;
    const kind = of!.split(':')[0] as 'host' | 'vm' | 'lun';
    throw unknownObject(kind, of!, 'of');
  },
  vmLoad: (call) => loadOf(call, 'vm', call.params.vm),
  hostLoad: (call) => loadOf(call, 'host', call.params.host),
  lunLoad: (call) => loadOf(call, 'lun', call.params.lun),
} satisfies Partial<Resolvers>;
