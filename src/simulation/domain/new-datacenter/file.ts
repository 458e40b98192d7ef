/** Builds a datacenter file from the values of the form. Omitted fields get the format's defaults. */
import { witnessKind } from '../clusters/quorum.ts';
import { companyFor } from '../business-figures/company-size.ts';
import { THIRD_PLACE_SHARE, DEFAULT_SITE } from '../sites/new-site.ts';
import { allocatedMB, defaultCapacityMB } from '../storage/array-capacity.ts';
import { can, VERSIONS } from '../versions/versions.ts';
import { placedMachinesOf, twoDigits, type PlacedMachine } from './machines.ts';
import { lunPathsOf } from './mount-points.ts';
import { arrayKindOf, sizedArrayOf } from './peak-load.ts';
import { volumesOfPool, type PoolValues } from './pool.ts';
import { asProposal, serversFor } from './proposal.ts';
import { withSwitches } from '../setup/switches.ts';
import { LOCAL_DISKS } from '../storage/local-disks.ts';
import { hardwareOffersFor } from './offers.ts';
import {
  NO_MACHINES,
  hasReplicaSite,
  SAS_HOSTS,
  SERVERS,
  siteCount,
  STORAGE,
  type FormValues,
} from './values.ts';
import { isFrom2012 } from '../machines/guest-abilities.ts';

const CLUSTER = 'HVCLUSTER01';
const WITNESS = { name: 'Witness', sizeMB: 512, letter: 'W' };
const GB = 1_024;
const VOLUME_MB = 1_024 * GB;

export const hostName = (index: number): string => `HVNODE${twoDigits(index)}`;

type Network = { name: string; role: 0 | 1 | 3; subnet: string; purpose: string; gbits?: number };

/** The servers of a pool exchange its data over two networks of their cluster. */
const clusterNetworks = ({ pool }: FormValues): Network[] =>
  (pool ? ['Storage A', 'Storage B'] : ['Heartbeat']).map((name, i) => ({
    name,
    role: 1,
    subnet: `10.10.${i + 1}.0/24`,
    purpose: 'heartbeat',
  }));

const plainNetworks = (values: FormValues): Network[] => [
  { name: 'LAN', role: 3, subnet: '10.10.0.0/24', purpose: 'parent' },
  ...clusterNetworks(values),
  ...(!values.pool && STORAGE[values.storage].fabric.startsWith('iscsi')
    ? ([
        { name: 'iSCSI A', role: 0, subnet: '10.10.2.0/24', purpose: 'storage' },
        { name: 'iSCSI B', role: 0, subnet: '10.10.3.0/24', purpose: 'storage' },
      ] as const)
    : []),
  { name: 'VM traffic', role: 0, subnet: '10.10.16.0/22', purpose: 'guest' },
];

export const LATER_GBITS = 25;

export const networksOf = (values: FormValues): Network[] =>
  plainNetworks(values).map((network) =>
    can(values.os, 'laterHardware') && network.purpose !== 'storage'
      ? { ...network, gbits: LATER_GBITS }
      : network,
  );

/** Servers of that era had no room for more. */
const MAX_PORTS = 8;

/** One port for every four virtual machines on a host, as recommended for Hyper-V. */
const guestPorts = (machines: number, hosts: number): number =>
  Math.min(MAX_PORTS, Math.max(1, Math.ceil(machines / hosts / 4)));

/** Lists the SAS port only if there is a single one. By default, SAS has two paths. */
const sasPorts = ({ storage, hosts }: FormValues) =>
  storage === 'sas' && hosts > SAS_HOSTS.redundant ? [{ name: 'SAS', purpose: 'storage' }] : [];

const portsOf = (values: FormValues, machines: number) =>
  networksOf(values).flatMap(({ name, purpose, gbits = 1 }) =>
    purpose === 'guest'
      ? Array.from({ length: guestPorts(machines / gbits, values.hosts) }, (_, i) => ({
          name: `VM ${i + 1}`,
          purpose,
          network: name,
        }))
      : [{ name: purpose === 'parent' ? 'Parent' : name, purpose, network: name }],
  );

export const hostEntriesOf = (values: FormValues, machines: number) => {
  const { model, family } = SERVERS[values.processors];
  return Array.from({ length: values.hosts }, (_, index) => ({
    name: hostName(index),
    model,
    install: values.install,
    ...(values.coreSavesMemory && { coreSavesMemory: true }),
    ramMB: values.memoryGB * GB,
    logicalCpus: values.processors,
    cpu: { vendor: 'Intel', family },
    ...(!values.pool && { fabric: STORAGE[values.storage].fabric }),
    nics: [...portsOf(values, machines), ...sasPorts(values)],
  }));
};

type Sized = Pick<PlacedMachine, 'diskMB' | 'ramMB'>;

/** Returns the LUN size for a machine's disk and saved state, with a tenth to spare, in steps of 5 GB. */
export const lunMB = ({ diskMB, ramMB }: Sized): number =>
  Math.ceil(((diskMB + ramMB) * 1.1) / (5 * GB)) * 5 * GB;

/** Returns enough volumes to be at most two thirds full, so that each machine in turn finds one with room. */
const volumeCount = (machines: readonly Sized[], volumeMB: number): number =>
  Math.max(2, Math.ceil(machines.reduce((sum, machine) => sum + lunMB(machine), 0) / ((volumeMB * 2) / 3)));

/** Each machine takes the volume that has the most room left. */
const spread = (machines: readonly Sized[], luns: readonly { name: string; sizeMB: number }[]) => {
  const free = luns.map(({ sizeMB }) => sizeMB);
  const used = machines.map((machine) => {
    const index = free.indexOf(Math.max(...free));
    free[index] -= lunMB(machine);
    return luns[index].name;
  });
  return { used, isFull: free.some((mb) => mb < 0) };
};

export const isPoolTooSmall = (machines: readonly Sized[], hosts: number, pool: PoolValues): boolean =>
  spread(machines, volumesOfPool(hosts, pool)).isFull;

/** Returns the volumes that all nodes share, and the volume of each machine. */
const sharedLuns = (
  machines: readonly Sized[],
  { volumes: kind, os }: Pick<FormValues, 'volumes' | 'os'>,
) => {
  const volumeMB = can(os, 'vhdx') ? 16 * VOLUME_MB : VOLUME_MB;
  const luns = Array.from({ length: volumeCount(machines, volumeMB) }, (_, i) => ({
    name: `${kind === 'smb' ? 'Share' : 'Volume'}${i + 1}`,
    sizeMB: volumeMB,
    kind,
  }));
  return { luns, used: spread(machines, luns).used };
};

/** Returns the LUNs, and the LUN of each machine. */
const lunsOf = ({ volumes, os }: FormValues, machines: readonly PlacedMachine[]) => {
  if (volumes === 'luns' || volumes === 'mount-points') {
    const luns = machines.map((machine) => ({
      name: machine.name.replace('VM', 'LUN'),
      sizeMB: lunMB(machine),
    }));
    const used = luns.map(({ name }) => name);
    const paths = volumes === 'luns' ? [] : lunPathsOf(machines, used, WITNESS.letter);
    return { luns: luns.map((lun, i) => ({ ...lun, ...paths[i] })), used };
  }
  return sharedLuns(machines, { volumes, os });
};

const vmOf = ({ name, guest, app, ramMB, vcpus, diskMB, apart, on, runs }: PlacedMachine, lun: string) => ({
  name,
  guest,
  app,
  ramMB,
  vcpus,
  diskMB,
  luns: [lun],
  on: hostName(on),
  ...(apart !== undefined && { antiAffinity: [apart] }),
  // A domain controller must not go back in time, as one that is saved may.
  ...(app === 'domain-controller' && { offlineAction: 'shutDown' }),
  ...(!runs && { state: 'off' }),
});

const clusterOf = ({ os, quorum, hosts }: FormValues) => ({
  name: CLUSTER,
  os,
  quorumModel: quorum,
  ...(witnessKind(quorum) === 'disk' && { witness: WITNESS.name }),
  ...(witnessKind(quorum) === 'share' && { share: THIRD_PLACE_SHARE }),
  nodes: Array.from({ length: hosts }, (_, index) => hostName(index)),
});

const inOneSite = (values: FormValues) => {
  const machines = placedMachinesOf(values);
  const { luns, used } = lunsOf(values, machines);
  const witness = witnessKind(values.quorum) === 'disk' ? [WITNESS] : [];
  return {
    format: 'failover-lab/1',
    name: values.name,
    startsAt: VERSIONS[values.os].startsAt,
    ...companyFor(machines.length),
    networks: networksOf(values),
    hosts: hostEntriesOf(values, machines.length),
    arrays: [{ ...sizedArrayOf(values), raid: 'RAID-10' as const, luns: [...witness, ...luns] }],
    clusters: [clusterOf(values)],
    vms: machines.map((machine, i) => ({
      ...vmOf(machine, used[i]),
      ...(can(values.os, 'generation2') && isFrom2012(machine.guest) && { generation: 2 }),
    })),
  };
};

const twoSitesOf = ({ linkGbits = 1 }: FormValues) => ({
  sites: [{ name: DEFAULT_SITE.firstSite }, { name: DEFAULT_SITE.name }],
  siteLinks: [
    {
      name: 'WAN',
      between: [DEFAULT_SITE.firstSite, DEFAULT_SITE.name],
      mbits: linkGbits * DEFAULT_SITE.mbits,
      km: DEFAULT_SITE.km,
    },
  ],
});

/** Adds a standby site with the same hosts and array, and no virtual machines. */
const withSecondSite = (file: ReturnType<typeof inOneSite>, values: FormValues) => {
  const { hosts: count, secondSite: kind } = values;
  const { firstSite: first, name: second } = DEFAULT_SITE;
  const [array] = file.arrays;
  const copy = `${array.name}-B`;
  const hosts = [
    ...file.hosts.map((host) => ({ ...host, site: first })),
    ...file.hosts.map((host, index) => ({ ...host, name: hostName(count + index), site: second })),
  ];
  const capacityMB = defaultCapacityMB(array, allocatedMB(array.luns));
  return {
    ...file,
    ...twoSitesOf(values),
    hosts,
    arrays: [
      { ...array, site: first, capacityMB, replication: { to: copy, kind } },
      { ...array, name: copy, site: second, capacityMB, luns: [] },
    ],
    clusters: [{ ...file.clusters[0], nodes: hosts.map(({ name }) => name) }],
  };
};

const withPool = (file: ReturnType<typeof inOneSite>, { hosts }: FormValues, pool: PoolValues) => {
  const { resiliency: _, ...drives } = pool;
  const volumes = volumesOfPool(hosts, pool);
  const { used } = spread(file.vms, volumes);
  const cache = pool.media === 'hardDisks' && { cacheDrives: 2 };
  return {
    ...file,
    arrays: [],
    pools: [{ name: 'Pool01', cluster: CLUSTER, ...drives, ...cache, volumes }],
    vms: file.vms.map((vm, i) => ({ ...vm, luns: [used[i]] })),
  };
};

/**
 * Returns the smallest memory size on offer that runs all virtual machines, with a tenth and 4 GB to spare for the
 * host, or else the largest.
 */
const replicaHostGB = (values: FormValues): number => {
  const needGB = (1.1 * placedMachinesOf(values).reduce((sum, { ramMB }) => sum + ramMB, 0)) / GB + 4;
  const { memoryGB } = hardwareOffersFor(values.os);
  return memoryGB.find((gigabytes) => gigabytes >= needGB) ?? memoryGB.at(-1)!;
};

/** Builds the replica site. A cluster there has an array, and a single host has its own disks. */
const replicaSide = (values: FormValues, machines: readonly Sized[]) => {
  const isCluster = values.secondSite === 'replicaCluster';
  const [{ fabric }, array] = [STORAGE[arrayKindOf(values)], sizedArrayOf(values)];
  const { name: site } = DEFAULT_SITE;
  const hosts = hostEntriesOf(values, machines.length)
    .slice(0, isCluster ? values.hosts : 1)
    .map((host, index) => ({
      ...host,
      name: `HVREPLICA${twoDigits(index)}`,
      site,
      fabric,
      ...(!isCluster && {
        os: values.os,
        ramMB: replicaHostGB(values) * GB,
        fabric: STORAGE.sas.fabric,
        nics: host.nics.filter(({ purpose }) => purpose === 'parent' || purpose === 'guest'),
        replicaServer: {},
      }),
    }));
  const shared = sharedLuns(machines, { volumes: 'csv', os: values.os });
  const renamed = (name: string) => name.replace('Volume', 'Replicas');
  const luns = shared.luns.map(({ name, sizeMB }) => ({
    name: renamed(name),
    sizeMB,
    kind: isCluster ? 'csv' : 'plain',
  }));
  const witness = { name: 'Witness-B', sizeMB: WITNESS.sizeMB };
  const cluster = {
    name: 'HVCLUSTER02',
    os: values.os,
    quorumModel: 'NDM',
    witness: witness.name,
    nodes: hosts.map(({ name }) => name),
    replicaBroker: 'HVBROKER02',
    replicaServer: {},
  };
  const to = isCluster ? cluster.name : hosts[0].name;
  return {
    hosts,
    array: {
      ...array,
      ...(isCluster ? { name: `${array.name}-B` } : { name: `${to}-DISKS`, model: LOCAL_DISKS }),
      raid: 'RAID-10',
      site,
      luns: isCluster ? [witness, ...luns] : luns,
    },
    clusters: isCluster ? [cluster] : [],
    replicas: shared.used.map((lun) => ({ to, lun: renamed(lun), connected: true })),
  };
};

const withReplicaSite = (file: ReturnType<typeof inOneSite | typeof withPool>, values: FormValues) => {
  const { hosts, array, clusters, replicas } = replicaSide(values, file.vms);
  const inFirst = <T extends object>(one: T) => ({ ...one, site: DEFAULT_SITE.firstSite });
  return {
    ...file,
    ...twoSitesOf(values),
    hosts: [...file.hosts.map(inFirst), ...hosts],
    arrays: [...file.arrays.map(inFirst), array],
    clusters: [{ ...file.clusters[0], replicaBroker: 'HVBROKER01', replicaServer: {} }, ...clusters],
    vms: file.vms.map((vm, i) => ({ ...vm, replica: replicas[i] })),
  };
};

const bareFile = (values: FormValues) => {
  const file = inOneSite({ ...values, machines: NO_MACHINES });
  return {
    ...file,
    hosts: file.hosts.map((host) => ({ ...host, os: values.os, bare: true })),
    arrays: file.arrays.map((array) => ({
      ...array,
      bare: true,
      capacityMB: (can(values.os, 'vhdx') ? 40 : 2) * VOLUME_MB,
      luns: [],
    })),
    clusters: [],
  };
};

const designOf = (values: FormValues) => {
  const file = inOneSite(values);
  if (siteCount(values) > 1 && !values.pool) return withSecondSite(file, values);
  const own = values.pool ? withPool(file, values, values.pool) : file;
  return hasReplicaSite(values) ? withReplicaSite(own, values) : own;
};

/** A cluster gets two switches, as in the designs of Options. */
export const newDatacenterFileOf = (values: FormValues) => {
  if (values.bare) return asProposal(bareFile(values));
  const file = designOf(values);
  const nodes = file.clusters.flatMap((cluster) => cluster.nodes);
  return asProposal({ ...withSwitches(file, nodes, 2), servers: serversFor(values, file.vms) });
};
