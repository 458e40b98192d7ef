/** Separate from `guest-cluster-text.ts`, because the first grid has to wait for this file to load. */
import type { GuestCluster } from '../../../../simulation/domain/clusters/guest-clusters.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';

/** Returns the role of a virtual machine in its guest cluster: "active", "passive" or the application's phase. */
export const roleText = (cluster: GuestCluster | undefined, vm: VmId): string => {
  if (!cluster) return '';
  const { application } = cluster;
  if (application.kind === 'offline' || application.on !== vm) return 'passive';
  return application.kind === 'online' ? 'active' : application.kind;
};
