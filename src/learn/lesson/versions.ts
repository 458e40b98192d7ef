/**
 * Adapts a lesson's datacenter to another version. Unlike the version in the top bar, which never changes a design,
 * this builds what an administrator of that time would have built.
 */
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import { can, VERSIONS } from '../../simulation/domain/versions/versions.ts';

type Entry = { name: string; [field: string]: unknown };

/** The file as it is written, so a setting that is left out gets the default of the version. */
export type LessonFile = {
  hosts: (Entry & { logicalCpus?: number })[];
  arrays?: (Entry & { luns: Entry[] })[];
  clusters?: (Entry & { nodes: string[] })[];
  vms?: (Entry & { guest: string; vcpus: number; ramMB: number; diskMB: number; luns: string[] })[];
  [field: string]: unknown;
};

/** Gives each virtual machine on a shared volume a LUN of its own. */
const withoutSharedVolumes = ({ arrays = [], vms = [] }: LessonFile) => {
  for (const array of arrays) {
    const shared = array.luns.filter(({ kind }) => kind === 'csv');
    array.luns = array.luns.filter((lun) => !shared.includes(lun));
    for (const vm of vms.filter(({ luns }) => shared.some(({ name }) => name === luns[0]))) {
      vm.luns = [`LUN-${vm.name.replace('VM-', '')}`];
      array.luns.push({ name: vm.luns[0], sizeMB: vm.diskMB + 2 * vm.ramMB + 10_240 });
    }
  }
};

/** Adapts guests, processors and volumes to what `os` can run. */
export const fileOn = (original: LessonFile, os: ClusterOs): LessonFile => {
  const file = structuredClone(original);
  const { hosts, clusters = [], vms = [] } = file;
  const { hostCpus, vmCpus } = VERSIONS[os];
  for (const cluster of clusters) cluster.os = os;
  for (const host of hosts) {
    if (host.os || !clusters.some(({ nodes }) => nodes.includes(host.name))) host.os = os;
    if (host.logicalCpus) host.logicalCpus = Math.min(host.logicalCpus, hostCpus);
  }
  for (const vm of vms) vm.vcpus = Math.min(vm.vcpus, vmCpus);
  if (!can(os, 'affinityRules'))
    for (const vm of vms) vm.guest = vm.guest.endsWith('-core') ? 'windows-2008-core' : 'windows-2008-full';
  if (!can(os, 'sharedVolumes')) withoutSharedVolumes(file);
  if (!can(os, 'loadBalancing')) for (const cluster of clusters) delete cluster.roleSettings;
  return file;
};
