import type { ClusterOs } from '../versions/cluster-os.ts';
import { can } from '../versions/versions.ts';

/** Returns the words on the logo that Microsoft requires of the servers of a cluster (BP-03). */
export const logoName = (os: ClusterOs): string =>
  can(os, 'certifiedLogo') ? 'Certified for Windows Server' : 'Designed for Windows';
