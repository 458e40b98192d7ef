/**
 * Loads lists that are too long for one response: first the newest page, then the older ones, and later only new rows.
 * The views Events and Outages need it, because a window mirrors only the latest events, and no past outages.
 */
import { useId, useState, useSyncExternalStore } from 'react';
import { useDatacenter } from '../store/hooks.tsx';
import { useClient } from './client.tsx';
import { useCurrentAnswer, type SendRequest } from './use-current.ts';

type Cursor = string | number;
type Page<T> = { items: readonly T[]; next: Cursor | null };

/** Loads one page of the rows that are newer than `known`. `next` comes from the previous page. */
export type FetchPage<T, P extends Page<T>> = (
  known: readonly T[],
  next: Cursor | null,
  ask: SendRequest,
) => Promise<P>;

type Options<T, P extends Page<T>> = {
  askPage: FetchPage<T, P>;
  idOf: (row: T) => Cursor;
  /** Whether a row can no longer change. Rows that can are part of each response. */
  isFinal?: (row: T) => boolean;
};

export type LongList<T, P> = {
  /** Newest first. */
  rows: readonly T[];
  /** The first page of the latest response, which has data besides the rows; null before the first response. */
  page: P | null;
  /** Whether older rows are still being loaded. */
  isLoading: boolean;
};

/** The maximum number of rows that a window keeps. */
const MAX_ROWS = 150_000;
/** Minimum time between two updates of the view, because rendering each page would take longer than loading it. */
const SHOW_EVERY_MS = 300;

export const createLongList = <T, P extends Page<T>>({
  askPage,
  idOf,
  isFinal = () => true,
}: Options<T, P>) => {
  const listeners = new Set<() => void>();
  let state: LongList<T, P> = { rows: [], page: null, isLoading: true };
  /** All rows after the last complete load. */
  let known: readonly T[] = [];

  const show = (next: Partial<LongList<T, P>>) => {
    state = { ...state, ...next };
    for (const listener of listeners) listener();
  };

  /** Loads the rows that are new, and returns the first page. */
  const load = async (ask: SendRequest) => {
    const settled = known.filter(isFinal);
    const fresh: T[] = [];
    let shownAt = Number.NEGATIVE_INFINITY;
    let first: P | null = null;
    let next: Cursor | null = null;
    do {
      const page: P = await askPage(settled, next, ask);
      first ??= page;
      fresh.push(...page.items);
      ({ next } = page);
      if (next !== null && performance.now() - shownAt >= SHOW_EVERY_MS && known.length === 0) {
        shownAt = performance.now();
        show({ rows: [...fresh], page: first });
      }
    } while (next !== null);
    const ids = new Set(fresh.map(idOf));
    const others = fresh.length === 0 ? settled : settled.filter((row) => !ids.has(idOf(row)));
    if (fresh.length > 0 || others.length !== known.length) known = [...fresh, ...others].slice(0, MAX_ROWS);
    show({ rows: known, page: first, isLoading: false });
    return first;
  };

  return {
    get: () => state,
    subscribe: (listener: () => void) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    load,
  };
};

/**
 * Starts an empty list. The key and the scope are arguments of the same call, because the React Compiler would reuse the
 * result of `createLongList(options)` alone, with the rows of another instant.
 */
const emptyListFor = <T, P extends Page<T>>(key: string, scope: string, options: Options<T, P>) => ({
  key,
  scope,
  list: createLongList(options),
});

/**
 * Returns the list that `name` identifies, and loads new rows when the datacenter changes. When the name changes, the
 * previous rows stay visible until the first response, but not after a jump in time.
 */
export const useLongList = <T, P extends Page<T>>(name: string, options: Options<T, P>) => {
  const { scope } = useClient();
  // Final rows are never reloaded, so the list starts over when names change or a drill begins or stops hiding rows.
  const key = useDatacenter(({ names, isRedacted }) => `${name} ${names} ${isRedacted}`);
  const [held, hold] = useState(() => emptyListFor(key, scope, options));
  // The options depend only on what is in the key, so they need no comparison of their own.
  if (held.key !== key || held.scope !== scope) hold(emptyListFor(key, scope, options));
  const { list } = held;
  const state = useSyncExternalStore(list.subscribe, list.get);
  const { error: problem, retry } = useCurrentAnswer({ key: ['list', useId(), key], load: list.load });
  const [shown, show] = useState({ scope, state });
  const hasAnswer = state.page !== null || problem !== null;
  if ((hasAnswer && shown.state !== state) || shown.scope !== held.scope) show({ scope: held.scope, state });
  return { ...(hasAnswer ? state : shown.state), isLoading: !problem && state.isLoading, problem, retry };
};
