/** The film of the last action. The future is fixed until the next action, so one answer serves all that time. */
import { useQuery } from '@tanstack/react-query';
import type { Film } from '../../simulation/domain/film/film.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { useDatacenter } from '../store/hooks.tsx';
import { lastActionIn } from '../store/window/film.ts';
import { call } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import { useBusinessImpact, useServiceProblems } from './impact.ts';

/** A wait for an administrator can still end by a later attempt of the cluster. */
const RECHECK_MS = 15_000;

/** Whether a film has foreseen the last action, and the plan that it counts on is still running. */
const foresees = ({ because, steps }: Film, state: DatacenterState): boolean => {
  const { id = because, at } = lastActionIn(state) ?? {};
  const isKnown = id === because || steps.some((it) => it.id === id && it.at === at);
  return isKnown && state.planned.length > 0 === steps.some((it) => it.id > id);
};

/** Returns null before the first action, in a drill, and until the answer about a new action has come. */
export const useFilm = (enabled = true): Film | null => {
  const { apiFetch, view, scope } = useClient();
  const action = useDatacenter((state) =>
    state.isRedacted || !enabled ? undefined : lastActionIn(state)?.id,
  );
  const isPlanned = useDatacenter(({ planned }) => planned.length > 0);
  const incident = useBusinessImpact(enabled)?.incident;
  const { data } = useQuery({
    // An incident can begin or end long after the action, as when a part flaps.
    queryKey: [scope, 'film', action, isPlanned, incident?.from, incident?.to],
    queryFn: ({ signal }) => call(apiFetch, 'film', { view, signal }),
    placeholderData: (previous, query) => (query?.queryKey[0] === scope ? previous : undefined),
    refetchInterval: ({ state }) => state.data?.film?.outcome === 'waitsForYou' && RECHECK_MS,
    enabled: action !== undefined,
    staleTime: 'static',
    gcTime: 0,
  });
  const film = data?.film ?? null;
  const isForeseen = useDatacenter((state) => film !== null && !state.isRedacted && foresees(film, state));
  return enabled && isForeseen && (incident?.from ?? 0) <= film!.to ? film : null;
};

/** The answers from which the headline of the open datacenter is written. */
export const useHeadlineAnswers = () =>
  [useServiceProblems()?.troubled, useBusinessImpact(), useFilm()] as const;
