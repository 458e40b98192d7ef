/**
 * Queries for data that the window requests from the API and does not receive with the frames. Their keys begin with
 * the scope.
 */
import { keepPreviousData, useQueries, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { MigrationTarget, SeriesKey } from '../api/contract/answers.ts';
import type { MigrationForecast } from '../api/contract/forecast.ts';
import type { AnswerOf, OperationName } from '../api/contract/operations.ts';
import { moveText, type Move } from '../domain/forecast.ts';
import type { ClusterId, HostId, VmId } from '../domain/ids.ts';
import type { DepartureChoice } from '../domain/hosts/maintenance.ts';
import { call, type CallOptions } from './call.ts';
import { useClient } from './client.tsx';
import type { ApiProblem } from './problem.ts';

export type { Departure } from '../api/contract/answers.ts';
export type { MigrationForecast } from '../api/contract/forecast.ts';

type Asked<N extends OperationName> = CallOptions<N> & {
  /** Part of the key. When it changes, the data are loaded again, and the old data stay visible until then. */
  fresh?: string | number;
  enabled?: boolean;
};

export const useAsked = <N extends OperationName>(name: N, { fresh, enabled, ...options }: Asked<N>) => {
  const { transporter, view, scope } = useClient();
  return useQuery<AnswerOf<N>, ApiProblem>({
    queryKey: [scope, name, options.params, options.query, fresh],
    queryFn: ({ signal }) => call(transporter, name, { ...options, view, signal }),
    placeholderData: (previous, query) => (query?.queryKey[0] === scope ? previous : undefined),
    enabled,
  });
};

/**
 * Why a virtual machine is or was down: for the outage that began at `from`, or else the last one. Loaded again when
 * there is a new event about it.
 */
export const useWhy = (vm: VmId, lastFact: number, from?: number) =>
  useAsked('why', { params: { vm }, query: { from }, fresh: lastFact });

/** The newest outages of a VM. */
export const useLatestOutages = (vm: VmId, lastFact: number, limit: number) =>
  useAsked('outages', { query: { vm, limit }, fresh: lastFact });

/**
 * The nodes that each of these VMs could be quick-migrated to, in the order of the VMs; null until all of it is known.
 * `fresh` changes when the answer may have.
 */
export const useMigrationTargets = (vms: readonly VmId[], fresh: string | number) => {
  const { transporter, view, scope } = useClient();
  return useQueries({
    queries: vms.map((vm) => ({
      queryKey: [scope, 'migrationTargets', vm, fresh],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        call(transporter, 'migrationTargets', { params: { vm }, view, signal }),
      placeholderData: keepPreviousData,
    })),
    combine: (answers): { targets: MigrationTarget[][] | null; error: ApiProblem | null } => ({
      targets: answers.every(({ data }) => data) ? answers.map(({ data }) => data!.items) : null,
      // What `call` throws; react-query doesn't let the type through here.
      error: (answers.find(({ error }) => error)?.error as ApiProblem | undefined) ?? null,
    }),
  });
};

export type Plan = { way: 'quick' | 'live'; moves: readonly Move[] };

const textOf = ({ way, moves }: Plan): string => [way, ...moves.map(moveText)].join(' ');

/**
 * How long each of these plans would take, each alone; undefined while that is not known. An answer stays until the one
 * for the new circumstances is there.
 */
export const useMigrationForecasts = (plans: readonly Plan[], fresh: string) => {
  const { transporter, view, scope } = useClient();
  const [known] = useState(() => new Map<string, MigrationForecast>());
  const some = plans.filter(({ moves }) => moves.length > 0);
  const asked = [...new Map(some.map((plan) => [textOf(plan), plan])).values()];
  const answers = useQueries({
    queries: asked.map((plan) => ({
      queryKey: [scope, 'migrationForecast', textOf(plan), fresh],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        call(transporter, 'migrationForecast', {
          query: { way: plan.way, move: plan.moves.map(moveText) },
          view,
          signal,
        }),
    })),
  });
  answers.forEach(({ data }, i) => data && known.set(scope + textOf(asked[i]), data));
  return (plan: Plan): MigrationForecast | undefined => known.get(scope + textOf(plan));
};

/** What would happen to each virtual machine if the host were evacuated. Loaded again when `fresh` changes. */
export const useDepartures = (host: HostId, machines: DepartureChoice, fresh: string) =>
  useAsked('departures', { params: { host }, query: { machines }, fresh });

/** Measured quantities from `from` until now. Loaded again when `fresh` changes. */
export const useSeries = (keys: readonly SeriesKey[], from: number, fresh: number) =>
  useAsked('performance', { query: { key: keys, from }, fresh, enabled: keys.length > 0 });

/** The validation report of a cluster; `refetch` validates it again. */
export const useValidation = (cluster: ClusterId) => useAsked('validation', { params: { cluster } });

/** Everything that is needed to reproduce this run. */
export const useReproduction = () => useAsked('reproduction', {});

/** The same as a saved datacenter without its state, which opens anywhere. */
export const useSavedActions = () => useAsked('savedDatacenter', { query: { state: 'without' } });
