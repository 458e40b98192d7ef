/** When the support of the versions on imported hosts ends. */
import type { Survey } from './analysis.ts';
import { evidenceOf } from './origins.ts';
import { supportFor } from '../../../simulation/domain/versions/support.ts';

/** Returns the end of support for each version that the hosts of a cluster run, the earliest first. */
export const supportOf = (survey: Survey, cluster: string | null) =>
  evidenceOf(survey, cluster, 'product')
    .flatMap(({ product, hosts = [] }) => (product ? { ...supportFor(product), hosts } : []))
    .toSorted((a, b) => +(a.endsOn > b.endsOn) - +(a.endsOn < b.endsOn));
