/** Sites and their links in the API. */
import { NAME_PATTERN, NAME_RULE } from '../../domain/names.ts';
import type { Site, SiteLink } from '../../domain/records/sites.ts';
import { LINK_MBITS } from '../../domain/replication/actions.ts';
import { REPLICATION_KINDS } from '../../domain/replication/replication.ts';
import type { FailoverOutcome, SiteFailover } from '../../domain/sites/failover.ts';
import { LINK_KM, USUAL_SITE } from '../../domain/sites/new-site.ts';
import { LARGEST } from '../../domain/versions.ts';
import { missingDisks } from './copy-loss.ts';
import { clusterId, jobId, simMs, siteId, siteLinkId, vmId } from './ids.ts';
import { newName } from './names.ts';
import { shows, whole, z } from './schema.ts';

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

const siteSchema = shows<
  Omit<Site, 'failover'> & { failover: (FailoverOutcome & Pick<SiteFailover, 'job'>) | null }
>()({
  id: siteId,
  name: z.string(),
  fileServers: z.array(z.string()).meta({ description: 'Servers of file share witnesses in this site' }),
  down: z.boolean().meta({ description: 'The site is lost: it has no power, and its lines are dead' }),
  failover: outcomeSchema
    .extend({ job: jobId })
    .nullable()
    .meta({ description: 'The running or the last failover away from this site' }),
}).meta({ id: 'Site' });

const siteLinkSchema = shows<SiteLink>()({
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

const failoverBody = z.strictObject({
  to: siteId.nullable().default(null).meta({
    title: 'Target site',
    description: 'null: the site that has the copies',
  }),
  forced: z.boolean().default(false).meta({
    title: 'Forced',
    description:
      'For a site that is lost: quorum is forced if needed, and writes that the copies lack are lost',
  }),
  updateDns: z.boolean().default(true).meta({
    title: 'Update addresses and DNS',
    description: 'Matters only if the virtual machines get another subnet in the target site',
  }),
});

const siteName = newName(63).regex(NAME_PATTERN, { error: `a name: ${NAME_RULE}` });

const newSiteBody = z.strictObject({
  name: siteName
    .default(USUAL_SITE.name)
    .meta({ title: 'New site', description: 'Its hosts and arrays are named after it' }),
  firstSite: siteName
    .default(USUAL_SITE.firstSite)
    .meta({ title: 'Present site', description: 'A name for the site of all present hardware' }),
  hosts: whole(1, LARGEST.nodes).nullable().default(null).meta({
    title: 'Hosts',
    description: 'New nodes, which are like the present ones; null: as many as the cluster has',
  }),
  replication: z
    .enum(REPLICATION_KINDS)
    .default(USUAL_SITE.replication)
    .meta({
      description: 'Synchronous replication loses no work, but each write waits for the other site',
      'x-words': { synchronous: 'Synchronous', asynchronous: 'Asynchronous', scheduled: 'Every hour' },
    }),
  mbits: whole(LINK_MBITS.least, LINK_MBITS.most)
    .default(USUAL_SITE.mbits)
    .meta({ title: 'Link speed', description: 'In Mbit/s' }),
  km: whole(LINK_KM.least, LINK_KM.most)
    .default(USUAL_SITE.km)
    .meta({ title: 'Distance', description: 'In km' }),
});

/** What the catalogue of actions does not say. */
export const SITE_DETAILS = {
  addSite: {
    summary:
      'Add site: the cluster gets nodes in a second site, with a domain controller and a copy of its arrays. Its witness becomes a file share in a third place. A failover is possible once the first copy is complete',
    body: newSiteBody,
  },
  failOverSite: {
    summary:
      'Fail over site: the copies of its LUNs become writable in the other site, and its virtual machines start there in order',
    body: failoverBody,
  },
  updateSiteAddresses: {
    summary:
      'Update addresses and DNS: guests with an address from another site get a new one, which clients find after 20 minutes',
  },
} as const;

/** The arguments as the journal stores them. */
export const siteArgs = {
  addSite: z.object({ cluster: clusterId, ...newSiteBody.shape }),
  failOverSite: z.object({ site: siteId, ...failoverBody.shape }),
  updateSiteAddresses: z.object({ site: siteId }),
};
