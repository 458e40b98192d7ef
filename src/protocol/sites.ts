/** The forecast of a site failover. */
import type { ActionArgs } from '../domain/actions.ts';
import type { FailoverForecast } from '../domain/sites/failover.ts';

export type SiteQueries = {
  siteFailoverForecast: { args: ActionArgs['failOverSite']; answer: FailoverForecast };
};
