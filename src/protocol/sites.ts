/** The commands on sites, and the query that goes with them. */
import type { JobId } from '../domain/ids.ts';
import type { RefusalCode } from '../domain/refusals.ts';
import type { SiteArgs } from '../domain/sites/actions.ts';
import type { FailoverForecast } from '../domain/sites/failover.ts';

export type SiteCommands = {
  /** It can be refused for whatever keeps a node from joining, or the quorum model from changing. */
  addSite: { args: SiteArgs['addSite']; ok: { job: JobId }; no: RefusalCode };
  failOverSite: {
    args: SiteArgs['failOverSite'];
    ok: { job: JobId };
    no:
      | 'unknown-site'
      | 'site-not-replicated'
      | 'site-failover-running'
      | 'site-runs-twice'
      | 'site-copy-suspended'
      | 'site-copy-unusable'
      | 'site-has-no-node'
      | 'site-has-no-directory'
      | 'site-not-ready'
      | 'site-is-working'
      | 'site-has-local-machine';
  };
  updateSiteAddresses: {
    args: SiteArgs['updateSiteAddresses'];
    ok: { job: JobId };
    no: 'unknown-site' | 'site-addresses-fit';
  };
};

export type SiteQueries = {
  siteFailoverForecast: { args: SiteArgs['failOverSite']; answer: FailoverForecast };
};
