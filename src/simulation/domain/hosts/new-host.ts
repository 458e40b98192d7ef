/** The limits and defaults of an added host, shared by the dialog and the action. */
import { DEFAULT_OS, type ClusterOs } from '../versions/cluster-os.ts';
import { canCluster, MAX_STANDARD_MB, type Edition } from '../versions/limits.ts';
import { nameKey } from '../names.ts';
import { LARGEST, VERSIONS } from '../versions/versions.ts';

/** The same as for the hosts of a datacenter file. */
export const HOST_LIMITS = {
  ramMB: [1_024, LARGEST.hostMB],
  logicalCpus: [1, LARGEST.hostCpus],
  adapters: 32,
} as const;

export const maxHostMB = (edition: Edition, os: ClusterOs): number =>
  canCluster(edition, os) ? VERSIONS[os].hostMB : MAX_STANDARD_MB;

export const maxHostCpus = (os: ClusterOs): number => VERSIONS[os].hostCpus;

/**
 * Returns the version for a new host that is modeled on `host`. A spare host in a file often names none, and is meant
 * for the first cluster.
 */
export const osLike = (
  host: { readonly os: ClusterOs | null; readonly cluster: string | null },
  clusters: readonly { readonly id: string; readonly os: ClusterOs }[],
): ClusterOs =>
  clusters.find(({ id }) => id === host.cluster)?.os ?? host.os ?? clusters.at(0)?.os ?? DEFAULT_OS;

/** Returns the first free name that counts on from another one: HVNODE05 after HVNODE04, SPARE2 after SPARE. */
export const nameAfter = (name: string, taken: readonly string[]): string => {
  const keys = new Set(taken.map(nameKey));
  const [, stem, digits] = /^(.*?)(\d{0,6})$/su.exec(name)!;
  for (let n = Number(digits || 1) + 1; ; n += 1) {
    const next = stem.slice(0, 56) + String(n).padStart(digits.length, '0');
    if (!keys.has(nameKey(next))) return next;
  }
};
