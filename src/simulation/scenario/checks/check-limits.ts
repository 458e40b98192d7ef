/** Checks the limits of hosts: those of their edition, of Hyper-V and of their processors. */
import { DEFAULT_OS, OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { canCluster, maxHostVcpus, maxRunningVms, MAX_STANDARD_MB } from '../../domain/versions/limits.ts';
import { counted } from '../../domain/text/listed.ts';
import { VERSIONS } from '../../domain/versions/versions.ts';
import { checkSizes, versionOfHost } from './check-sizes.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type Host = DatacenterFile['hosts'][number];

const checkEdition = (
  { name, edition, ramMB }: Host,
  i: number,
  index: FileIndex,
  report: ReportProblem,
): void => {
  if (canCluster(edition, versionOfHost(index, name))) return;
  const cluster = index.clusterOf.get(name);
  if (cluster !== undefined)
    report(
      ['hosts', i, 'edition'],
      `${name} is a node of ${cluster}, but Windows Server 2008 Standard does not include failover clustering.`,
      'Choose Enterprise or Datacenter, or remove the host from the cluster.',
    );
  if (ramMB > MAX_STANDARD_MB)
    report(
      ['hosts', i, 'ramMB'],
      `${name} has ${ramMB} MB of memory, but Windows Server 2008 Standard supports at most ${MAX_STANDARD_MB} MB.`,
      'Choose Enterprise or Datacenter, or reduce the memory.',
    );
};

const checkLoad = (
  host: Host,
  i: number,
  file: DatacenterFile,
  index: FileIndex,
  report: ReportProblem,
): void => {
  const { name, logicalCpus } = host;
  const cluster = index.clusters.get(index.clusterOf.get(name) ?? '');
  const os = versionOfHost(index, name) ?? DEFAULT_OS;
  const { hostCpus } = VERSIONS[os];
  if (cluster !== undefined && logicalCpus > hostCpus)
    report(
      ['hosts', i, 'logicalCpus'],
      `${name} has ${logicalCpus} logical processors, but Hyper-V in ${OS_NAMES[os]} supports at most ${hostCpus}.`,
      `Enter ${hostCpus} or fewer, or change the "os" of the cluster to a later version.`,
    );
  const running = file.vms.filter(({ on, state }) => on === name && state === 'running');
  const limit = maxRunningVms(host, os);
  if (running.length > limit)
    report(
      ['hosts', i, 'name'],
      `${running.length} virtual machines are running on ${name}, which supports at most ${limit}.`,
      'Move some of them to other hosts, or set their "state" to "off".',
    );
  const vcpus = running.reduce((sum, vm) => sum + vm.vcpus, 0);
  if (vcpus > maxHostVcpus(logicalCpus, os))
    report(
      ['hosts', i, 'logicalCpus'],
      `The running virtual machines on ${name} have ${vcpus} virtual processors. With ${counted(logicalCpus, 'logical processor')}, the host can run at most ${maxHostVcpus(logicalCpus, os)}.`,
      VERSIONS[os].hostVcpus === null
        ? 'Give the host more logical processors, or move some virtual machines to other hosts.'
        : 'Move some virtual machines to other hosts.',
    );
};

export const checkLimits = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  checkSizes(file, index, report);
  const byHost = Map.groupBy(file.vms, ({ on }) => on);
  file.hosts.forEach((host, i) => {
    checkEdition(host, i, index, report);
    checkLoad(host, i, { ...file, vms: byHost.get(host.name) ?? [] }, index, report);
  });
  file.vms.forEach(({ on, ramMB, name }, i) => {
    const edition = index.hosts.get(on)?.edition;
    if (edition && !canCluster(edition, versionOfHost(index, on)) && ramMB > MAX_STANDARD_MB)
      report(
        ['vms', i, 'ramMB'],
        `${name} has ${ramMB} MB of memory. On Windows Server 2008 Standard, a virtual machine can have at most ${MAX_STANDARD_MB} MB.`,
        'Reduce the memory, or choose another edition for the host.',
      );
  });
};
