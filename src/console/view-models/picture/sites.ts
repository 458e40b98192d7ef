/** The sites with their hosts, and the links between them. */
import { isSiteSilent } from '../../../simulation/domain/terms/console-status.ts';
import type { ArrayId, HostId, SiteId, SiteLinkId } from '../../../simulation/domain/ids.ts';
import type { SiteLink, Site } from '../../../simulation/domain/records/sites.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import {
  failed,
  fine,
  halted,
  picturePartOf,
  ruined,
  type PartCondition,
  type PicturePart,
  movingCondition,
} from './part-state.ts';
import { isContaining, ENCRYPTED } from './host-rows.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

export type SitePart = PicturePart & {
  id: SiteId;
  hosts: HostId[];
  arrays: ArrayId[];
  fileServers: string[];
};
export type SiteLinkPart = PicturePart & { id: SiteLinkId; between: [SiteId, SiteId] };

export const SITE_LOST = 'Site lost';
export const SITE_DESTROYED = 'Destroyed';

/** Returns the state of a site in which a disaster has left no host or no machine, and otherwise null. */
export const hitConditionOf = (site: SiteId, tables: Tables): PartCondition | null => {
  if (tables.disasters.size === 0) return null;
  const hosts = [...tables.hosts.values()].filter((host) => host.site === site);
  if (hosts.length > 0 && hosts.every(({ damage }) => damage === 'attacked'))
    return isContaining(tables) ? movingCondition('Reinstalling') : failed(ENCRYPTED);
  const vms = [...tables.vms.values()].filter(({ lastHost }) => tables.hosts.get(lastHost)?.site === site);
  const isLost = vms.length > 1 && vms.every(({ loss, fromStore }) => loss && !fromStore);
  return isLost ? halted(`${formatQuantity(vms.length, 'machine')} down`) : null;
};

const siteCondition = ({ id, down, damage }: Site, tables: Tables): PartCondition => {
  if (damage) return ruined(SITE_DESTROYED);
  if (down) return failed(SITE_LOST);
  return (
    hitConditionOf(id, tables) ??
    (isSiteSilent(tables.hosts.values(), id) ? failed('Not responding') : fine('Up'))
  );
};

/** Returns all sites, each with those of the given hosts that are located in it. */
export const sitePartsOf = (tables: Tables, hosts: readonly HostId[]): SitePart[] =>
  [...tables.sites.values()].map((site) => ({
    ...picturePartOf(site.id, 'site', site.name, siteCondition(site, tables)),
    id: site.id,
    fileServers: site.fileServers,
    hosts: hosts.filter((host) => tables.hosts.get(host)?.site === site.id),
    arrays: [...tables.arrays.values()].flatMap((array) => (array.site === site.id ? array.id : [])),
  }));

const linkCondition = ({ cut, between, mbits }: SiteLink, { sites, hosts }: Tables): PartCondition => {
  if (cut) return failed('Cut');
  return between.some((id) => sites.get(id)?.down || isSiteSilent(hosts.values(), id))
    ? halted('No traffic')
    : fine(`${mbits} Mbit/s`);
};

export const siteLinkPartsOf = (tables: Tables): SiteLinkPart[] =>
  [...tables.siteLinks.values()].map((link) => ({
    ...picturePartOf(link.id, 'link', link.name, linkCondition(link, tables)),
    id: link.id,
    between: link.between,
  }));
