/** Schema of sites and their links. */
import { z } from 'zod';
import { LINK_MBITS } from '../../domain/replication/actions.ts';
import { REPLICATION_KINDS } from '../../domain/replication/replication.ts';
import { LINK_KM, USUAL_SITE } from '../../domain/sites/new-site.ts';
import { LARGEST } from '../../domain/versions.ts';
import { duration, list, measure, name, oneOf, whole } from './fields.ts';

const MOST_SITES = 8;
const MOST_LINKS = (MOST_SITES * (MOST_SITES - 1)) / 2;

export const inSite = name.optional().meta({ description: 'The site in which it stands' });

const site = z.strictObject({
  name,
  fileServers: list(name, 64).default([]).meta({
    description: 'The servers of file share witnesses that stand in this site: FS1 for \\\\FS1\\Witness',
  }),
});

const siteLink = z.strictObject({
  name,
  between: list(name, 2, 2).meta({ description: 'The two sites that it connects' }),
  mbits: measure(1, 100_000, 'Mbit/s').meta({ description: 'Bandwidth, Mbit/s' }),
  km: measure(LINK_KM.least, LINK_KM.most, 'km').meta({ description: 'Length of the line, km' }),
});

export const siteFields = {
  sites: list(site, MOST_SITES).optional().meta({
    description: 'Buildings with their own power and lines; every host and array then names its site',
  }),
  siteLinks: list(siteLink, MOST_LINKS).optional().meta({
    description: 'Lines between sites; two sites without one reach each other over lines that do not fail',
  }),
};

const at = duration.meta({ description: 'Simulated time since the start' });

export const siteOrders = [
  z.strictObject({
    at,
    do: z.literal('failOverSite'),
    site: name.meta({ description: 'The site that has the writable LUNs' }),
    to: name.optional().meta({ description: 'Default: the site that has the copies' }),
    forced: z.boolean().default(false).meta({
      description:
        'The site is lost or cut off: quorum is forced if needed, and writes that the copies lack are lost',
    }),
    updateDns: z.boolean().default(true).meta({
      description: 'Give the guests addresses in the subnet of the other site, and register them in DNS',
    }),
  }),
  z.strictObject({ at, do: z.literal('updateSiteAddresses'), site: name }),
  z.strictObject({
    at,
    do: z.literal('addSite'),
    cluster: name.meta({ description: 'The cluster that gets nodes in the new site' }),
    name: name.default(USUAL_SITE.name),
    firstSite: name
      .default(USUAL_SITE.firstSite)
      .meta({ description: 'The name for the site of all present hardware' }),
    hosts: whole(1, LARGEST.nodes)
      .optional()
      .meta({ description: 'Default: as many as the cluster has nodes' }),
    replication: oneOf(REPLICATION_KINDS).default(USUAL_SITE.replication),
    mbits: whole(LINK_MBITS.least, LINK_MBITS.most, 'Mbit/s')
      .default(USUAL_SITE.mbits)
      .meta({ description: 'Bandwidth of the link, Mbit/s' }),
    km: whole(LINK_KM.least, LINK_KM.most, 'km')
      .default(USUAL_SITE.km)
      .meta({ description: 'Length of the link, km' }),
  }),
] as const;
