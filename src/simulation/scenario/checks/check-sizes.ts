/** Checks the sizes of clusters, hosts and virtual machines against the limits of their version. */
import { DEFAULT_OS, OS_NAMES, type ClusterOs } from '../../domain/versions/cluster-os.ts';
import { grouped } from '../../domain/text/ranges.ts';
import { newestVersionOf, VERSIONS, versionWith } from '../../domain/versions/versions.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type Size = [path: (string | number)[], value: number | null | undefined, max: number];

/** Returns the version of a host's cluster, or else the version that the host names. */
export const versionOfHost = (index: FileIndex, host: string): ClusterOs | undefined =>
  index.clusters.get(index.clusterOf.get(host) ?? '')?.os ?? index.hosts.get(host)?.os;

const checkAll = (os: ClusterOs, sizes: readonly Size[], report: ReportProblem): void => {
  for (const [path, value, limit] of sizes)
    if ((value ?? 0) > limit)
      report(
        path,
        `The value is ${value}, but ${OS_NAMES[os]} supports at most ${grouped(limit)}.`,
        `Enter ${limit} or less, or choose a later "os".`,
      );
};

const sizesOfVm = (vm: DatacenterFile['vms'][number], i: number, os: ClusterOs): Size[] => {
  const { vmMB, vmCpus, diskMB } = VERSIONS[os];
  return [
    [['vms', i, 'ramMB'], vm.ramMB, vmMB],
    [['vms', i, 'dynamicMemory', 'maximumMB'], vm.dynamicMemory?.maximumMB, vmMB],
    [['vms', i, 'dynamicMemory', 'demandMB'], vm.dynamicMemory?.demandMB, vmMB],
    [['vms', i, 'vcpus'], vm.vcpus, vmCpus],
    [['vms', i, 'diskMB'], vm.diskMB, diskMB],
    ...vm.disks.map(({ sizeMB }, n): Size => [['vms', i, 'disks', n, 'sizeMB'], sizeMB, diskMB]),
  ];
};

export const checkSizes = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  file.clusters.forEach(({ name, os, nodes }, i) => {
    if (nodes.length > VERSIONS[os].nodes)
      report(
        ['clusters', i, 'nodes'],
        `${name} has ${nodes.length} nodes, but ${OS_NAMES[os]} supports at most ${VERSIONS[os].nodes}.`,
        'Remove some nodes, or choose a later "os".',
      );
  });
  // A spare host without a version is meant for one of the clusters.
  const newest = newestVersionOf(file.clusters);
  file.hosts.forEach(({ name, ramMB, logicalCpus }, i) => {
    const os = versionOfHost(index, name) ?? newest;
    // Outside clusters, any host may have as many processors as 2008 R2 supports.
    const lenient = versionWith('coreParking', os);
    checkAll(os, [[['hosts', i, 'ramMB'], ramMB, VERSIONS[os].hostMB]], report);
    if (!index.clusterOf.has(name))
      checkAll(lenient, [[['hosts', i, 'logicalCpus'], logicalCpus, VERSIONS[lenient].hostCpus]], report);
  });
  file.vms.forEach((vm, i) => {
    const os = versionOfHost(index, vm.on) ?? DEFAULT_OS;
    checkAll(os, sizesOfVm(vm, i, os), report);
  });
};
