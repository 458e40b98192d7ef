/**
 * The standard hooks for showing an API response. They refetch when the datacenter changes, and withdraw a forecast,
 * plan or verdict meanwhile, once the state that it is about is gone (`basis.ts`).
 */
import { hashKey, useQuery, useQueryClient, type QueryClient } from '@tanstack/react-query';
import { useCallback, useSyncExternalStore } from 'react';
import type { AnswerOf, OperationName } from '../../api/contract/operations.ts';
import { useDatacenter, useStoreToSubscribe } from '../store/hooks.tsx';
import { call, type CallOptions } from '../../api/client/call.ts';
import { queryScopeOf, useClient } from './client.tsx';
import type { ApiProblem } from '../../api/client/problem.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { isOutdated, autoRefresh, loadAndTrack, outcomeOf, type QueryOutcome } from './auto-refresh.ts';
import { isCurrent, READINGS, SITUATION, stampOf, useIsCurrent, type Basis } from './basis.ts';

export type { AnswerOf };

/** Sends a request about the instant that the window shows. */
export type SendRequest = <N extends OperationName>(
  name: N,
  options?: CallOptions<N>,
) => Promise<AnswerOf<N>>;

type Settings = {
  enabled?: boolean;
  /** The query simulates copies of the datacenter, or is drawn as a chart. It refetches less often while the clock runs. */
  isCostly?: boolean;
  /** While this stays the same, the previous query's response is shown until the new one arrives. */
  subject?: string;
  /** What the answer rests on. By default that is the situation, and nothing for one of the `READINGS`. */
  basis?: Basis;
};

type Question<T> = Settings & {
  /** A name, and the arguments of `load`. Nothing about the state of the datacenter belongs here. */
  key: readonly [name: string, ...args: unknown[]];
  /**
   * Loads responses that are shown side by side, so that they change together. While nothing is shown yet, `preview`
   * accepts a provisional result.
   */
  load: (ask: SendRequest, preview?: (first: T) => void) => Promise<T>;
};

export type CurrentAnswer<T> = {
  /** Undefined while the answer loads, and from when its basis has changed until it is renewed. */
  data: T | undefined;
  /** The answer that was withdrawn. It keeps controls in their places, and its words and figures must not be shown. */
  withdrawn: T | undefined;
  error: ApiProblem | null;
  /** The answer is being replaced: it is for the previous question, from before an action, or of another paused instant. */
  isOutdated: boolean;
  retry: () => void;
};

const stampFor = (name: string, state: DatacenterState, basis = READINGS.has(name) ? undefined : SITUATION) =>
  basis && stampOf(basis, state);

export const useCurrentAnswer = <T>(question: Question<T>): CurrentAnswer<T> => {
  const { key, load, enabled = true, isCostly = false, subject, basis } = question;
  const { apiFetch, view, scope } = useClient();
  const store = useStoreToSubscribe();
  const cache = useQueryClient().getQueryCache();
  // A disabled query must not keep a response cached that is never refetched.
  const queryKey = enabled ? [scope, ...key] : [];
  const hash = hashKey(queryKey);
  const { data, error, isPlaceholderData, refetch } = useQuery<QueryOutcome<T>, ApiProblem>({
    queryKey,
    queryFn: ({ signal, client }) =>
      loadAndTrack({ store, cache, hash, isCostly }, signal, async () => {
        // The worker is never behind the window, so the answer is about this state or a later one.
        const stamp = stampFor(key[0], store.getState(), basis);
        const last = client.getQueryData<QueryOutcome<T>>(queryKey);
        const isShown = last && (!last.stamp || isCurrent(last.stamp, store.getState()));
        const ask: SendRequest = (name, options) => call(apiFetch, name, { ...options, view, signal });
        const preview = (answer: T) => client.setQueryData(queryKey, { answer, stamp });
        return { ...(await outcomeOf(load(ask, isShown ? undefined : preview))), stamp };
      }),
    meta: { subject },
    placeholderData: (previous, query) =>
      enabled && subject !== undefined && query?.meta?.subject === subject && query.queryKey[0] === scope
        ? previous
        : undefined,
    enabled,
    staleTime: Infinity,
    // An unused response is not refetched, so it must not stay in the cache.
    gcTime: 0,
  });
  const subscribe = useCallback(
    (onChange: () => void) => (enabled ? autoRefresh({ store, cache, hash, isCostly }, onChange) : () => {}),
    [enabled, store, cache, hash, isCostly],
  );
  const isBehind = useSyncExternalStore(subscribe, () => enabled && isOutdated({ store, cache, hash }));
  const [current, withdrawn] = useIsCurrent(data?.stamp) ? [data] : [undefined, data];
  return {
    data: error ? undefined : current?.answer,
    withdrawn: error ? undefined : withdrawn?.answer,
    error: error ?? current?.problem ?? null,
    isOutdated: isBehind || isPlaceholderData,
    retry: () => void refetch(),
  };
};

/** Loads a single operation with `useCurrentAnswer`. */
export const useAnswer = <N extends OperationName>(
  name: N,
  { enabled, isCostly, subject, basis, ...options }: CallOptions<N> & Settings = {},
) =>
  useCurrentAnswer({
    key: [name, options],
    load: (ask) => ask(name, options),
    enabled,
    isCostly,
    subject,
    basis,
  });

/** Returns undefined while the forecast loads, and null if the request failed or a drill would refuse it. */
export const useForecast = <N extends OperationName>(name: N, options: CallOptions<N> & Settings) => {
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const enabled = !isRedacted && options.enabled !== false;
  const { data, error } = useAnswer(name, { ...options, enabled, isCostly: true });
  return error || isRedacted ? null : data;
};

export type KnownAnswer = { [N in OperationName]: { name: N; options: CallOptions<N>; answer: AnswerOf<N> } }[
  | 'businessImpact'
  | 'tolerance'
  | 'work'];

/** Seeds the cache with an answer about a state, so that `useCurrentAnswer` shows it at once. It still requests it. */
export const provideAnswer = (
  queries: QueryClient,
  state: DatacenterState,
  key: Question<unknown>['key'],
  answer: unknown,
): void => {
  const queryKey = [queryScopeOf({ run: state.datacenter!.run, epoch: state.epoch }), ...key];
  const cache = queries.getQueryCache();
  if (cache.find({ queryKey })?.state.data) return;
  const query = cache.build(queries, { queryKey, gcTime: Infinity });
  query.setData({ answer, stamp: stampFor(key[0], state) });
  // It is kept until its component mounts. Later timers must be 0, but react-query never shortens `gcTime`.
  query.gcTime = 0;
};

export const provideAnswers = (
  queries: QueryClient,
  state: DatacenterState,
  known: readonly KnownAnswer[],
): void => {
  for (const { name, options, answer } of known) provideAnswer(queries, state, [name, options], answer);
};
