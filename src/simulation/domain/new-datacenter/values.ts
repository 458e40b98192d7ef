/** The choices in the form for a new datacenter. The hardware is that of the bundled datacenters. */
import type { ClusterOs } from '../versions/cluster-os.ts';
import type { AppKey, GuestKey } from '../machines/guests.ts';
import { POOL_SERVERS } from '../pools/layouts.ts';
import type { QuorumModel } from '../records/failover-cluster.ts';
import type { FabricKey, Install } from '../records/hardware.ts';
import { can, VERSIONS } from '../versions/versions.ts';
import { GUESTS_OF, hardwareOffersFor } from './offers.ts';
import { worksInSites } from '../sites/new-site.ts';
import { forPool, mayHavePool, type PoolValues } from './pool.ts';

export const MIN_HOSTS = 2;

/** A server for each number of logical processors. */
export const SERVERS = {
  8: { model: 'PowerEdge 2950', family: 'Xeon 5400' },
  16: { model: 'PowerEdge R900', family: 'Xeon 7300' },
  24: { model: 'PowerEdge R900', family: 'Xeon 7400' },
  32: { model: 'Two-socket server', family: 'Xeon Scalable' },
  64: { model: 'Two-socket server', family: 'Xeon Scalable' },
  128: { model: 'Two-socket server', family: 'Xeon Scalable' },
} as const;
export type Processors = keyof typeof SERVERS;

type Storage = {
  label: string;
  fabric: FabricKey;
  array: { name: string; model: string; disks: number; writeMBs: number; readMBs: number; iops: number };
};

/** Our estimate of a small all-flash array. */
const FLASH = {
  name: 'FLASH01',
  model: 'All-flash array',
  disks: 24,
  writeMBs: 4_000,
  readMBs: 10_000,
  iops: 300_000,
};

/** Our estimate of a small array of hard disks with a flash cache. */
const HYBRID = {
  name: 'SAN01',
  model: 'Hybrid array',
  disks: 24,
  writeMBs: 1_000,
  readMBs: 2_000,
  iops: 20_000,
};

export const STORAGE = {
  sas: {
    label: 'Shared SAS array',
    fabric: 'sas-3g',
    array: {
      name: 'MD3000',
      model: 'PowerVault MD3000',
      disks: 8,
      writeMBs: 300,
      readMBs: 500,
      iops: 1_200,
    },
  },
  iscsi: {
    label: 'iSCSI',
    fabric: 'iscsi-2x1g',
    array: {
      name: 'MD3000i',
      model: 'PowerVault MD3000i',
      disks: 15,
      writeMBs: 200,
      readMBs: 400,
      iops: 2_500,
    },
  },
  fibreChannel: {
    label: 'Fibre Channel',
    fabric: 'fc-4g',
    array: {
      name: 'CX4-120',
      model: 'EMC CLARiiON CX4-120',
      disks: 30,
      writeMBs: 300,
      readMBs: 500,
      iops: 4_500,
    },
  },
  hybridIscsi: {
    label: 'Hard disks, iSCSI',
    fabric: 'iscsi-10g',
    array: HYBRID,
  },
  flashIscsi: {
    label: 'Flash, iSCSI',
    fabric: 'iscsi-25g',
    array: FLASH,
  },
  flashFibreChannel: {
    label: 'Flash, Fibre Channel',
    fabric: 'fc-32g',
    array: FLASH,
  },
} as const satisfies Record<string, Storage>;
export type StorageKind = keyof typeof STORAGE;

/**
 * `luns` use GUID paths, and `mount-points` use drive letters until those run out. Cluster Shared Volumes came with
 * 2008 R2, and `smb` shares with 2012.
 */
export type Volumes = 'luns' | 'mount-points' | 'cluster-file-system' | 'csv' | 'smb';

export type MachineRole = {
  /** Part of the names of its machines: VM-SQL01. */
  short: string;
  guest: GuestKey;
  ramMB: number;
  vcpus: number;
  diskMB: number;
  /** Anti-affinity class: its machines fail over to different hosts where possible. */
  apart?: string;
};

export const ROLES = {
  'domain-controller': {
    short: 'DC',
    guest: 'windows-2008-core',
    ramMB: 1_024,
    vcpus: 1,
    diskMB: 40_960,
    apart: 'domain controllers',
  },
  'file-server': { short: 'FS', guest: 'windows-2008-core', ramMB: 2_048, vcpus: 1, diskMB: 204_800 },
  'web-aspnet': { short: 'WEB', guest: 'windows-2008-full', ramMB: 2_048, vcpus: 2, diskMB: 51_200 },
  'web-static': { short: 'STATIC', guest: 'windows-2008-core', ramMB: 1_024, vcpus: 1, diskMB: 40_960 },
  'sql-server': {
    short: 'SQL',
    guest: 'windows-2008-full',
    ramMB: 4_096,
    vcpus: 4,
    diskMB: 204_800,
    apart: 'database servers',
  },
  exchange: { short: 'EX', guest: 'windows-2008-full', ramMB: 8_192, vcpus: 4, diskMB: 307_200 },
  sharepoint: { short: 'SP', guest: 'windows-2008-full', ramMB: 4_096, vcpus: 2, diskMB: 153_600 },
  'line-of-business': { short: 'APP', guest: 'windows-2003-r2', ramMB: 2_048, vcpus: 2, diskMB: 51_200 },
  'terminal-server': { short: 'TS', guest: 'windows-2008-full', ramMB: 4_096, vcpus: 2, diskMB: 61_440 },
  print: { short: 'PRINT', guest: 'windows-2008-core', ramMB: 1_024, vcpus: 1, diskMB: 40_960 },
  proxy: { short: 'LNX', guest: 'sles-10', ramMB: 1_024, vcpus: 1, diskMB: 30_720 },
  desktop: { short: 'VDI', guest: 'windows-vista', ramMB: 1_024, vcpus: 1, diskMB: 40_960 },
} as const satisfies Partial<Record<AppKey, MachineRole>>;
export type RoleKey = keyof typeof ROLES;
export const ROLE_KEYS = Object.keys(ROLES) as RoleKey[];

/** Later guests get twice the processors and four times the memory. */
export const machineRoleIn = (os: ClusterOs, app: RoleKey): MachineRole => {
  const [role, guests] = [ROLES[app], GUESTS_OF[os]];
  if (guests === null) return role;
  const guest = app === 'desktop' ? guests.desktop : app === 'proxy' ? guests.linux : guests.server;
  return { ...role, guest, ramMB: role.ramMB * 4, vcpus: role.vcpus * 2 };
};

/** The limit keeps the numbers in machine names to two digits. */
export const MAX_PER_ROLE = 99;

export const SECOND_SITES = ['none', 'synchronous', 'asynchronous'] as const;

/** Hyper-V Replica leaves the cluster in one site, and sends copies to a host or a cluster in another. */
const REPLICA_SITES = ['replicaHost', 'replicaCluster'] as const;

export type FormValues = {
  name: string;
  hosts: number;
  memoryGB: number;
  processors: Processors;
  os: ClusterOs;
  install: Install;
  /** Not in the form. New datacenters have it, and files from before this setting keep their results. */
  coreSavesMemory: boolean;
  storage: StorageKind;
  /** Not in the form: how many arrays work as one, and the speed of the link between sites. Without them, 1. */
  arrayUnits?: number | undefined;
  linkGbits?: number | undefined;
  volumes: Volumes;
  /** Storage Spaces Direct, which takes the place of `storage` and `volumes`. */
  pool?: PoolValues | undefined;
  /** Only the hosts and an empty array, to be set up by hand. The other answers are kept, but unused. */
  bare?: boolean | undefined;
  quorum: QuorumModel;
  /** How the array is replicated to a second site with the same number of hosts, or the kind of replica target there. */
  secondSite: (typeof SECOND_SITES | typeof REPLICA_SITES)[number];
  /** How many virtual machines of each role. */
  machines: Record<RoleKey, number>;
};

/** An even number of nodes can split into halves, and only a witness breaks the tie. A dynamic witness suits any number. */
export const recommendedQuorum = (hosts: number, os?: ClusterOs): QuorumModel =>
  hosts % 2 === 0 || can(os, 'dynamicQuorum') ? 'NDM' : 'NM';

export const NO_MACHINES = Object.fromEntries(ROLE_KEYS.map((role) => [role, 0])) as Record<RoleKey, number>;

/** The small default datacenter for 2008. Those of later versions are derived from it with `withChange`. */
export const FIRST_VALUES: FormValues = {
  name: 'My datacenter',
  hosts: 3,
  memoryGB: 32,
  processors: 16,
  os: '2008',
  install: 'Core',
  coreSavesMemory: true,
  storage: 'iscsi',
  volumes: 'luns',
  quorum: 'NM',
  secondSite: 'none',
  machines: { ...NO_MACHINES, 'domain-controller': 2, 'file-server': 1, 'web-aspnet': 2, 'sql-server': 1 },
};

/**
 * A shared SAS array has four ports and no switch: two hosts have two cables each, three or four hosts have one. No more
 * hosts can be connected.
 */
export const SAS_HOSTS = { redundant: 2, max: 4 };

/** A version from another era resets the hardware. */
const withVersion = ({ os: before, hosts }: FormValues, os: ClusterOs): Partial<FormValues> => {
  if (hardwareOffersFor(os) === hardwareOffersFor(before)) return {};
  return {
    ...hardwareOffersFor(os).defaultValue,
    hosts: Math.min(hosts, VERSIONS[os].nodes),
  };
};

export const hasReplicaSite = ({ secondSite }: Pick<FormValues, 'secondSite'>): boolean =>
  REPLICA_SITES.some((it) => it === secondSite);

/** The sites that the cluster spans. */
export const siteCount = (values: Pick<FormValues, 'secondSite'>): number =>
  values.secondSite === 'none' || hasReplicaSite(values) ? 1 : 2;

/** Returns the maximum number of hosts per site. */
export const maxHostsPerSite = (values: Pick<FormValues, 'os' | 'secondSite' | 'pool'>): number =>
  values.pool ? POOL_SERVERS.max : VERSIONS[values.os].nodes / siteCount(values);

export const hasVolumes = (os: ClusterOs, volumes: Volumes): boolean =>
  volumes === 'smb' ? can(os, 'smbStorage') : volumes !== 'csv' || can(os, 'sharedVolumes');

/** Whether a model uses a witness that both sites can reach. */
const suitsTwoSites = (model: QuorumModel): boolean => model === 'NFSM' || model === 'NCM';

/** A cluster in two sites has no witness disk and, before 2016, no shared volume, and its array must be able to replicate. */
const forTwoSites = (values: FormValues): FormValues => ({
  ...values,
  hosts: Math.min(values.hosts, maxHostsPerSite(values)),
  quorum: suitsTwoSites(values.quorum) ? values.quorum : 'NFSM',
  volumes:
    values.volumes === 'mount-points' || worksInSites(values.volumes, values.os) ? values.volumes : 'luns',
  storage: values.storage === 'sas' ? 'iscsi' : values.storage,
});

/** Applies a change, and adjusts the values that depend on it. */
export const withChange = (values: FormValues, change: Partial<FormValues>): FormValues => {
  const { pool, ...next } = { ...values, ...withVersion(values, change.os ?? values.os), ...change };
  if (next.bare) next.secondSite = 'none';
  if (hasReplicaSite(next) && !can(next.os, 'replica')) next.secondSite = 'none';
  if (pool && !next.bare && mayHavePool(next)) return forPool(next, pool, values);
  if (next.quorum === 'NCM' && !can(next.os, 'cloudWitness'))
    next.quorum = recommendedQuorum(next.hosts, next.os);
  if (siteCount(next) > 1) return forTwoSites(next);
  const wasRecommended =
    (siteCount(values) > 1 && values.quorum === 'NFSM') ||
    values.quorum === recommendedQuorum(values.hosts, values.os);
  const followed = wasRecommended && change.quorum === undefined;
  return {
    ...next,
    quorum: followed ? recommendedQuorum(next.hosts, next.os) : next.quorum,
    volumes: hasVolumes(next.os, next.volumes) ? next.volumes : 'luns',
    storage: next.storage === 'sas' && next.hosts > SAS_HOSTS.max ? 'iscsi' : next.storage,
  };
};
