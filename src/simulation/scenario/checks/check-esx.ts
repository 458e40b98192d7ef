/** Checks that ESX hosts, their virtual machines and their datastores fit together, and stay apart from Hyper-V. */
import { nameKey } from '../../domain/names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';

type Host = DatacenterFile['hosts'][number];
type Vm = DatacenterFile['vms'][number];
type Esx = NonNullable<Host['esx']>;

/** `ha` comes last whether the file has it or not, because the state hash depends on the order of fields. */
export const withHa = ({ ha, ...esx }: Esx) => ({ ...esx, ha: ha ?? esx.cluster !== null });

const checkHost = (
  host: Host,
  i: number,
  first: Map<string, Host>,
  index: FileIndex,
  report: ReportProblem,
): void => {
  const { cluster, ha, virtualCenter } = withHa(host.esx!);
  const at = (...fields: string[]) => ['hosts', i, ...fields];
  const failover = index.clusterOf.get(host.name);
  if (failover !== undefined)
    report(
      at('esx'),
      `${host.name} runs VMware ESX, so it cannot be a node of the failover cluster ${failover}.`,
      `Remove ${host.name} from the "nodes" of ${failover}. A VMware cluster is named in "esx".`,
    );
  if (host.os !== undefined)
    report(at('os'), `${host.name} runs VMware ESX instead of Windows Server.`, 'Remove this field.');
  if (cluster === null) {
    if (ha) report(at('esx', 'ha'), 'VMware HA needs a cluster.', 'Add "cluster", or remove this field.');
    return;
  }
  if (index.clusters.has(cluster) || nameKey(cluster) === nameKey(virtualCenter))
    report(
      at('esx', 'cluster'),
      `The name ${cluster} is already used.`,
      'Give the VMware cluster its own name.',
    );
  const other = first.get(nameKey(cluster)) ?? first.set(nameKey(cluster), host).get(nameKey(cluster))!;
  const [own, its] = [withHa(host.esx!), withHa(other.esx!)];
  const field = (['cluster', 'virtualCenter', 'ha'] as const).find((it) => own[it] !== its[it]);
  if (field !== undefined)
    report(
      at('esx', field),
      `${host.name} and ${other.name} are in the same VMware cluster, but differ in "${field}".`,
      'Enter the same value for all hosts of the cluster.',
    );
};

/** The settings that only Hyper-V or a failover cluster has. */
const foreignField = (vm: Vm): string | undefined =>
  Object.entries({
    dynamicMemory: vm.dynamicMemory,
    checkHeartbeat: vm.checkHeartbeat,
    cpuCompatibility: vm.cpuCompatibility,
    generation: vm.generation === 2,
    configurationVersion: vm.configurationVersion,
    liveMigration: vm.liveMigration === false,
    dvd: vm.dvd,
    preferredOwners: vm.preferredOwners.length,
    possibleOwners: vm.possibleOwners.length,
    disks: vm.disks.some(({ type }) => type === 'pass-through' || type === 'differencing'),
  }).find(([, value]) => Boolean(value))?.[0];

const checkVm = (
  vm: Vm,
  i: number,
  servers: Map<string, string>,
  index: FileIndex,
  report: ReportProblem,
): void => {
  const host = index.hosts.get(vm.on);
  if (host === undefined) return;
  const server = host.esx?.virtualCenter;
  const field = server === undefined ? undefined : foreignField(vm);
  if (field !== undefined)
    report(
      ['vms', i, field],
      `${vm.name} is on the ESX host ${vm.on}, but this setting is only for Hyper-V.`,
      field === 'disks' ? 'Use fixed or dynamic disks.' : 'Remove this field.',
    );
  vm.luns.forEach((name, n) => {
    const path = ['vms', i, 'luns', n];
    const kind = index.luns.get(name)?.kind;
    if (kind === undefined || (server === undefined && kind !== 'vmfs')) return;
    if (server === undefined)
      return report(
        path,
        `${name} is a VMFS datastore, which the Hyper-V host ${vm.on} cannot read.`,
        'Choose another LUN.',
      );
    if (kind !== 'vmfs')
      return report(
        path,
        `${vm.name} is on the ESX host ${vm.on}, but ${name} is not a VMFS datastore.`,
        'Change the "kind" of the LUN to "vmfs".',
      );
    const owner = servers.get(name) ?? servers.set(name, server).get(name);
    if (owner !== server)
      report(
        path,
        `${name} is already a datastore of ${owner}.`,
        'Use a different datastore for each VirtualCenter server.',
      );
  });
};

const checkDatastores = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const hasEsx = file.hosts.some(({ esx }) => esx);
  const ofGuests = new Set(file.guestClusters.map(({ lun }) => lun));
  file.arrays.forEach(({ luns }, a) =>
    luns.forEach(({ name, kind, letter }, l) => {
      if (kind !== 'vmfs') return;
      const path = ['arrays', a, 'luns', l];
      if (!hasEsx || index.witnesses.has(name) || ofGuests.has(name))
        report(
          [...path, 'kind'],
          `${name} is a VMFS datastore, which only ESX hosts can use.`,
          hasEsx ? 'Remove this field.' : 'Add "esx" to a host, or remove this field.',
        );
      if (letter !== null)
        report([...path, 'letter'], 'A VMFS datastore has no drive letter.', 'Remove this field.');
    }),
  );
};

export const checkEsx = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  const [firstHosts, servers] = [new Map<string, Host>(), new Map<string, string>()];
  file.hosts.forEach((host, i) => host.esx && checkHost(host, i, firstHosts, index, report));
  file.vms.forEach((vm, i) => checkVm(vm, i, servers, index, report));
  checkDatastores(file, index, report);
};

/** VirtualCenter servers and their clusters appear as host groups, unless the file puts their hosts into other ones. */
export const groupsOfEsx = ({ hosts, hostGroups = [] }: DatacenterFile): { name: string }[] => {
  const placed = new Set(hostGroups.flatMap((group) => group.hosts));
  return hosts.flatMap(({ name, esx }) =>
    esx && !placed.has(name) ? [{ name: esx.virtualCenter }, { name: esx.cluster ?? esx.virtualCenter }] : [],
  );
};
