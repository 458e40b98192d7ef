/** Reachability between the sites of a datacenter (R-1140 to R-1142). */
import type { ArrayId, ClusterId, HostId, SiteId, SiteLinkId } from '../../domain/ids.ts';
import { linkOf } from '../../domain/sites/reach.ts';
import { siteOfShare } from '../../domain/sites/share-site.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';

export const isSiteLost = (world: ReadWorld, site: SiteId | null): boolean =>
  site !== null && world.sites[site].down;

/** Nothing is routed through a third site. Anything without a site is reachable from every site that is not lost. */
export const sitesReach = (world: ReadWorld, a: SiteId | null, b: SiteId | null): boolean =>
  !isSiteLost(world, a) && !isSiteLost(world, b) && linkOf(allOf(world.siteLinks), a, b)?.cut !== true;

type Line = { id: SiteLinkId; mbits: number; km: number; up: boolean };

/** The link between the sites of two arrays; null if they are in one site, or their sites have no link. */
export const linkBetween = (world: ReadWorld, from: ArrayId, to: ArrayId): Line | null => {
  const [a, b] = [world.arrays[from].site, world.arrays[to].site];
  const link = linkOf(allOf(world.siteLinks), a, b);
  return link && { id: link.id, mbits: link.mbits, km: link.km, up: sitesReach(world, a, b) };
};

/** Since when the link between the sites of two hosts is cut; null if it is not. */
export const linkCutSince = (world: ReadWorld, a: HostId, b: HostId): SimMs | null => {
  const [one, other] = [world.hosts[a].site, world.hosts[b].site];
  const link = one === other ? null : linkOf(allOf(world.siteLinks), one, other);
  if (link?.cut !== true) return null;
  const active = allOf(world.faults).find(({ fault }) => 'siteLink' in fault && fault.siteLink === link.id);
  return active?.since ?? null;
};

export const shareSiteOf = (world: ReadWorld, cluster: ClusterId): SiteId | null => {
  const { share, quorumModel } = world.clusters[cluster];
  if (quorumModel === 'NCM') return null;
  return share && (siteOfShare(allOf(world.sites), share.name)?.id ?? null);
};
