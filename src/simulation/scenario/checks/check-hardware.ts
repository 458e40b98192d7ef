import { allocatedMB } from '../../domain/storage/array-capacity.ts';
import { can } from '../../domain/versions/versions.ts';
import { checkKnown, checkUnique } from './check-names.ts';
import type { FileIndex, ReportProblem } from './check.ts';
import type { DatacenterFile } from '../schema/file-schema.ts';
import { versionOfHost } from './check-sizes.ts';

const isSubnet = (subnet: string): boolean => {
  const [address, prefix] = subnet.split('/');
  return Number(prefix) <= 32 && address.split('.').every((part) => Number(part) <= 255);
};

export const checkNetworks = (file: DatacenterFile, report: ReportProblem): void => {
  checkUnique(
    file.networks.map(({ name }, i) => ({ name, path: ['networks', i, 'name'] })),
    'network',
    report,
  );
  file.networks.forEach(({ subnet }, i) => {
    if (!isSubnet(subnet))
      report(
        ['networks', i, 'subnet'],
        `${subnet} is not an IPv4 subnet.`,
        'Enter a subnet such as 10.0.0.0/24. Each part of the address can be up to 255, the prefix up to 32.',
      );
  });
};

export const checkHosts = (file: DatacenterFile, index: FileIndex, report: ReportProblem): void => {
  checkUnique(
    file.hosts.map(({ name }, i) => ({ name, path: ['hosts', i, 'name'] })),
    'host',
    report,
  );

  file.hosts.forEach(({ name, mpio, powerPlan, nics, paused }, i) => {
    if (paused && !index.clusterOf.has(name))
      report(
        ['hosts', i, 'paused'],
        `${name} is not in a cluster, and only a node can be paused.`,
        'Remove this field.',
      );
    if (powerPlan === 'highPerformance' && !can(versionOfHost(index, name), 'coreParking'))
      report(
        ['hosts', i, 'powerPlan'],
        `${name} runs Windows Server 2008, which does not support Core Parking, so the power plan has no effect.`,
        'Remove this field, or make sure that the host is in a cluster with "os": "2008R2" or later.',
      );
    if (mpio === 'leastBlocks' && !can(versionOfHost(index, name), 'leastBlocks'))
      report(
        ['hosts', i, 'mpio'],
        'The policy Least Blocks needs Windows Server 2008 R2 or later.',
        'Choose another policy, or make sure that the host is in a cluster with "os": "2008R2" or later.',
      );
    checkUnique(
      nics.map(({ name }, n) => ({ name, path: ['hosts', i, 'nics', n, 'name'] })),
      'port of this host',
      report,
    );
    nics.forEach(({ network, purpose, subnet, team }, n) => {
      const others = team === null ? [] : nics.filter((port) => port.team === team);
      if (team !== null && purpose === 'storage')
        report(
          ['hosts', i, 'nics', n, 'team'],
          'Ports for iSCSI storage cannot be teamed, because MPIO uses each of them as a separate path.',
          'Remove the team.',
        );
      else if (others.some((port) => port.network !== network || network === null))
        report(
          ['hosts', i, 'nics', n, 'team'],
          `The ports of the team ${team} are not on the same network.`,
          'Connect all ports of a team to the same network.',
        );
      if (subnet !== null && !isSubnet(subnet))
        report(
          ['hosts', i, 'nics', n, 'subnet'],
          `${subnet} is not an IPv4 subnet.`,
          'Enter a subnet such as 10.0.0.0/24. Each part of the address can be up to 255, the prefix up to 32.',
        );
      if (
        network === null ||
        !checkKnown(network, index.networks, 'network', ['hosts', i, 'nics', n, 'network'], report)
      )
        return;
      const other = index.networks.get(network)?.purpose;
      if (other !== purpose)
        report(
          ['hosts', i, 'nics', n, 'network'],
          `The purpose of ${network} is "${other}", but the purpose of this port is "${purpose}".`,
          'Connect the port to a network with the same purpose.',
        );
    });
  });
};

/** A failover cluster protects its disks with persistent reservations, so its array must support them. */
const checkReservations = (file: DatacenterFile, report: ReportProblem): void => {
  const clusterOf = new Map(file.clusters.flatMap(({ name, nodes }) => nodes.map((node) => [node, name])));
  const users = new Map<string, string>();
  for (const { name, witness } of file.clusters) if (witness !== null) users.set(witness, name);
  for (const { luns, on, highlyAvailable } of file.vms)
    for (const lun of luns) if (highlyAvailable && clusterOf.has(on)) users.set(lun, clusterOf.get(on)!);
  file.arrays.forEach(({ name, persistentReservations, luns }, i) => {
    const used = luns.find((lun) => users.has(lun.name));
    if (!persistentReservations && used !== undefined)
      report(
        ['arrays', i, 'persistentReservations'],
        `${name} does not support SCSI-3 persistent reservations, but ${users.get(used.name)} uses ${used.name} on this array. Validation would fail, and the cluster could not protect its disks.`,
        'Change this value to true, or move the disks of the cluster to another array.',
      );
  });
};

/** A SAS array has two ports on each controller, and hosts connect to them directly, without a switch. */
const SAS_PORTS = 4;
const SAS_PATHS = 2;

/** Hosts that need one of these LUNs. If a cluster uses a LUN, all of its nodes need it. */
const usersOf = ({ clusters, vms }: DatacenterFile, luns: ReadonlySet<string>): Set<string> => {
  const users = vms.filter((vm) => vm.luns.some((lun) => luns.has(lun)));
  const onNodes = new Set(users.filter(({ highlyAvailable }) => highlyAvailable).map(({ on }) => on));
  const used = clusters.filter(
    ({ witness, nodes }) =>
      (witness !== null && luns.has(witness)) || nodes.some((node) => onNodes.has(node)),
  );
  return new Set([...users.map(({ on }) => on), ...used.flatMap(({ nodes }) => nodes)]);
};

const checkSas = (file: DatacenterFile, report: ReportProblem): void => {
  for (const { name: array, luns } of file.arrays) {
    const users = usersOf(file, new Set(luns.map(({ name }) => name)));
    let left = SAS_PORTS;
    const at = file.hosts.findIndex(({ name, fabric, nics }) => {
      if (fabric !== 'sas-3g' || !users.has(name)) return false;
      left -= nics.filter(({ purpose }) => purpose === 'storage').length || SAS_PATHS;
      return left < 0;
    });
    if (at >= 0)
      report(
        ['hosts', at, 'fabric'],
        `${array} has four SAS ports, enough for two hosts with two paths each or four hosts with one path each. No port is left for ${file.hosts[at].name}.`,
        'Give each of up to four hosts a single storage port, or choose a fabric with switches: iSCSI or Fibre Channel.',
      );
  }
};

const checkCapacity = (file: DatacenterFile, report: ReportProblem): void =>
  file.arrays.forEach(({ name, capacityMB = Infinity, luns, pool }, i) => {
    const neededMB = allocatedMB(luns);
    if (neededMB > capacityMB && !pool)
      report(
        ['arrays', i, 'capacityMB'],
        `The LUNs of ${name} take ${neededMB} MB, but the array has only ${capacityMB} MB.`,
        `Enter at least ${neededMB}, or remove this field.`,
      );
  });

export const checkArrays = (file: DatacenterFile, report: ReportProblem): void => {
  checkUnique(
    file.arrays.map(({ name }, i) => ({ name, path: ['arrays', i, 'name'] })),
    'array',
    report,
  );
  checkReservations(file, report);
  checkSas(file, report);
  checkCapacity(file, report);
  const luns = file.arrays.flatMap((array, a) =>
    array.luns.map((lun, l) => ({ ...lun, path: ['arrays', a, 'luns', l] as const })),
  );
  checkUnique(
    luns.map(({ name, path }) => ({ name, path: [...path, 'name'] })),
    'LUN',
    report,
  );
  file.arrays.forEach(({ name, controllers, luns: own }, a) =>
    own.forEach(({ controller }, l) => {
      if (controllers === 1 && controller === 'B')
        report(
          ['arrays', a, 'luns', l, 'controller'],
          `${name} has only one controller, A.`,
          'Give the array two controllers, or remove this field.',
        );
    }),
  );
};
