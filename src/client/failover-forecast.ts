/** The forecast of a site failover, kept up to date. */
import type { SiteArgs } from '../domain/sites/actions.ts';
import type { FailoverForecast } from '../domain/sites/failover.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { usePacedForecast } from './paced-forecast.ts';

type Basis = { at: number; versions: Record<string, number> };

/** `faults`: the version of the faults, which drops the answer at once. `basis` returns the present state. */
export const useFailoverForecast = (args: SiteArgs['failOverSite'], faults: number, basis: () => Basis) => {
  const { transporter, view } = useClient();
  const { site, to, forced, updateDns } = args;
  const query = { ...(to && { to }), forced: `${forced}`, updateDns: `${updateDns}` } as const;
  return usePacedForecast<FailoverForecast>({
    key: ['siteFailoverForecast', args, faults],
    // The downtime so far and the backlog change with time alone.
    records: () => [basis().at, ...Object.values(basis().versions)],
    load: (signal) => call(transporter, 'siteFailoverForecast', { params: { site }, query, view, signal }),
  });
};
