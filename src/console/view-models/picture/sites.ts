/** The sites with their hosts, and the links between them. */
import { isSiteSilent } from '../../../simulation/domain/terms/console-status.ts';
import type { ArrayId, HostId, SiteId, SiteLinkId } from '../../../simulation/domain/ids.ts';
import type { SiteLink } from '../../../simulation/domain/records/sites.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import {
  failed,
  fine,
  halted,
  picturePartOf,
  ruined,
  type PartCondition,
  type PicturePart,
} from './part-state.ts';

export type SitePart = PicturePart & {
  id: SiteId;
  hosts: HostId[];
  arrays: ArrayId[];
  fileServers: string[];
};
export type SiteLinkPart = PicturePart & { id: SiteLinkId; between: [SiteId, SiteId] };

export const SITE_LOST = 'Site lost';
export const SITE_DESTROYED = 'Destroyed';

/** Returns all sites, each with those of the given hosts that are located in it. */
export const sitePartsOf = (tables: Tables, hosts: readonly HostId[]): SitePart[] =>
  [...tables.sites.values()].map(({ id, name, down, damage, fileServers }) => ({
    ...picturePartOf(
      id,
      'site',
      name,
      damage
        ? ruined(SITE_DESTROYED)
        : down
          ? failed(SITE_LOST)
          : isSiteSilent(tables.hosts.values(), id)
            ? failed('Not responding')
            : fine('Up'),
    ),
    id,
    fileServers,
    hosts: hosts.filter((host) => tables.hosts.get(host)?.site === id),
    arrays: [...tables.arrays.values()].filter(({ site }) => site === id).map((array) => array.id),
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
