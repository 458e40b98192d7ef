/** Sites and their links in the API. */
import type { Site, SiteLink } from '../../simulation/domain/records/sites.ts';
import type { FailoverOutcome, SiteFailover } from '../../simulation/domain/sites/failover.ts';
import { missingDisks } from './copy-loss.ts';
import { jobId, simMs, siteId, siteLinkId, vmId } from './ids.ts';
import { entitySchema, z } from './schema.ts';

export const outcomeSchema = z
  .object({
    to: siteId,
    forced: z.boolean(),
    startedAt: simMs,
    endedAt: simMs.nullable(),
    failure: z.string().nullable().meta({ description: 'Why it was given up' }),
    vms: z.array(vmId).meta({ description: 'The virtual machines that are to run again' }),
    leftOff: z.array(vmId).meta({ description: 'Virtual machines that no node could start' }),
    unreached: z
      .array(vmId)
      .meta({ description: 'Virtual machines that were started but are not available' }),
    missingDisks,
    workLostMs: simMs.nullable().meta({
      description: 'The time whose writes the copies lacked (RPO); null: no copy was made writable',
    }),
    downSince: simMs.nullable().meta({ description: 'When the first virtual machine became unavailable' }),
    availableAt: simMs
      .nullable()
      .meta({ description: 'When the last virtual machine was available; minus downSince, this is the RTO' }),
    twoTruths: z
      .object({ site: siteId, since: simMs, until: simMs.nullable() })
      .nullable()
      .meta({ description: 'Both sites ran the virtual machines, and the work done in this one is lost' }),
  })
  .meta({ id: 'FailoverOutcome' });

const siteSchema = entitySchema<
  Omit<Site, 'failover'> & { failover: (FailoverOutcome & Pick<SiteFailover, 'job'>) | null }
>()({
  id: siteId,
  name: z.string(),
  fileServers: z.array(z.string()).meta({ description: 'Servers of file share witnesses in this site' }),
  down: z.boolean().meta({ description: 'The site is lost: it has no power, and its lines are dead' }),
  damage: z.literal('destroyed').optional(),
  failover: outcomeSchema
    .extend({ job: jobId })
    .nullable()
    .meta({ description: 'The running or the last failover away from this site' }),
}).meta({ id: 'Site' });

const siteLinkSchema = entitySchema<SiteLink>()({
  id: siteLinkId,
  name: z.string(),
  between: z.tuple([siteId, siteId]),
  mbits: z.number().meta({ description: 'Bandwidth, in Mbit/s' }),
  km: z.number(),
  cut: z.boolean().meta({ description: 'The line is cut; it also carries nothing while a site is down' }),
}).meta({ id: 'SiteLink' });

export const SITE_COLLECTIONS = {
  sites: {
    path: '/sites',
    tag: 'Hosts',
    one: 'site',
    what: 'site',
    id: siteId,
    item: siteSchema,
    fields: ['id', 'name', 'down'],
  },
  siteLinks: {
    path: '/site-links',
    tag: 'Networks',
    one: 'siteLink',
    what: 'link between sites',
    id: siteLinkId,
    item: siteLinkSchema,
    fields: ['id', 'name', 'between', 'cut'],
  },
} as const;
