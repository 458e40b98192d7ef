/** Loads all events, outages and actions through the API. */
import type { AnswerOf } from '../../api/contract/operations.ts';
import type { SavedHistory } from '../../simulation/domain/replay/comparison.ts';
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import type { ListedOutage } from '../../simulation/domain/records/outages.ts';
import type { SimMs } from '../../simulation/domain/units.ts';
import { call, type CallOptions, type ApiFetch } from '../../api/client/call.ts';
import { useLongList } from './long-list.ts';

const PAGE = 1_000;

/** The filters of `GET /events`. Those that are left out do not restrict the list. */
export type EventsQuery = Omit<NonNullable<CallOptions<'events'>['query']>, 'limit' | 'before' | 'after'>;

/** Returns all matching events. */
export const useAllEvents = (wanted: EventsQuery) =>
  useLongList<SimEvent, AnswerOf<'events'>>(JSON.stringify(wanted), {
    askPage: (known, next, ask) =>
      ask('events', {
        query: { ...wanted, limit: PAGE, after: known[0]?.id, before: next ?? undefined },
      }),
    idOf: ({ id }) => id,
  });

const latestEnd = (known: readonly ListedOutage[]): number | undefined =>
  known.length === 0 ? undefined : known.reduce((latest, { to }) => Math.max(latest, to ?? 0), 0);

/** Returns the outages of one virtual machine, or of all if `vm` is null. */
export const useAllOutages = (vm: VmId | null) =>
  useLongList<ListedOutage, AnswerOf<'outages'>>(vm ?? '', {
    askPage: (known, next, ask) =>
      ask('outages', {
        query: {
          vm: vm ?? undefined,
          limit: PAGE,
          since: latestEnd(known),
          after: next === null ? undefined : String(next),
        },
      }),
    idOf: ({ id }) => id,
    // An ongoing outage is in every response, and gets its end once it is over.
    isFinal: ({ to }) => to !== null,
  });

/**
 * Fetches the datacenter file and the actions of a branch, up to its end or an earlier time. If another version ran a
 * part of it, a replay may turn out differently, so the state is fetched too.
 */
export const fetchHistory = async (
  apiFetch: ApiFetch,
  branch: string,
  until?: SimMs,
): Promise<SavedHistory> => {
  const saved = async (state: 'with' | 'without') =>
    // The contract describes a saved datacenter only as an object.
    (await call(apiFetch, 'savedDatacenter', {
      query: { state },
      view: { branch, asOf: until ?? 'live' },
    })) as SavedHistory & { exact: boolean };
  const history = await saved('without');
  return history.exact ? history : saved('with');
};
