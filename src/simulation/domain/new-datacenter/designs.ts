/** The four designs that New datacenter offers as pictures. Each stands for several values of the whole form. */
import { POOL_SERVERS } from '../pools/layouts.ts';
import { can, VERSIONS, versionWith } from '../versions/versions.ts';
import { shortVersionName } from '../versions/other-versions.ts';
import { hardwareOffersFor } from './offers.ts';
import { defaultPool } from './pool.ts';
import { hasReplicaSite, maxHostsPerSite, recommendedQuorum, siteCount, type FormValues } from './values.ts';

export const NEW_DESIGNS = ['array', 'pool', 'sites', 'replica'] as const;
export type NewDesign = (typeof NEW_DESIGNS)[number];

type Size = Pick<FormValues, 'os' | 'hosts'>;

/** Bare hosts have no design yet. */
export const newDesignOf = (values: FormValues): NewDesign | undefined => {
  if (values.bare) return undefined;
  if (hasReplicaSite(values)) return 'replica';
  if (values.pool) return 'pool';
  return siteCount(values) > 1 ? 'sites' : 'array';
};

const FEATURES = { array: null, pool: 'storagePools', sites: null, replica: 'replica' } as const;

/** Returns why a version or a number of hosts rules a design out. */
export const whyNotDesign = (design: NewDesign, { os, hosts }: Size): string | undefined => {
  const feature = FEATURES[design];
  if (feature && !can(os, feature)) return `Requires ${shortVersionName(versionWith(feature))} or later`;
  if (design === 'pool' && hosts > POOL_SERVERS.max) return `At most ${POOL_SERVERS.max} hosts`;
  const perSite = maxHostsPerSite({ os, secondSite: 'synchronous' });
  return design === 'sites' && hosts > perSite ? `At most ${perSite} hosts per site` : undefined;
};

const SECOND_SITE = { array: 'none', pool: 'none', sites: 'synchronous', replica: 'replicaHost' } as const;

/** Also resets the witness and the volumes, which the previous design may have forced. */
export const toDesign = (
  design: NewDesign,
  { os, hosts, pool }: Size & Pick<FormValues, 'pool'>,
): Partial<FormValues> => ({
  bare: undefined,
  pool: design === 'pool' ? (pool ?? defaultPool(hosts)) : undefined,
  secondSite: SECOND_SITE[design],
  quorum: recommendedQuorum(hosts, os),
  volumes: hardwareOffersFor(os).defaultValue.volumes,
});

/** Returns the change to another version or number of hosts, with the nearest design if it rules out the present one. */
export const toSize = (values: FormValues, change: Partial<Size>): Partial<FormValues> => {
  const os = change.os ?? values.os;
  const size = { os, hosts: Math.min(change.hosts ?? values.hosts, VERSIONS[os].nodes) };
  const design = newDesignOf(values);
  if (!design || !whyNotDesign(design, size)) return size;
  const keepsSites = design === 'replica' && !whyNotDesign('sites', size);
  return { ...size, ...toDesign(keepsSites ? 'sites' : 'array', size) };
};
