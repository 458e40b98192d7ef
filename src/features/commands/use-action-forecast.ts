/** The forecast for what a form would send, kept up to date with its fields and with the datacenter. */
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { usePacedForecast } from '../../client/paced-forecast.ts';
import type { OrderForm } from '../../client/order-forms.ts';
import { FORECAST_ACTIONS, POOL_FORECASTS, type ActionForecast } from '../../domain/action-forecast.ts';
import { VOTE_SETTINGS } from '../../domain/clusters/votes.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import type { ReadOrder } from './read-form.ts';

export type ForecastQuery = Record<string, string>;

export const hasForecast = ({ operation, fault }: OrderForm): boolean =>
  [...FORECAST_ACTIONS, ...POOL_FORECASTS].some((action) => action === (fault ?? operation));

/** Returns the query for the forecast of a form; null while the form is incomplete or changes nothing. */
export const forecastQuery = ({ operation, fault }: OrderForm, read: ReadOrder): ForecastQuery | null => {
  if (!read.ok) return null;
  const fields = Object.entries({ ...(read.parts.params as object), ...(read.parts.body as object) });
  const given = fields.flatMap(([name, value]): [string, string][] => {
    if (name in VOTE_SETTINGS) return [[name, [value].flat().join() || 'none']];
    return typeof value === 'string' && name !== 'kind' ? [[name, value]] : [];
  });
  return { action: fault ?? operation, ...Object.fromEntries(given) };
};

/** Returns undefined until the answer is there, and null if the request failed. */
export const useActionForecast = (query: ForecastQuery) => {
  const { transporter, view } = useClient();
  const store = useStore();
  // An answer about quorum must not outlive the votes that it counted, even for a moment.
  const votes = useDatacenter(({ versions, transport, at }) =>
    [versions.faults, versions.nodes, versions.clusters, transport.mode === 'paused' && at].join(),
  );
  return usePacedForecast<ActionForecast>({
    key: ['actionForecast', query, votes],
    records: () => Object.values(store.getState().versions),
    load: (signal) => call(transporter, 'actionForecast', { query, view, signal }),
  });
};
