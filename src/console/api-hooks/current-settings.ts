/** Reads the current settings for a form, with the ETag that the change sends back. */
import { useQuery } from '@tanstack/react-query';
import type { SettingsOperationName } from '../../api/contract/operation.ts';
import { callWithETag, type CallOptions, type WithETag } from '../../api/client/call.ts';
import { useClient } from './client.tsx';
import type { ApiProblem } from '../../api/client/problem.ts';

export type CurrentSettings = WithETag<Readonly<Record<string, unknown>>>;

/**
 * Reads the settings once for each object, and again after an action was accepted or refused, so that they do not
 * change while the user fills in the form. Nothing is read before the object is chosen.
 */
export const useCurrentSettings = (
  name: SettingsOperationName | null,
  params: Readonly<Record<string, string>>,
) => {
  const { apiFetch, view, scope } = useClient();
  return useQuery<CurrentSettings, ApiProblem>({
    queryKey: [scope, 'present', name, params],
    queryFn: ({ signal }) =>
      callWithETag(apiFetch, name!, {
        ...({ params } as CallOptions<SettingsOperationName>),
        view,
        signal,
      }),
    enabled: name !== null && Object.values(params).every((value) => value !== ''),
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
  });
};
