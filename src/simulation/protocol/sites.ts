/** The forecasts of a site failover. */
import type { ActionArgs } from '../domain/actions.ts';
import type { SiteCopies } from '../domain/sites/copy-lines.ts';
import type { FailoverForecast } from '../domain/sites/failover.ts';

export type SiteQueries = {
  siteFailoverForecast: { args: ActionArgs['failOverSite']; answer: FailoverForecast };
  siteCopies: { args: Record<string, never>; answer: SiteCopies };
};
