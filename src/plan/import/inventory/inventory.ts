/**
 * The contents of a set of inventory files, whatever their form. Nothing here is assumed: where no file gives a value,
 * it is null or an empty list. Names keep their spelling, up to 200 characters. Sizes are whole MB.
 */
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { Product } from '../../../simulation/domain/import/evidence.ts';
import type { TableChoices, Unit } from '../../../lib/tables/fields.ts';
import type { TableReading } from '../../../lib/tables/records.ts';
import type { TableProblem } from '../../../lib/tables/sheet.ts';

export const ROW_KINDS = ['machines', 'hosts', 'none'] as const;

/** The user's corrections to one table. With the rows `none`, it is not read. */
export type InventoryTableChoices = TableChoices & { rows?: (typeof ROW_KINDS)[number] | undefined };

/** A file or pasted text. `name` is only shown. `choices` are keyed by the index of a table in the file. */
export type InventorySource = {
  name: string;
  content: Blob;
  choices?: Partial<Record<number, InventoryTableChoices>>;
};

/** A table as it was understood. */
export type InventoryTable = {
  /** Empty unless it is a sheet of a workbook. */
  name: string;
  /** `other`: the form reads something else, such as clusters or disks. */
  rows: (typeof ROW_KINDS)[number] | 'other';
  form: string;
  /** The table has the headings of a known program. */
  isKnownForm: boolean;
  count: number;
  /**
   * The fields that are read or needed. `offered`: the unread columns that could hold a fact that is otherwise assumed.
   * `refusal`: why the column that the user chose is not read.
   */
  fields: Record<
    string,
    { label: string; offered: number[]; refusal?: string; amount?: { units: readonly Unit[] } }
  >;
  reading: TableReading | null;
};

export type InventoryFile = {
  name: string;
  /** The recognized forms, as shown to the user: `RVTools vInfo`, `Get-VM`, `Plain list`. */
  forms: { title: string; rows: number }[];
  /** The file format, as shown to the user: `Excel workbook`. Empty if unknown. */
  savedAs: string;
  /** Why the file was not read. The other files are still read. */
  problem: TableProblem | null;
  tables: InventoryTable[];
  /** The clusters that the file concerns, if the files also have others. */
  clusters?: string[];
};

export type Platform = 'vmware' | 'hyper-v' | 'proxmox';

export type InventoryCluster = {
  /** Unique. */
  name: string;
  platform: Platform | null;
  /** The version of its oldest node. */
  os: ClusterOs | null;
  witness: 'none' | 'disk' | 'disk-only' | 'share' | 'cloud' | null;
  witnessWorks: boolean | null;
  /** The computer that has its file share witness. */
  witnessServer?: string | null;
  /** Whether VMware HA is turned on. */
  haEnabled: boolean | null;
  admissionControl: boolean | null;
  /** Whether VMware HA responds to the failure of a host. */
  hostMonitoring?: boolean | null;
  /** The restart priority of the machines that have none of their own. */
  priority?: InventoryMachine['priority'];
  /** The number of hosts that respond and are not in maintenance, according to the cluster's row. */
  effectiveHosts?: number | null;
  /** Two machines of one anti-affinity class never start on the same node. */
  enforcesAntiAffinity?: boolean | null;
  /** The number of hosts, according to the cluster's row. */
  hostCount: number | null;
  /** The letters of its cluster disks, such as `E:`. */
  driveLetters: string[] | null;
  sameSubnetDelayMs: number | null;
  sameSubnetThreshold: number | null;
  crossSubnetDelayMs: number | null;
  crossSubnetThreshold: number | null;
  dynamicQuorum: boolean | null;
  drainOnShutdown: boolean | null;
  quarantineThreshold: number | null;
  resiliencyPeriodSeconds: number | null;
  storageSpacesDirect: boolean | null;
};

type Links = { working: number; dead: number };

export type PortGroup = { name: string; switch: string };

export type InventoryHost = {
  /** Unique. It can have a domain, or be an IP address. */
  name: string;
  platform: Platform | null;
  /** The name of one of the clusters. */
  cluster: string | null;
  /** The files say that the host is in no cluster. If this is false and `cluster` is null, its membership is unknown. */
  standalone: boolean;
  /** `paused` includes maintenance mode. */
  state: 'up' | 'paused' | 'down' | null;
  memoryMB: number | null;
  logicalProcessors: number | null;
  /** `logicalProcessors` may count cores, each of which can have two threads. */
  mayHaveThreads?: boolean;
  cores?: number | null;
  sockets?: number | null;
  coreMHz?: number | null;
  processorModel: string | null;
  /** VMware hides the newer instructions of its processors (Enhanced vMotion Compatibility). */
  hasEvc?: true;
  /** The product that the host really runs. `os` is the simulated version. */
  product?: Product | null;
  os: ClusterOs | null;
  /** Its NodeWeight is 1. */
  hasVote: boolean | null;
  /** Its DynamicWeight is 1. */
  hasVoteNow: boolean | null;
  site: string | null;
  /** Its datacenter in vCenter. */
  datacenter?: string | null;
  /** Machines name the host, but its cluster's list of hosts lacks it. */
  isUnlisted: boolean;
  /** It did not answer the collector. */
  isSilent?: true;
  /** The host's own count. */
  runningMachines: number | null;
  /** The total memory and processors of those running machines. */
  assignedMB?: number | null;
  assignedProcessors?: number | null;
  memoryUsedPercent: number | null;
  cpuUsedPercent?: number | null;
  cpuPeakPercent?: number | null;
  /**
   * The storage paths to each volume. An adapter works if one of its paths does. `array`: the storage's vendor and
   * model.
   */
  paths: (Links & { volume: string; adapters?: Links | null; array?: string })[];
  /** The port groups of its standard switches, on VMware. */
  portGroups?: PortGroup[];
  /** Its virtual switches. `uplinks`: the physical adapters that have a link. */
  switches: { name: string; uplinks: number | null; isInternal?: boolean }[];
  /** Its drives in the Storage Spaces Direct pool. */
  drives: { media: string | null; sizeMB: number | null; isCache: boolean; isHealthy: boolean | null }[];
};

/** The replica of a Hyper-V Replica primary. */
export type InventoryReplica = {
  /** The worse of both ends. */
  health: 'Normal' | 'Warning' | 'Critical' | null;
  /**
   * The age of the last copy, relative to the newest copy in the same file. Unless that file has a healthy replication
   * (`isExact`), the copy may be older.
   */
  age: { minutes: number; isExact: boolean } | null;
  /** null if the files have only the primary. */
  host: string | null;
  /** `host` is the name of one of the hosts. */
  isListed: boolean;
  hasSwitch: boolean;
  lacksDisks: boolean;
};

export type InventoryMachine = {
  /** Not necessarily unique. */
  name: string;
  /** `saved` includes suspended. */
  power: 'on' | 'off' | 'saved' | 'paused' | null;
  /** The state as the files write it, if that is a word that we do not know. */
  powerWord?: string;
  /** The current memory, or the startup memory if the machine is not running. Never 0. */
  memoryMB: number | null;
  /** null: its memory is static, or the files do not say. */
  dynamicMemory: { startupMB: number | null; maximumMB: number | null; demandMB: number | null } | null;
  processors: number | null;
  /** As a share of its own processors. */
  cpuUsedPercent?: number | null;
  cpuPeakPercent?: number | null;
  /** As a share of all processors of its host, as Hyper-V shows it. Omitted below 1 %. */
  hostCpuPercent?: number;
  /** Its processor use as vCenter shows it. */
  usedMHz?: number;
  /** The name of one of the hosts. Also null if the files name a host that their list of hosts lacks. */
  host: string | null;
  /** The name of one of the clusters; that of its host, if it has one. A cluster can be without hosts. */
  cluster: string | null;
  /** The name of its clustered role. */
  role?: string | null;
  /** Whether its cluster restarts it. */
  clustered: boolean | null;
  physical: boolean | null;
  /** The operating system, as written. */
  system: string | null;
  diskMB: number | null;
  usedDiskMB: number | null;
  /** A LUN is mapped into it as a raw device. */
  hasRawDisk?: true;
  /** Names of volumes. */
  volumes: string[];
  /** The virtual switches that it is connected to. */
  switches: string[];
  portGroups?: PortGroup[];
  /** The files give the location of each of its disks. */
  areDisksListed?: boolean;
  /** The files would show the machine's anti-affinity rules, if it had any. */
  areRulesListed?: boolean;
  /** No file lists the machine. The conversion estimated it from its host's totals. */
  isEstimated?: true;
  isOfLiveOptics?: boolean;
  /** The machine comes from a VMware table, which may name no host or cluster. */
  isOfVmware?: true;
  /** Whether vCenter reaches it, and whether VMware HA has taken over its protection. */
  isConnected?: boolean | null;
  isProtected?: boolean | null;
  /** A mounted ISO file is on storage that only the machine's host reaches. */
  hasLocalIso: boolean;
  areIsosListed?: boolean;
  /** `none`: it is not started automatically. */
  priority: 'high' | 'medium' | 'low' | 'none' | null;
  /** The names of its anti-affinity classes or rules. */
  antiAffinity: string[];
  /** The rules among `antiAffinity` that the cluster never breaks. */
  hardRules?: string[];
  /** The names of the rules that keep it on one host with other machines. */
  affinity: string[];
  /** Names of hosts. */
  preferredOwners: string[];
  possibleOwners: string[];
  /** `possibleOwners` also takes the owners of the machine's configuration resource into account. */
  areResourcesListed?: boolean;
  /** The console truncated the possible owners, and the list of nodes does not show which are missing. */
  areOwnersCut?: true;
  autoFailback: boolean | null;
  failoverThreshold: number | null;
  failoverPeriodHours: number | null;
  replica?: InventoryReplica;
};

export type InventoryVolume = {
  /** Unique. */
  name: string;
  /**
   * `csv`: a Cluster Shared Volume. `disk`: a cluster disk with a drive letter. `local`: only one host has it. `drive`: a
   * drive letter that can be either.
   */
  kind: 'csv' | 'disk' | 'smb' | 'vmfs' | 'nfs' | 'vsan' | 'vvol' | 'local' | 'drive' | null;
  /** The host that serves a share. */
  servedBy?: string;
  /** The address of its device or file server, such as `naa.600…`. */
  address?: string | null;
  /**
   * For Storage Spaces Direct: `Mirror` or `Parity`, and the number of node or drive failures that the volume
   * tolerates.
   */
  resiliency?: { name: string; tolerates: number | null } | null;
  sizeMB: number | null;
  accessible: boolean | null;
  /** For Storage Spaces Direct: whether the volume has all its copies. */
  isHealthy?: boolean | null;
  /** Names of the hosts that are connected to it. */
  hosts: string[];
};

export type InventoryNetwork = {
  name: string;
  cluster: string;
  role: 'none' | 'cluster' | 'cluster-and-client' | null;
  up: boolean | null;
};

export type InventoryFinding = {
  /** The same for findings of one kind. */
  code: string;
  /** `doubt`: something was read, but may be wrong or incomplete. */
  kind: 'left-out' | 'contradiction' | 'doubt';
  /** Whole sentences: what was found, and what follows from it. */
  text: string;
  /** The number of objects concerned, and a line for each of the first 100. */
  count: number;
  details: string[];
  /** The finding includes the health of a node, host, path or resource. */
  isOfHealth?: true;
  /** The only clusters that the finding can concern, if the files also have others. */
  clusters?: string[];
};

export type Inventory = {
  /** One for each source, in the same order. */
  files: InventoryFile[];
  clusters: InventoryCluster[];
  hosts: InventoryHost[];
  /** Without templates, placeholders, and replicas that are off. */
  machines: InventoryMachine[];
  volumes: InventoryVolume[];
  networks: InventoryNetwork[];
  findings: InventoryFinding[];
};

/** null: the files do not say. A machine or host of unknown size counts with 0 MB. */
export type Totals = {
  hosts: number | null;
  hostMemoryMB: number | null;
  machines: number;
  memoryMB: number;
  poweredOn: number | null;
  poweredOnMemoryMB: number | null;
};

const memoryOf = (all: readonly { memoryMB: number | null }[]): number =>
  all.reduce((sum, { memoryMB }) => sum + (memoryMB ?? 0), 0);

export const totalsOf = ({ hosts, machines }: Pick<Inventory, 'hosts' | 'machines'>): Totals => {
  const on = machines.some(({ power }) => power) ? machines.filter(({ power }) => power === 'on') : null;
  return {
    hosts: hosts.length || null,
    hostMemoryMB: memoryOf(hosts) || null,
    machines: machines.length,
    memoryMB: memoryOf(machines),
    poweredOn: on && on.length,
    poweredOnMemoryMB: on && memoryOf(on),
  };
};
