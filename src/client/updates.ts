/** What WSUS offers a cluster, and the forecast of a rolling update. */
import type { ClusterId } from '../domain/ids.ts';
import type { UpdateForecast, UpdateSettings } from '../domain/hosts/updates.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { usePacedForecast } from './paced-forecast.ts';
import { useAsked } from './queries.ts';

/** Loaded again when `fresh` changes. */
export const useClusterUpdates = (cluster: ClusterId, fresh: string) =>
  useAsked('clusterUpdates', { params: { cluster }, fresh });

/** `records`: what the answer depends on. Returns undefined until the answer is there, and null if the request failed. */
export const useUpdateForecast = (
  { cluster, updates, afterward }: UpdateSettings & { cluster: ClusterId },
  records: () => readonly unknown[],
) => {
  const { transporter, view } = useClient();
  const options = { params: { cluster }, query: { updates, afterward }, view };
  return usePacedForecast<UpdateForecast>({
    key: ['updateForecast', cluster, updates, afterward],
    records,
    load: (signal) => call(transporter, 'updateForecast', { ...options, signal }),
  });
};
