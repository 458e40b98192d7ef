/** The defaults of a second site in New datacenter and Add site, and the names of the objects that come with it. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import { can } from '../versions/versions.ts';
import { LARGEST } from '../versions/versions.ts';

export const DEFAULT_SITE = {
  firstSite: 'Site A',
  name: 'Site B',
  replication: 'synchronous',
  mbits: 1_000,
  km: 20,
} as const;

export const LINK_KM = { min: 0, max: 20_000 };

/** No site lists the server of this share, so it is in a third location that the loss of neither site affects. */
export const THIRD_PLACE_SHARE = String.raw`\\FS1\Witness`;

const stemOf = (site: string): string => site.replaceAll(' ', '').toUpperCase().slice(0, 50);
const numbered = (site: string, kind: string, index: number): string =>
  `${stemOf(site)}-${kind}${String(index + 1).padStart(2, '0')}`;

export const newSiteNamesOf = (site: string) => ({
  host: (index: number) => numbered(site, 'HV', index),
  array: (index: number) => numbered(site, 'SAN', index),
  server: `${stemOf(site)}-DC`,
  link: `${stemOf(site)}-WAN`,
});

type Named = [kind: 'host' | 'array' | 'server' | 'siteLink', name: string];

/**
 * Returns all objects of an added site that later actions of a file may name. The real number is known only when the
 * action runs.
 */
export const namesInSite = (site: string, arrays: number): Named[] => {
  const { host, array, server, link } = newSiteNamesOf(site);
  return [
    ...Array.from({ length: LARGEST.nodes }, (_, index): Named => ['host', host(index)]),
    ...Array.from({ length: arrays }, (_, index): Named => ['array', array(index)]),
    ['server', server],
    ['siteLink', link],
  ];
};

/** Whether a cluster in several sites can have a LUN of this kind (R-1411). */
export const worksInSites = (kind: string | undefined, os: ClusterOs | undefined): boolean =>
  kind === 'plain' || (kind === 'csv' && can(os, 'stretchedVolumes'));
