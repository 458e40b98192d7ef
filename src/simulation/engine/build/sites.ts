/** Builds sites and their links. */
import type { SiteId } from '../../domain/ids.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { invariant } from '../kernel/invariant.ts';
import type { World } from '../kernel/world.ts';
import { newSite, newSiteLink } from '../records/sites.ts';
import { newNumber } from './names.ts';

/** The site that a host, an array or a server of a file names, if any. */
export const siteNamed = (world: World, name: string | undefined): SiteId | null => {
  if (name === undefined) return null;
  const site = Object.values(world.sites).find((one) => one.name === name);
  invariant(site !== undefined, `a checked scenario names only what it has, not ${name}`);
  return site.id;
};

export const addSites = (world: World, { sites = [], siteLinks = [] }: Scenario): void => {
  for (const { name, fileServers } of sites) {
    const id = `site:${newNumber(world, 'site')}` as const;
    world.sites[id] = newSite({ id, name, fileServers: [...fileServers] });
  }
  for (const link of siteLinks) {
    const id = `siteLink:${newNumber(world, 'siteLink')}` as const;
    const [a, b] = link.between.map((name) => siteNamed(world, name)!);
    world.siteLinks[id] = newSiteLink({ ...link, id, between: [a, b] });
  }
};
