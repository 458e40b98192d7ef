import { GUESTS } from '../../domain/machines/guests.ts';
import { counted, listed } from '../../domain/text/listed.ts';
import { groupLeaders, GROUP_SETTINGS } from '../../domain/storage/lun-sharing.ts';
import { parentMB, vmMemoryMB } from '../../domain/hosts/memory.ts';
import { can, newestVersionOf } from '../../domain/versions/versions.ts';
import { layDisks } from '../../domain/machines/virtual-disks.ts';
import { DEFAULT_OS, OS_NAMES } from '../../domain/versions/cluster-os.ts';
import { guestVcpus } from '../../domain/versions/limits.ts';
import { versionOfHost } from './check-sizes.ts';
import { checkDisks } from './check-disks.ts';
import { checkKnown, checkUnique } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import type { FieldPath } from '../problems.ts';
import { checkPolicies } from '../schema/policies.ts';
import { isFrom2012 } from '../../domain/machines/guest-abilities.ts';
import { vmVersionsOn } from '../../domain/machines/vm-versions.ts';
import { memoryFileAtStartMB } from '../../domain/machines/start-space.ts';

type Vm = DatacenterFile['vms'][number];
type Check = (vm: Vm, i: number, index: FileIndex, report: ReportProblem) => void;

const checkPlacement: Check = (vm, i, index, report) => {
  const path = ['vms', i, 'on'];
  if (!checkKnown(vm.on, index.hosts, 'host', path, report)) return;
  const clustered = index.clusterOf.has(vm.on);
  if (index.hosts.get(vm.on)?.power === 'off' && (clustered || vm.state !== 'off'))
    report(
      path,
      clustered
        ? `${vm.name} is on the cluster node ${vm.on}, which is off.`
        : `${vm.name} is ${vm.state}, but its host ${vm.on} is off.`,
      'Choose a host that is on.',
    );
};

const checkProcessors: Check = (vm, i, index, report) => {
  const path = ['vms', i, 'vcpus'];
  const { label } = GUESTS[vm.guest];
  const maxVcpus = guestVcpus(vm.guest, versionOfHost(index, vm.on) ?? DEFAULT_OS);
  if (vm.vcpus > maxVcpus)
    report(
      path,
      `${label} supports at most ${counted(maxVcpus, 'virtual processor')}.`,
      `Enter at most ${maxVcpus}.`,
    );
  const host = index.hosts.get(vm.on);
  if (host && vm.state !== 'off' && vm.vcpus > host.logicalCpus)
    report(
      path,
      `${vm.name} has more virtual processors than its host ${vm.on} has logical processors.`,
      `Enter ${host.logicalCpus} or fewer.`,
    );
};

const checkMemory: Check = (vm, i, _, report) => {
  if (vm.usedMB !== null && vm.usedMB > vm.ramMB)
    report(
      ['vms', i, 'usedMB'],
      `${vm.usedMB} MB are in use, but only ${vm.ramMB} MB are assigned.`,
      `Enter ${vm.ramMB} or less, or increase "ramMB".`,
    );
  if (vm.dynamicMemory !== null && vm.dynamicMemory.maximumMB < vm.ramMB)
    report(
      ['vms', i, 'dynamicMemory', 'maximumMB'],
      `The maximum RAM is ${vm.dynamicMemory.maximumMB} MB, but the startup RAM is ${vm.ramMB} MB.`,
      `Enter ${vm.ramMB} or more.`,
    );
};

const NEWER_SETTINGS = [
  ['checkHeartbeat', 'guestHeartbeat'],
  ['cpuCompatibility', 'processorCompatibility'],
  ['dynamicMemory', 'dynamicMemory'],
] as const;

/** Reports settings that need a cluster with Windows Server 2008 R2 or later. */
const checkOs: Check = (vm, i, index, report) => {
  const cluster = index.clusterOf.get(vm.on);
  const os = index.clusters.get(cluster ?? '')?.os ?? index.hosts.get(vm.on)?.os;
  for (const [field, capability] of NEWER_SETTINGS) {
    if (!vm[field] || can(os, capability)) continue;
    report(
      ['vms', i, field],
      cluster === undefined
        ? `This setting needs Windows Server 2008 R2 or later, and ${vm.on} runs Windows Server 2008.`
        : `${cluster} runs Windows Server 2008, which does not have this setting.`,
      cluster === undefined
        ? 'Remove this field, or choose a host with a later version.'
        : 'Remove this field, or change the "os" of the cluster to "2008R2" or later.',
    );
  }
};

const checkGeneration: Check = ({ generation, guest, on }, i, index, report) => {
  const host = index.hosts.get(on);
  if (generation !== 2 || host === undefined || host.esx) return;
  const os = index.clusters.get(index.clusterOf.get(on) ?? '')?.os ?? host.os;
  const lacking = isFrom2012(guest) ? (can(os, 'generation2') ? null : on) : GUESTS[guest].label;
  if (lacking === null) return;
  report(
    ['vms', i, 'generation'],
    `Generation 2 needs a host and a guest of Windows Server 2012 R2 or later, and ${lacking} is older.`,
    'Remove this field.',
  );
};

const checkVersion: Check = ({ configurationVersion: version, on }, i, index, report) => {
  const host = index.hosts.get(on);

  if (version === undefined || host === undefined || host.esx) return;
  // A spare host without a version is meant for one of the clusters.
  const os =
    index.clusters.get(index.clusterOf.get(on) ?? '')?.os ??
    host.os ??
    newestVersionOf([...index.clusters.values()]);
  const supported = vmVersionsOn(os);
  if (supported.includes(version)) return;
  report(
    ['vms', i, 'configurationVersion'],
    `${on} runs ${OS_NAMES[os]}, which does not support configuration version ${version}.`,
    supported.length === 0
      ? 'Remove this field.'
      : `Remove this field, or enter one of ${supported.join(', ')}.`,
  );
};

const checkOwners: Check = (vm, i, index, report) => {
  const cluster = index.clusterOf.get(vm.on);
  for (const field of ['preferredOwners', 'possibleOwners'] as const) {
    const seen = new Set<string>();
    vm[field].forEach((owner, n) => {
      const path = ['vms', i, field, n];
      if (!vm.highlyAvailable) report(path, `${vm.name} is not clustered.`, 'Leave the list empty.');
      else if (cluster === undefined) report(path, `${vm.on} is not in a cluster.`, 'Leave the list empty.');
      else if (index.clusterOf.get(owner) !== cluster)
        report(path, `${owner} is not a node of ${cluster}.`, `Choose nodes of ${cluster}.`);
      if (seen.has(owner)) report(path, `${owner} is in the list twice.`, 'List each node only once.');
      seen.add(owner);
    });
  }
  if (vm.state !== 'off' && vm.possibleOwners.length > 0 && !vm.possibleOwners.includes(vm.on))
    report(
      ['vms', i, 'possibleOwners'],
      `${vm.on} owns ${vm.name} at the start, but is not in the list of possible owners.`,
      `Add ${vm.on}.`,
    );
};

const checkStart: Check = (vm, i, index, report) => {
  if (vm.startsWithHost && vm.highlyAvailable && index.clusterOf.has(vm.on))
    report(
      ['vms', i, 'startsWithHost'],
      `${vm.name} is clustered, so the cluster starts it, not the host.`,
      'Remove this field, or set "highlyAvailable" to false.',
    );
};

type Use = { needed: number; vms: string[]; cluster: string | undefined };

/** Checks that each LUN is large enough for all virtual machines on it, and that they are allowed to use it. */
const checkLuns = (
  vm: Vm,
  i: number,
  index: FileIndex,
  uses: Map<string, Use>,
  report: ReportProblem,
): void => {
  const laid = layDisks(vm, (lun) => index.luns.get(lun)?.sizeMB ?? 0);
  vm.luns.forEach((name, n) => {
    const path = ['vms', i, 'luns', n];
    if (!checkKnown(name, index.luns, 'LUN', path, report)) return;
    const witnessOf = index.witnesses.get(name);
    if (witnessOf !== undefined)
      report(
        path,
        `${name} is the witness of ${witnessOf}.`,
        'Choose another LUN. Virtual machines must not use the witness disk.',
      );
    if (vm.luns.indexOf(name) < n) report(path, `${name} is in the list twice.`, 'List each LUN only once.');
    const own = index.clusterOf.get(vm.on);
    const mayShare = vm.highlyAvailable || can(index.clusters.get(own ?? '')?.os, 'volumesWithoutRole');
    const cluster = mayShare ? own : undefined;
    const use = uses.get(name) ?? { needed: 0, vms: [], cluster };
    const kind = index.luns.get(name)?.kind ?? 'plain';
    if (kind !== 'plain' && kind !== 'vmfs') checkShared(name, path, cluster, use, report);
    const os = index.clusters.get(cluster ?? '')?.os;
    if (kind === 'csv' && os !== undefined && !can(os, 'sharedVolumes'))
      report(
        path,
        `${name} is a Cluster Shared Volume, which needs Windows Server 2008 R2 or later, but ${cluster} runs Windows Server 2008.`,
        'Change the "os" of the cluster to "2008R2" or later, or the "kind" of the LUN to "cluster-file-system".',
      );
    use.needed += laid.reduce((sum, disk) => sum + (disk.lun === name ? disk.usedMB : 0), 0);
    if (n === 0) use.needed += memoryFileAtStartMB(vm, versionOfHost(index, vm.on));
    use.vms.push(vm.name);
    uses.set(name, use);
    const size = index.luns.get(name)?.sizeMB ?? 0;
    if (use.needed > size)
      report(
        path,
        `${listed(use.vms)} ${use.vms.length > 1 ? 'need' : 'needs'} ${use.needed} MB on ${name}, which has ${size} MB.`,
        'Make the LUN larger. It needs space for the disks and for the memory of a saved state.',
      );
  });
};

/** Checks the use of a volume that all nodes of a cluster mount. */
const checkShared = (
  name: string,
  path: FieldPath,
  cluster: string | undefined,
  first: Use,
  report: ReportProblem,
): void => {
  if (cluster === undefined)
    report(
      path,
      `${name} is a shared volume of a cluster, but the virtual machine is not clustered.`,
      'Choose a host in a cluster and make the virtual machine highly available, or choose a plain LUN.',
    );
  else if (first.cluster !== undefined && first.cluster !== cluster)
    report(
      path,
      `${name} is already a shared volume of ${first.cluster}.`,
      'Use a different volume for each cluster.',
    );
};

/**
 * Only one node owns a disk. So virtual machines that share a LUN, or whose LUNs are mounted under the same root disk, are
 * in the same group: they must be on the same host and have the same group settings.
 */
const checkSharing = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const leaders = groupLeaders(file.vms, (lun) =>
    index.luns.get(lun)?.kind === 'plain' ? index.rootOf(lun) : null,
  );
  file.vms.forEach((vm, i) => {
    const first = index.vms.get(leaders.get(vm.name) ?? vm.name);
    if (first === undefined || first.name === vm.name) return;
    if (first.on !== vm.on)
      report(
        ['vms', i, 'on'],
        `The disks of ${vm.name} and ${first.name} are in the same group, so both virtual machines must be on the same host. ${first.name} is on ${first.on}.`,
        'Choose the same host for both, or give each its own LUN and root disk.',
      );
    for (const field of GROUP_SETTINGS)
      if (JSON.stringify(first[field]) !== JSON.stringify(vm[field]))
        report(
          ['vms', i, field],
          `The disks of ${vm.name} and ${first.name} are in the same group, so both virtual machines need the same value for "${field}".`,
          'Enter the same value for both, or give each its own LUN and root disk.',
        );
  });
};

const checkHostMemory = (file: DatacenterFile, report: ReportProblem): void => {
  const running = new Map<string, number>();
  for (const vm of file.vms)
    if (vm.state === 'running') running.set(vm.on, (running.get(vm.on) ?? 0) + vmMemoryMB(vm.ramMB));
  file.hosts.forEach((host, i) => {
    const { name, ramMB, esx } = host;
    const needed = parentMB(host) + (running.get(name) ?? 0);
    if (needed > ramMB)
      report(
        ['hosts', i, 'ramMB'],
        `${name} has ${ramMB} MB of memory, but ${esx ? 'ESX' : 'Windows'} and the running virtual machines need ${needed} MB.`,
        'Give the host more memory, or move some virtual machines to other hosts.',
      );
  });
};

export const checkVms = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  checkUnique(
    file.vms.map(({ name }, i) => ({ name, path: ['vms', i, 'name'] })),
    'virtual machine',
    report,
  );
  const uses = new Map<string, Use>();
  file.vms.forEach((vm, i) => {
    for (const check of [
      checkPlacement,
      checkProcessors,
      checkMemory,
      checkOs,
      checkGeneration,
      checkVersion,
      checkOwners,
      checkStart,
    ])
      check(vm, i, index, report);
    checkDisks(vm, i, index, report);
    checkLuns(vm, i, index, uses, report);
    checkPolicies(vm.policies, ['vms', i, 'policies'], report);
  });
  checkSharing(file, index, report);
  checkHostMemory(file, report);
};
