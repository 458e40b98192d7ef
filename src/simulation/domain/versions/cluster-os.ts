/** The versions of Windows Server, oldest first; versions.ts says what each can do. R2 is taken to have Service Pack 1. */
export type ClusterOs = '2008' | '2008R2' | '2012R2' | '2016' | '2019' | '2022' | '2025';

export const OS_KEYS = [
  '2008',
  '2008R2',
  '2012R2',
  '2016',
  '2019',
  '2022',
  '2025',
] as const satisfies readonly ClusterOs[];

/** The version of a cluster or host whose file names none. */
export const DEFAULT_OS: ClusterOs = '2008';

export const OS_NAMES: Record<ClusterOs, string> = {
  '2008': 'Windows Server 2008',
  '2008R2': 'Windows Server 2008 R2',
  '2012R2': 'Windows Server 2012 R2',
  '2016': 'Windows Server 2016',
  '2019': 'Windows Server 2019',
  '2022': 'Windows Server 2022',
  '2025': 'Windows Server 2025',
};

/** The same without "Windows Server". */
export const OS_YEARS: Record<ClusterOs, string> = {
  '2008': '2008',
  '2008R2': '2008 R2',
  '2012R2': '2012 R2',
  '2016': '2016',
  '2019': '2019',
  '2022': '2022',
  '2025': '2025',
};

/**
 * For each version, one that cannot share a cluster with it. A host that was installed wrongly runs this one. From 2016
 * on it is not the version just before, which a rolling upgrade would allow.
 */
export const UNFIT_OS: Record<ClusterOs, ClusterOs> = {
  '2008': '2008R2',
  '2008R2': '2008',
  '2012R2': '2008R2',
  '2016': '2008R2',
  '2019': '2012R2',
  '2022': '2016',
  '2025': '2019',
};

/** Whether a node runs a newer version than the functional level of its cluster, which is then in mixed mode. */
export const isAhead = ({ os }: { os?: ClusterOs | null | undefined }, cluster: { os: ClusterOs }): boolean =>
  OS_KEYS.indexOf(os ?? DEFAULT_OS) > OS_KEYS.indexOf(cluster.os);

/**
 * Returns the version that is installed on a host: that of its cluster unless the host is ahead of it, or else its own
 * or the default. A wrongly installed host (`otherOs`) runs the `UNFIT_OS` of its cluster's.
 */
export const hostOs = (
  { otherOs, os: own }: { otherOs: boolean; os?: ClusterOs | null | undefined },
  cluster: { os: ClusterOs } | null | undefined,
): ClusterOs => {
  const os = cluster?.os ?? own ?? DEFAULT_OS;
  if (otherOs) return UNFIT_OS[os];
  return isAhead({ os: own }, { os }) ? own! : os;
};
