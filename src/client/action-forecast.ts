/** The forecast of an action or a fault that takes something down, kept up to date with the datacenter. */
import type { ActionForecast } from '../domain/action-forecast.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { usePacedForecast } from './paced-forecast.ts';

export type ForecastQuery = Record<string, string>;

type Basis = { version: string; records: () => readonly unknown[] };

/** Returns undefined until the answer is there, and null if the request failed. */
export const useActionForecast = (query: ForecastQuery, { version, records }: Basis) => {
  const { transporter, view } = useClient();
  return usePacedForecast<ActionForecast>({
    key: ['actionForecast', query, version],
    records,
    load: (signal) => call(transporter, 'actionForecast', { query, view, signal }),
  });
};
