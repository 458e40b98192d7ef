/** The forecast for a host that loses power. */
import type { Restart } from '../domain/forecast.ts';
import type { HostId } from '../domain/ids.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { usePacedForecast } from './paced-forecast.ts';

type Circumstances = { pausedAt: number | null; records: () => readonly unknown[] };

/** Returns undefined until the answer is there, and null if the request failed. Loaded again when a record has changed. */
export const useRestarts = (host: HostId, { pausedAt, records }: Circumstances) => {
  const { transporter, view } = useClient();
  return usePacedForecast<Restart[]>({
    key: ['restartForecast', host, pausedAt],
    records,
    load: async (signal) =>
      (await call(transporter, 'restartForecast', { params: { host }, view, signal })).items,
  });
};
