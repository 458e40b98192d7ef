/**
 * Hooks for responses that must not follow the datacenter: a dated report, an export, the initial values of a form.
 * They refetch only after an action in this window. Everything else uses `use-current.ts`.
 */
import { useQuery } from '@tanstack/react-query';
import type { AnswerOf, OperationName } from '../../api/contract/operations.ts';
import type { ClusterId } from '../../simulation/domain/ids.ts';
import { call, type CallOptions } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import type { ApiProblem } from '../../api/client/problem.ts';

export const useOneTimeAnswer = <N extends OperationName>(name: N, options: CallOptions<N> = {}) => {
  const { apiFetch, view, scope } = useClient();
  return useQuery<AnswerOf<N>, ApiProblem>({
    queryKey: [scope, 'dated', name, options],
    queryFn: ({ signal }) => call(apiFetch, name, { ...options, view, signal }),
    gcTime: 0,
  });
};

/** The validation report of a cluster; `refetch` validates it again. */
export const useValidation = (cluster: ClusterId) => useOneTimeAnswer('validation', { params: { cluster } });

/** Everything that is needed to reproduce this run. */
export const useReproduction = () => useOneTimeAnswer('reproduction');

/** Loads the reproduction as a saved datacenter without its state, which opens anywhere. */
export const useSavedActions = () => useOneTimeAnswer('savedDatacenter', { query: { state: 'without' } });
