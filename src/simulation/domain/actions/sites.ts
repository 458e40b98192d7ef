import { LINK_KM, DEFAULT_SITE } from '../sites/new-site.ts';
import { LARGEST } from '../versions/versions.ts';
import { flag, id, labeled, text, whole, type Actions } from './field.ts';
import { LINK_SPEEDS } from './storage.ts';

const REPLICATION_LABELS = {
  synchronous: 'Synchronous',
  asynchronous: 'Asynchronous',
  scheduled: 'Every hour',
};

export const SITE_ACTIONS = {
  addSite: {
    on: 'cluster',
    path: 'sites',
    summary:
      'Add site: the cluster gets nodes in a second site, with a domain controller and a copy of its arrays. Its witness becomes a file share in a third place. A failover is possible once the first copy is complete',
    fields: {
      name: text('newName', {
        creates: 'site',
        defaultValue: DEFAULT_SITE.name,
        title: 'New site',
        description: 'Its hosts and arrays are named after it',
      }),
      firstSite: text('newName', {
        creates: 'site',
        defaultValue: DEFAULT_SITE.firstSite,
        title: 'Present site',
        description: 'A name for the site of all present hardware',
      }),
      hosts: whole([1, LARGEST.nodes], {
        title: 'Hosts',
        description: 'New nodes, which are like the present ones',
        orNull: 'as many as the cluster has',
      }),
      replication: labeled(REPLICATION_LABELS, {
        defaultValue: DEFAULT_SITE.replication,
        description: 'Synchronous replication loses no work, but each write waits for the other site',
      }),
      mbits: whole(LINK_SPEEDS, {
        unit: 'Mbit/s',
        defaultValue: DEFAULT_SITE.mbits,
        title: 'Link speed',
        description: 'In Mbit/s',
      }),
      km: whole([LINK_KM.min, LINK_KM.max], {
        unit: 'km',
        defaultValue: DEFAULT_SITE.km,
        title: 'Distance',
        description: 'In km',
      }),
    },
  },
  failOverSite: {
    on: 'site',
    path: 'failover',
    summary:
      'Fail over site: the copies of its LUNs become writable in the other site, and its virtual machines start there in order',
    fields: {
      to: id('site', { title: 'Target site', orNull: 'the site that has the copies' }),
      forced: flag({
        defaultValue: false,
        title: 'Forced',
        description:
          'For a site that is lost: quorum is forced if needed, and writes that the copies lack are lost',
      }),
      updateDns: flag({
        defaultValue: true,
        title: 'Update addresses and DNS',
        description: 'Matters only if the virtual machines get another subnet in the target site',
      }),
    },
  },
  updateSiteAddresses: {
    on: 'site',
    path: 'update-addresses',
    summary:
      'Update addresses and DNS: guests with an address from another site get a new one, which clients find after 20 minutes',
  },
} as const satisfies Actions;

export type SiteJob = keyof typeof SITE_ACTIONS;
