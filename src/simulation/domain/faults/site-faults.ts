/** Faults of sites, and of the links between them. */
import type { SiteId, SiteLinkId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

export type SiteFaults = {
  siteLoss: { site: SiteId };
  siteLinkLoss: { siteLink: SiteLinkId };
};

export const SITE_FAULTS: CatalogueOf<SiteFaults> = {
  siteLoss: {
    label: 'A site loses power',
    inject: 'Take down a site',
    heal: 'Restore the site',
    cause: '{site} [was|were] lost',
    repair: 'Restore {site}',
    back: ['is back', 'are back'],
    rule: 'R-1141',
    fields: { site: { is: 'site', label: 'Site' } },
  },
  siteLinkLoss: {
    label: 'Link between sites cut',
    inject: 'Cut the link between sites',
    heal: 'Repair the link',
    cause: '{siteLink} [was|were] cut',
    repair: 'Repair {siteLink}',
    rule: 'R-1142',
    fields: { siteLink: { is: 'siteLink', label: 'Link' } },
  },
};
