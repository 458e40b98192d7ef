/** Reports settings and file shares that need a later version of Windows Server than their cluster has. */
import { OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { CLUSTER_RESILIENCY, definedSettingsOf, GROUP_RESILIENCY } from '../../domain/clusters/resiliency.ts';
import { can, versionWith } from '../../domain/versions/versions.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { NEEDS_RESILIENCY } from '../schema/resiliency-schema.ts';

export const checkResiliency = (
  { clusters, vms }: DatacenterFile,
  index: FileIndex,
  report: ReportProblem,
): void => {
  clusters.forEach((cluster, i) => {
    if (can(cluster.os, 'isolation')) return;
    for (const field in definedSettingsOf(CLUSTER_RESILIENCY, cluster))
      report(['clusters', i, field], ...NEEDS_RESILIENCY);
  });
  vms.forEach((vm, i) => {
    const os = index.clusters.get(index.clusterOf.get(vm.on) ?? '')?.os;
    if (!can(os, 'isolation'))
      for (const field in definedSettingsOf(GROUP_RESILIENCY, vm))
        report(['vms', i, field], ...NEEDS_RESILIENCY);
    const share = vm.luns.findIndex((lun) => index.luns.get(lun)?.kind === 'smb');
    if (share >= 0 && os !== undefined && !can(os, 'smbStorage'))
      report(
        ['vms', i, 'luns', share],
        `${vm.luns[share]} is an SMB share, which needs ${OS_NAMES[versionWith('smbStorage')]} or later.`,
        'Change the "os" of the cluster, or the "kind" of the LUN.',
      );
  });
};
