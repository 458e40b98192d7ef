/** Schema of sites and their links. */
import { z } from 'zod';
import { LINK_KM } from '../../domain/sites/new-site.ts';
import { LIMITS } from '../limits.ts';
import { assumed } from './assumed-schema.ts';
import { listSchema, measureSchema, name } from './fields.ts';

const MAX_LINKS = (LIMITS.sites * (LIMITS.sites - 1)) / 2;

export const inSite = name.optional().meta({ description: 'The site in which it stands' });

const site = z.strictObject({
  name,
  assumed,
  own: z
    .boolean()
    .meta({ description: 'The company has this place anyway, so its hosts pay no rent for a site' })
    .optional(),
  fileServers: listSchema(name, 64).default([]).meta({
    description: 'The servers of file share witnesses that stand in this site: FS1 for \\\\FS1\\Witness',
  }),
});

const siteLink = z.strictObject({
  name,
  assumed,
  between: listSchema(name, 2, 2).meta({ description: 'The two sites that it connects' }),
  mbits: measureSchema(1, 100_000, 'Mbit/s').meta({ description: 'Bandwidth, Mbit/s' }),
  km: measureSchema(LINK_KM.min, LINK_KM.max, 'km').meta({ description: 'Length of the line, km' }),
});

export const siteFields = {
  sites: listSchema(site, LIMITS.sites).optional().meta({
    description: 'Buildings with their own power and lines; every host and array then names its site',
  }),
  siteLinks: listSchema(siteLink, MAX_LINKS).optional().meta({
    description: 'Lines between sites; two sites without one reach each other over lines that do not fail',
  }),
};
