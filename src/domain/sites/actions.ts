/** The actions on sites: their rows in the catalogue, and their arguments. */
import type { ClusterId, SiteId } from '../ids.ts';
import type { ReplicationKind } from '../replication/replication.ts';
import type { SimMs } from '../units.ts';

export const SITE_ACTIONS = {
  addSite: {
    on: 'cluster',
    path: 'sites',
    job: 'Add site',
    creates: { name: 'site', firstSite: 'site' },
    values: true,
    orNull: ['hosts'],
  },
  failOverSite: {
    on: 'site',
    path: 'failover',
    job: 'Fail over site',
    names: { to: 'site' },
    values: true,
    orNull: ['to'],
  },
  updateSiteAddresses: { on: 'site', path: 'update-addresses', job: 'Update addresses and DNS' },
} as const;

export type SiteJob = 'addSite' | 'failOverSite' | 'updateSiteAddresses';

/** `firstSite`: the name that the place of all present hardware gets. */
type NewSite = { name: string; firstSite: string; replication: ReplicationKind; mbits: number; km: number };

export type SiteArgs = {
  /** Without `hosts`: as many as the cluster has nodes. */
  addSite: { cluster: ClusterId; hosts: number | null } & NewSite;
  /** Without `to`: to the site that has the copies. */
  failOverSite: { site: SiteId; to: SiteId | null; forced: boolean; updateDns: boolean };
  updateSiteAddresses: { site: SiteId };
};

export type SiteOrder =
  | ({ at: SimMs; do: 'addSite'; cluster: string; hosts?: number } & NewSite)
  | { at: SimMs; do: 'failOverSite'; site: string; to?: string; forced: boolean; updateDns: boolean }
  | { at: SimMs; do: 'updateSiteAddresses'; site: string };
