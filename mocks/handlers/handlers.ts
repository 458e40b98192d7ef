/** Handles each operation of the contract: sends a query or an action to the simulation, and converts the reply. */
import { offerIn, shownVerdict } from '../../src/api/contract/verdicts.ts';
import { plannedAction } from '../../src/api/contract/action-forecast.ts';
import { OUTAGE_FIELDS } from '../../src/api/contract/answers.ts';
import type { CollectionKind } from '../../src/api/contract/collections.ts';
import { COLLECTIONS } from '../../src/api/contract/collections.ts';
import { moveOf } from '../../src/domain/forecasts/forecast.ts';
import { HOUR } from '../../src/domain/units.ts';
import { clusterMembers } from './cluster-members.ts';
import { pageOf } from '../http/collection.ts';
import { commands } from './commands.ts';
import { entitiesOf, publicFieldsOf } from './entities.ts';
import { etagOf, matches } from '../http/etag.ts';
import { exercise } from './exercise.ts';
import type { Call, Handlers } from '../http/handling.ts';
import { moves } from './moves.ts';
import { packedList } from './packed-list.ts';
import { changed, problem, refused, reversedPeriod, type Problem } from '../http/problem.ts';
import { lifecycle } from './lifecycle.ts';
import { load } from './load.ts';
import { recent } from './recent.ts';
import { services } from './services.ts';
import { customers } from './customers.ts';
import { money } from './money.ts';
import { placement } from './placement.ts';
import { provisioning } from './provisioning.ts';
import { recovery } from './recovery.ts';
import { settings } from './settings.ts';
import { timeline } from './timeline.ts';
import { dataProtection } from './data-protection.ts';
import { withProvenCauses } from './causes.ts';
import { updates } from './updates.ts';
import { proTips } from './pro.ts';
import { orUnknown, unknownObject, wholeList } from './answers.ts';

const unknownOne = (what: string, field: string, id: string, path: string): Problem =>
  problem('not-found', {
    detail: `There is no ${what} ${id}.`,
    field,
    next: `Check ${path} for existing ones.`,
  });

// ------------------------------------------------------------------------------------------------ collections

const lister = (kind: CollectionKind) => async (call: Call<'list:vms'>) => {
  const page = pageOf(await entitiesOf(call, kind), call.query, COLLECTIONS[kind].fields);
  if ('problem' in page) return page;
  return { body: { ...page, items: page.items.map((item) => publicFieldsOf(kind, item)) } };
};

const getter = (kind: CollectionKind) => async (call: Call<'get:vms'>) => {
  const { one, what, path } = COLLECTIONS[kind];
  const id = (call.params as Record<string, string>)[one] ?? '';
  const found = (await entitiesOf(call, kind)).find((entity) => entity.id === id);
  return found ? { body: publicFieldsOf(kind, found) } : unknownOne(what, one, id, path);
};

// ---------------------------------------------------------------------------------------- datacenter and clock

/** The ETag of the clock. The measured speed is left out, because it changes all the time. */
export const playbackTag = (playback: { mode: string; speed: string | number }): string =>
  etagOf({ mode: playback.mode, speed: playback.speed });

/** Compares `If-Match` with the open datacenter or the clock. */
const checkIfMatch = async (
  { ask, ifMatch }: Pick<Call<'startAgain'>, 'ask' | 'ifMatch'>,
  what: 'datacenter' | 'transport',
): Promise<Problem | null> => {
  if (ifMatch === null) return null;
  const state = await ask('summary', {});
  const tag = what === 'transport' ? playbackTag(state.transport) : etagOf(state.datacenter);
  return matches(ifMatch, tag) ? null : changed(what === 'transport' ? 'The clock' : 'The datacenter');
};

const lab = {
  datacenter: async ({ ask }) => ({ body: (await ask('summary', {})).datacenter }),
  reproduction: async ({ ask }) => ({ body: await ask('state', {}) }),
  savedDatacenter: async ({ ask, query, savedFile }) => {
    const saved = await ask('saved', { withState: query.state === 'with' });
    return { body: await savedFile(saved.scenario, saved.past) };
  },
  transport: async ({ ask }) => ({ body: (await ask('summary', {})).transport }),
  orderTransport: async (call) => {
    const other = await checkIfMatch(call, 'transport');
    if (other) return other;
    return { body: await call.resultOf(call.link.transport(call.body)) };
  },
  startAgain: async (call) => {
    const other = await checkIfMatch(call, 'datacenter');
    if (other) return other;
    return { body: await call.resultOf(call.link.startAgain()) };
  },
  openDatacenter: async (call) => {
    const other = await checkIfMatch(call, 'datacenter');
    if (other) return other;
    const read = await call.readScenario(call.body.scenario);
    if (!read.ok) {
      const errors = read.problems.map(({ field, reason }) => ({
        field: field === '' ? 'scenario' : `scenario.${field}`,
        reason,
      }));
      const [first] = errors;
      return problem('invalid-body', {
        detail: `${first.field}: ${first.reason}`,
        field: first.field,
        next: read.problems[0].next,
        errors,
      });
    }
    return { body: await call.resultOf(call.openOther(read.scenario, call.body.seed, read.past)) };
  },
  openapi: async ({ openApi }) => ({ body: await openApi() }),
} satisfies Partial<Handlers>;

// ------------------------------------------------------------------------------------------------------ reads

const reads = {
  events: async ({ ask, query }) => {
    const { sort, q: text, ...filter } = query;
    const found = await ask('events', { ...filter, text, oldestFirst: sort === 'at' });
    return { body: { items: found.events, total: null, next: found.next } };
  },
  outages: async ({ ask, query: { vm, since, ...query } }) => {
    const found = await ask('outages', { vm, since });
    const { outages, downtime } = found;
    const page = pageOf(outages, { ...query, sort: query.sort ?? '-from' }, OUTAGE_FIELDS);
    return 'problem' in page ? page : { body: { ...page, downtime } };
  },
  incidents: async ({ ask }) => ({ body: { items: await ask('incidents', {}) } }),
  ...recent,
  currentIncident: async ({ ask }) => ({ body: { incident: await ask('currentIncident', {}) } }),
  why: async (call) => {
    const {
      ask,
      params: { vm },
      query: { from, causes },
    } = call;
    const found = await ask('why', { vm, from });
    if (found !== null) return { body: causes === 'root' ? found : await withProvenCauses(call, found) };
    if (from === undefined) return unknownObject('vm', vm);
    return problem('not-found', {
      detail: `The list has no outage of ${vm} that began at ${from} ms.`,
      field: 'from',
      next: 'See /outages for the outages in the list.',
    });
  },
  memory: async ({ ask, params: { vm } }) => orUnknown(await ask('memory', { vm }), 'vm', vm),
  migrationTargets: async ({ ask, params: { vm } }) => {
    const found = await ask('migrationTargets', { vm });
    return found ? wholeList(found) : unknownObject('vm', vm);
  },
  ...moves,
  migrationForecast: async ({ ask, query: { way, move, price } }) => {
    const args = { way, moves: move.map(moveOf), isPriced: price === 'true' };
    return { body: await ask('migrationForecast', args) };
  },
  clusterMembers,
  clusterProposal: async ({ ask, query }) => {
    const found = await ask('clusterProposal', { nodes: query.node });
    return 'because' in found ? refused({ ...found, field: 'node' }) : { body: found };
  },
  jobForecast: async ({ ask, params: { job } }) => orUnknown(await ask('jobForecast', { job }), 'job', job),
  validation: async ({ ask, params: { cluster }, query: { newcomer: newcomers } }) => {
    // The proposal refuses a host that is unknown, off, or already a node.
    const alone = newcomers && (await ask('clusterProposal', { nodes: newcomers }));
    if (alone && 'because' in alone) return refused({ ...alone, field: 'newcomer' });
    return orUnknown(await ask('validation', { cluster, newcomers }), 'cluster', cluster);
  },
  tolerance: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('tolerance', { cluster }), 'cluster', cluster),
  departures: async ({ ask, params: { host }, query: { machines, price } }) => {
    const found = await ask('departures', { host, machines, isPriced: price === 'true' });
    return orUnknown(found && { ...found, ...wholeList(found.items).body }, 'host', host);
  },
  restartForecast: async ({ ask, params: { host }, query }) => {
    const found = await ask('restartForecast', { host, mayBeRough: query.precision === 'rough' });
    return found ? wholeList(found) : unknownObject('host', host);
  },
  siteCopies: async ({ ask }) => ({ body: await ask('siteCopies', {}) }),
  siteFailoverForecast: async ({ ask, params: { site }, query }) => {
    const args = {
      site,
      to: query.to ?? null,
      forced: query.forced === 'true',
      updateDns: query.updateDns === 'true',
    };
    const found = await ask('siteFailoverForecast', args);
    const { refusal } = found;
    return refusal?.because === 'unknown-site' ? refused(refusal) : { body: found };
  },
  actionForecast: async ({ ask, query: { precision, price, ...query } }) => {
    const args = { ...plannedAction(query), mayBeRough: precision === 'rough', isPriced: price === 'true' };
    const found = await ask('actionForecast', args);
    const { refusal } = found;
    return refusal?.because.startsWith('unknown-') ? refused(refusal) : { body: found };
  },
  verdicts: async ({ ask, query }) => {
    const found = await ask('verdicts', { offers: query.offer.map((text) => offerIn(text)!) });
    return wholeList(found.map(shownVerdict));
  },
  power: async ({ ask }) => wholeList(await ask('power', {})),
  performance: async ({ ask, query }) => {
    const toMs = query.to ?? Number.MAX_SAFE_INTEGER;
    const fromMs = query.from ?? Math.max(0, (query.to ?? (await ask('summary', {})).at) - HOUR);
    const reversed = reversedPeriod(fromMs, toMs);
    if (reversed) return reversed;
    return wholeList(await ask('series', { keys: query.key, fromMs, toMs }));
  },
} satisfies Partial<Handlers>;

const kinds = Object.keys(COLLECTIONS) as CollectionKind[];
const collections = Object.fromEntries(
  kinds.flatMap((kind) => [
    [`list:${kind}`, lister(kind)],
    [`get:${kind}`, getter(kind)],
  ]),
);

/** One handler for each operation. Those for collections are generated from a table, which the compiler cannot follow. */
export const HANDLERS = {
  ...commands,
  ...settings,
  ...lifecycle,
  ...reads,
  ...lab,
  ...timeline,
  ...recovery,
  ...exercise,
  ...provisioning,
  ...services,
  ...money,
  ...customers,
  ...placement,
  ...dataProtection,
  ...updates,
  ...load,
  proTips,
  packedList,
  ...collections,
} as unknown as Handlers;
