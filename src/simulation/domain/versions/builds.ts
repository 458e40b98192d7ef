import type { ClusterOs } from './cluster-os.ts';

/** The version and build numbers of each Windows Server. */
export const BUILDS: Record<ClusterOs, { major: number; minor: number; build: number }> = {
  '2008': { major: 6, minor: 0, build: 6001 },
  '2008R2': { major: 6, minor: 1, build: 7601 },
  '2012R2': { major: 6, minor: 3, build: 9600 },
  '2016': { major: 10, minor: 0, build: 14393 },
  '2019': { major: 10, minor: 0, build: 17763 },
  '2022': { major: 10, minor: 0, build: 20348 },
  '2025': { major: 10, minor: 0, build: 26100 },
};
