/** Names the sites that a new design leaves. An import is simulated in one site, so no failure would reveal the loss. */

import { devicesOf } from '../../../simulation/domain/business-figures/designs.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ProposalContext } from './caveats.ts';

/** The hosts of one site. */
type Site = readonly string[];

/** Whether each cluster of the import can be rebuilt where it is: it shares neither hosts nor an array with another. */
const staysApart = ({ design, merges, baseline }: ProposalContext): boolean =>
  !merges && devicesOf(design).length === 0 && new Set(baseline.clusterOf.values()).size > 1;

/** Returns the sites that still run machines: the one with the most of them, for each cluster or for all. */
const homesOf = (sites: readonly Site[], context: ProposalContext): Site[] => {
  const { owned, hostOf } = context.baseline;
  const clusters = owned.pools.filter(({ workloads }) => workloads.length > 0);
  const groups = Map.groupBy(clusters, ({ name }) => staysApart(context) && name);
  return Array.from(groups.values(), (pools) => {
    const hosts = pools.flatMap(({ workloads }) => workloads.map(({ id }) => hostOf.get(id)!));
    const machinesIn = (site: Site) => sumOf(hosts, (host) => Number(site.includes(host)));
    return sites.reduce((a, b) => (machinesIn(b) > machinesIn(a) ? b : a));
  });
};

/** Completes "Close …". Empty if all sites stay, or if the design's name says that it gives one up. */
export const closedSitesText = (context: ProposalContext): string => {
  const { design, source, baseline } = context;
  if (source.kind !== 'new') return '';
  const shown = baseline.imported?.evidence.filter(({ topic }) => topic === 'several-sites') ?? [];
  const sites = shown.flatMap(({ hosts }) => (hosts ? [hosts] : []));
  if (sites.length === 0) {
    const hadMore = shown.length > 0 || (!source.reuses && baseline.owned.sites > 1);
    if (hadMore && design.sites === 1 && !baseline.imported) return listed(baseline.siteNames.slice(1), 3);
    return hadMore && design.sites === 1
      ? `all sites but one${staysApart(context) ? ' for each cluster' : ''}`
      : '';
  }
  const homes = homesOf(sites, context);
  // A second site of the design can be one of ours.
  const closed = sites.filter((site) => !homes.includes(site)).slice(design.sites - 1);
  return closed.length > 0 ? `the site${closed.length > 1 ? 's' : ''} of ${listed(closed.flat(), 3)}` : '';
};
