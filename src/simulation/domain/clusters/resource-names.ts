/** The Windows names of resources, which scripts need. The console uses shorter ones. */
import type { ResourceType } from '../records/groups.ts';

/** An object without a type is not a resource, and keeps its name. */
export const windowsName = ({ name, type }: { name: string; type?: ResourceType }): string => {
  if (type?.startsWith('Virtual Machine')) return `Virtual Machine ${name}`;
  if (type === 'Network Name') return 'Cluster Name';
  return type === 'File Share Witness' || type === 'Cloud Witness' ? type : name;
};

type Disk = { name: string; diskNumber?: number | undefined; volumeNumber?: number | undefined };

/** The name that a LUN has, or would have, as a disk of a cluster (R-1956). */
export const clusterDiskName = ({ name, diskNumber }: Disk): string =>
  diskNumber ? `Cluster Disk ${diskNumber}` : `Disk ${name}`;

/** Where every node finds a Cluster Shared Volume. */
export const sharedFolder = ({ name, volumeNumber }: Disk): string =>
  `C:\\ClusterStorage\\${volumeNumber ? `Volume${volumeNumber}` : name}`;
