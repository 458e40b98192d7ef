/** Schema of sites and their links. */
import { z } from 'zod';
import { LINK_KM } from '../../domain/sites/new-site.ts';
import { assumed } from './assumed-schema.ts';
import { listSchema, measureSchema, name } from './fields.ts';

const MAX_SITES = 8;
const MAX_LINKS = (MAX_SITES * (MAX_SITES - 1)) / 2;

export const inSite = name.optional().meta({ description: 'The site in which it stands' });

const site = z.strictObject({
  name,
  assumed,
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
  sites: listSchema(site, MAX_SITES).optional().meta({
    description: 'Buildings with their own power and lines; every host and array then names its site',
  }),
  siteLinks: listSchema(siteLink, MAX_LINKS).optional().meta({
    description: 'Lines between sites; two sites without one reach each other over lines that do not fail',
  }),
};
