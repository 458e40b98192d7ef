/** The details behind the picture of Sites: a link, the replication of an array, or the last failover of a site. */
import type { ReactNode } from 'react';
import type { ArrayId } from '../../../simulation/domain/ids.ts';
import { formatCount } from '../../../lib/format/format.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { useTables } from '../../store/use-tables.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { partId } from '../../view-models/picture/part-state.ts';
import { lookUpId } from '../../view-models/picture/topology.ts';
import { LastFailover } from './last-failover.tsx';

/** Returns what belongs to an object of the picture. A link and a site also have the replications that use them. */
const detailsOf = (id: string, { sites, siteLinks, arrays }: Tables) => {
  const [site, link] = [lookUpId(sites, id), lookUpId(siteLinks, id)];
  const sources = [...arrays.values()].filter(({ id: array, site: from, replication }) => {
    const ends = [from, replication && arrays.get(replication.to)!.site];
    if (!replication) return false;
    return link
      ? link.between.every((end) => ends.includes(end))
      : site
        ? from === id
        : id === partId(array, 'copy');
  });
  return { site, link, sources };
};

export const hasSiteDetails = (id: string, tables: Tables): boolean => {
  const { site, link, sources } = detailsOf(id, tables);
  return Boolean(link ?? site?.failover) || sources.length > 0;
};

type SiteDetailsProps = { id: string; replication: (array: ArrayId) => ReactNode; onClose: () => void };

export function SiteDetails({ id, replication, onClose }: SiteDetailsProps) {
  const tables = useTables();
  const { site, link, sources } = detailsOf(id, tables);
  const description =
    link &&
    `${link.name} connects ${link.between.map(nameOfIn(tables)).join(' and ')}: ${formatCount(link.mbits)} Mbit/s over ${formatCount(link.km)} km.${link.cut ? ' It is cut.' : ''}`;
  return (
    <Dialog
      open
      wide
      title={(site ?? link)?.name ?? 'Replication'}
      topic="Fail over site"
      description={description}
      onClose={onClose}
      buttons={<Button onClick={onClose}>Close</Button>}
    >
      {site?.failover && <LastFailover site={site} failover={site.failover} />}
      {sources.map((array) => (
        <div key={array.id} className="sites-card">
          {replication(array.id)}
        </div>
      ))}
    </Dialog>
  );
}
