/**
 * Which Windows Server the nodes of a cluster run; what only the later one can do asks for it by name. R2 is taken to
 * have Service Pack 1.
 */
export type ClusterOs = '2008' | '2008R2';

export const OS_NAMES: Record<ClusterOs, string> = {
  '2008': 'Windows Server 2008',
  '2008R2': 'Windows Server 2008 R2',
};

/** What a host runs: as its cluster does, unless it was installed with the other one. Outside of clusters it is its own, or else 2008. */
export const hostOs = (
  { otherOs, os: own }: { otherOs: boolean; os?: ClusterOs | null },
  cluster: { os: ClusterOs } | null | undefined,
): ClusterOs => {
  const os = cluster?.os ?? own ?? '2008';
  if (!otherOs) return os;
  return os === '2008' ? '2008R2' : '2008';
};
