/** Faults that need a cloud witness. */
import type { ClusterId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

export type CloudFaults = { cloudKeyChanged: { cluster: ClusterId } };

export const CLOUD_FAULTS: CatalogueOf<CloudFaults> = {
  cloudKeyChanged: {
    label: 'Key of the cloud witness changed',
    inject: 'Change the key of the cloud witness',
    heal: 'Update the key in the cluster',
    cause: '{cluster} lost access to [its cloud witness|their cloud witnesses]',
    repair: 'Update the key of the cloud witness of {cluster}',
    rule: 'R-1327',
    fields: { cluster: { is: 'cluster', label: 'Cluster' } },
  },
};
