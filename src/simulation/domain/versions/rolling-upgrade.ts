/** Which version a host or cluster can be upgraded to, and what mixed mode is (R-2000 to R-2008). */
import { OS_KEYS, type ClusterOs } from './cluster-os.ts';
import { can } from './versions.ts';

/** The ClusterFunctionalLevel of each version. Earlier versions have no such property. */
export const FUNCTIONAL_LEVELS: Partial<Record<ClusterOs, number>> = {
  '2012R2': 8,
  '2016': 9,
  '2019': 10,
  '2022': 11,
  '2025': 12,
};

/** Returns the versions that rolling upgrades lead to, one round each. */
export const laterVersions = (os: ClusterOs): ClusterOs[] =>
  can(os, 'rollingUpgrade') ? OS_KEYS.slice(OS_KEYS.indexOf(os) + 1) : [];

/** Returns the only other version that a cluster of `os` accepts on its nodes. */
export const nextVersion = (os: ClusterOs): ClusterOs | undefined => laterVersions(os).at(0);

/** The time that Setup takes. It is our own estimate, and the user can change it. */
export const INSTALL_MINUTES = { defaultValue: 60, range: [1, 240] } as const;

/** Microsoft advises ending mixed mode within this time. */
export const MIXED_MODE_DAYS = 28;
