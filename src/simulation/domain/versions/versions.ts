/**
 * What each version of Windows Server can do, and its defaults and limits. Rules ask for a capability, never for a
 * version by name, so that a new version inherits the capabilities of the one before it.
 */
import { DEFAULT_OS, OS_KEYS, type ClusterOs } from './cluster-os.ts';

/** The first simulated version that has each capability. All later versions have it too. */
const SINCE = {
  liveMigration: '2008R2',
  sharedVolumes: '2008R2',
  dynamicMemory: '2008R2',
  coreParking: '2008R2',
  /** The cluster can monitor the heartbeat of a guest. */
  guestHeartbeat: '2008R2',
  processorCompatibility: '2008R2',
  /** SCSI disks can be added and removed while the guest runs. */
  hotPlug: '2008R2',
  leastBlocks: '2008R2',
  /** The PowerShell module FailoverClusters. */
  clusterCmdlets: '2008R2',
  /** A full LUN pauses only the virtual machines that have a disk there that can grow. */
  pausesOnlyGrowing: '2008R2',
  /** A guest that is shut down from inside stays off (ShutdownAction). */
  shutdownIsNoFailure: '2008R2',
  shutdownTimeoutByMemory: '2008R2',
  /** The validation wizard also tests the configuration of a running cluster. */
  configurationTests: '2008R2',

  /** An administrator can take the vote of a node away (NodeWeight). */
  nodeWeights: '2012R2',
  /** The votes of nodes and of the witness are recalculated after each change. */
  dynamicQuorum: '2012R2',
  /** LowerQuorumPriorityNodeID names the node that loses its vote first. */
  tieBreaker: '2012R2',
  /** Of two nodes on different subnets, a lost public link fails the interfaces of both. */
  pairedInterfaces: '2012R2',
  /** A partition with forced quorum stays up when it meets a partition with quorum. */
  forcedPartWins: '2012R2',
  /** Nodes form and join a cluster, and reach its shared volumes, without a domain controller. */
  startsWithoutDirectory: '2012R2',
  /** Pausing a node can drain it, and shutting it down does. */
  drain: '2012R2',
  /** A node that is evicted while it cannot be reached keeps its configuration until that is cleared. */
  clearsEvictedNode: '2012R2',
  /** Maintenance mode of a host pauses its node. */
  maintenancePauses: '2012R2',
  /** Several live migrations run at once, and further ones wait in a queue. */
  migrationQueue: '2012R2',
  /** Hyper-V Replica (R-1800). */
  replica: '2012R2',
  /** A disk that is added later can join a replication (R-1802). */
  replicatedDisks: '2016',
  /** Live migration can use compression or SMB. */
  migrationTransports: '2012R2',
  liveStorageMigration: '2012R2',
  protectedNetwork: '2012R2',
  /** Groups start by priority, and preempt those of a lower one. */
  priorities: '2012R2',
  /** A virtual machine fails over to a node that has the memory for it. */
  failoverByMemory: '2012R2',
  hardAntiAffinity: '2012R2',
  clusterAwareUpdating: '2012R2',
  /** A running cluster can go to the next version, one node at a time (R-2000). */
  rollingUpgrade: '2012R2',
  /** The coordinators of shared volumes are spread evenly over the nodes. */
  balancedVolumes: '2012R2',
  /** A node that lost its paths redirects blocks, and a backup needs no redirection. */
  blockRedirection: '2012R2',
  /** A guest that cannot take part in a backup gets a checkpoint for it, instead of being saved. */
  backupByCheckpoint: '2012R2',
  /** The files of a virtual machine can be on an SMB share. */
  smbStorage: '2012R2',
  /** A deleted checkpoint is merged while the virtual machine runs. */
  liveMerge: '2012R2',
  /** High availability can be added to or removed from a running virtual machine. */
  liveAvailability: '2012R2',
  /** A virtual machine without a role can have its files on a shared volume. */
  volumesWithoutRole: '2012R2',
  /** A running virtual machine moves with its files to another host or cluster. */
  sharedNothing: '2012R2',
  /** A disk on a SCSI controller can be expanded while the guest runs. */
  liveExpansion: '2012R2',
  /** The maximum of Dynamic Memory can be raised while the guest runs. */
  liveMaximumMemory: '2012R2',
  /** Memory and processors can change while there are checkpoints, each of which restores its own settings. */
  checkpointsKeepHardware: '2012R2',
  /** A guest can detect that it was restored to a checkpoint (VM-GenerationID). */
  generationId: '2012R2',
  /** Virtual machines of generation 2, which boot from SCSI. */
  generation2: '2012R2',
  /** A running virtual machine reserves a file for its memory only if its stop action is Save. */
  memoryFileOnlyForSave: '2012R2',
  /** The cluster monitors the heartbeat of a guest unless that is turned off. */
  guestHeartbeatByDefault: '2012R2',
  /** The Standard edition has failover clustering and the limits of Datacenter; there is no Enterprise edition. */
  equalEditions: '2012R2',
  /** The console says Roles for Services and Applications. */
  roles: '2012R2',
  /** The cmdlets of its Virtual Machine Manager have nouns that begin with SC. */
  prefixedCmdlets: '2012R2',
  /** Its Virtual Machine Manager has four checks of the cluster reserve, instead of one count of slots. */
  overcommitChecks: '2012R2',
  vhdx: '2012R2',
  /** All kinds of traffic may share one team of ports, with QoS. */
  convergedNetworks: '2012R2',
  /** The logo of supported servers reads "Certified for Windows Server". */
  certifiedLogo: '2012R2',
  /** Hyper-V decides at run time how much memory the parent partition keeps. */
  automaticHostReserve: '2012R2',
  /** The cluster log keeps a configurable number of heartbeats (RouteHistoryLength). */
  routeHistory: '2012R2',
  /** Its servers have many cores, fast networks and flash arrays, and are licensed differently from those of 2008. */
  laterHardware: '2012R2',

  cloudWitness: '2016',
  /** The cluster knows its sites: a preferred site, placement by site, and heartbeats between sites. */
  siteAwareness: '2016',
  /** A node that loses contact is isolated before its virtual machines fail over, and quarantined if that recurs. */
  isolation: '2016',
  /** A virtual machine that loses its storage pauses instead of crashing. */
  storageResiliency: '2016',
  /** A full LUN pauses only the virtual machines whose disk must grow. */
  pausesOnlyWriting: '2016',
  /** Sets of groups that start after each other. */
  groupSets: '2016',
  /** A node starts a virtual machine without a role only while its cluster service runs (R-1840). */
  localStartNeedsService: '2016',
  loadBalancing: '2016',
  /** Static memory can change while the guest runs. */
  liveMemory: '2016',
  /** Generation 2 gets and loses network adapters while it runs. */
  liveAdapters: '2016',
  /** A checkpoint is made by the backup service of the guest, and holds no memory. */
  productionCheckpoints: '2016',
  /** A host runs several configuration versions, and upgrades a virtual machine only when asked. */
  versionUpgrades: '2016',
  /** A cluster in several sites can have Cluster Shared Volumes. */
  stretchedVolumes: '2016',
  /** The pause of a shared volume that lost its coordinator is logged as 5157. */
  expectedPauses: '2016',
  /** Storage Spaces Direct. */
  storagePools: '2016',
  /** The cluster uses several adapters of a node on the same subnet. */
  multiAdapterNetworks: '2016',
  /** Metrics order the networks of a host, which has no binding order. */
  networkMetrics: '2016',

  /** A file share witness on a device without a domain, such as a router with a USB drive. */
  usbWitness: '2019',
  /** A cluster service that hangs is terminated after a live dump, instead of stopping its host (HangRecoveryAction 6). */
  hangEndsService: '2019',
  /** Ends `localStartNeedsService`, which no source reports for later versions. */
  localStartWithoutService: '2019',
  nestedResiliency: '2019',
  /** Get-HealthFault. */
  healthFaults: '2019',

  affinityRules: '2022',
  /** A virtual switch can no longer be created on an LBFO team. */
  refusesLbfoTeams: '2022',
  /** Draining a server of a pool puts its drives into storage maintenance mode. */
  drainStopsStorage: '2022',
  /** MaximumParallelMigrations of the cluster overrides the limit of each host. */
  clusterMigrationLimit: '2022',

  /** A Cluster Shared Volume that has failed waits for its next try, even if its disk is back. */
  timedVolumeRetry: '2025',
} as const satisfies Record<string, ClusterOs>;

export type Capability = keyof typeof SINCE;

/** Returns whether a version has a capability. No version, as for a host outside of clusters, counts as the default. */
export const can = (os: ClusterOs | null | undefined, capability: Capability): boolean =>
  OS_KEYS.indexOf(os ?? DEFAULT_OS) >= OS_KEYS.indexOf(SINCE[capability]);

/** Returns whether a version is the first one with a capability. */
export const isFirstWith = (os: ClusterOs | null, capability: Capability): boolean =>
  os === SINCE[capability];

/** Returns the version itself if it has the capability, and otherwise the first one that does. */
export const versionWith = (capability: Capability, os?: ClusterOs): ClusterOs =>
  os !== undefined && can(os, capability) ? os : SINCE[capability];

/** Heartbeats that are missed in a row before a connection counts as down. */
type Thresholds = { sameSubnet: number; crossSubnet: number };

type Version = {
  /** When the clock of a new datacenter starts: a Monday some months after the release. */
  startsAt: string;
  /** QuorumArbitrationTimeMax, as Microsoft documents its default. */
  maxArbitrationMs: number;
  /** After this time a failed witness disk is tried again. */
  witnessDiskRetryMs: number;
  thresholds: Thresholds;
  /** The defaults once the cluster has a virtual machine, if they differ. */
  thresholdsWithVms: Thresholds | null;
  maxThreshold: number;
  /** The default of RouteHistoryLength. */
  routeHistory: number;
  /** Live migrations that a host takes part in at once, by default. */
  parallelMigrations: number;
  nodes: number;
  /** Running virtual machines of a cluster that Microsoft supports; null: only those of each host are limited. */
  clusterVms: number | null;
  /** Running virtual machines of a host; null: it depends on the update for processors of six cores. */
  hostVms: number | null;
  hostCpus: number;
  hostMB: number;
  /** Running virtual processors of a host; null: eight for each logical processor. */
  hostVcpus: number | null;
  vmCpus: number;
  vmMB: number;
  /** The maximum size of one virtual hard disk: VHD, later VHDX. */
  diskMB: number;
};

const GB = 1_024;
const TB = 1_024 * GB;

const V2008: Version = {
  startsAt: '2008-11-03T08:00:00',
  maxArbitrationMs: 60_000,
  witnessDiskRetryMs: 3_600_000,
  thresholds: { sameSubnet: 5, crossSubnet: 5 },
  thresholdsWithVms: null,
  maxThreshold: 10,
  routeHistory: 0,
  parallelMigrations: 1,
  nodes: 16,
  clusterVms: null,
  hostVms: null,
  hostCpus: 24,
  hostMB: TB,
  hostVcpus: null,
  vmCpus: 4,
  vmMB: 64 * GB,
  diskMB: 2_040 * GB,
};

const V2008R2: Version = {
  ...V2008,
  startsAt: '2010-03-01T08:00:00',
  maxArbitrationMs: 20_000,
  clusterVms: 1_000,
  hostVms: 384,
  hostCpus: 64,
};

const V2012R2: Version = {
  ...V2008R2,
  startsAt: '2014-03-03T08:00:00',
  witnessDiskRetryMs: 900_000,
  thresholdsWithVms: { sameSubnet: 10, crossSubnet: 20 },
  maxThreshold: 120,
  routeHistory: 10,
  parallelMigrations: 2,
  nodes: 64,
  clusterVms: 8_000,
  hostVms: 1_024,
  hostCpus: 320,
  hostMB: 4 * TB,
  hostVcpus: 2_048,
  vmCpus: 64,
  vmMB: TB,
  diskMB: 64 * TB,
};

// From here on, the limits are those of Microsoft's "Plan for Hyper-V scalability in Windows Server", for generation 2.
const V2016: Version = {
  ...V2012R2,
  startsAt: '2017-03-06T08:00:00',
  thresholds: { sameSubnet: 10, crossSubnet: 20 },
  thresholdsWithVms: null,
  routeHistory: 20,
  hostCpus: 512,
  hostMB: 24 * TB,
  vmCpus: 240,
  vmMB: 12 * TB,
};

const V2019: Version = {
  ...V2016,
  startsAt: '2019-03-04T08:00:00',
  thresholds: { sameSubnet: 20, crossSubnet: 20 },
};

const V2022: Version = {
  ...V2019,
  startsAt: '2023-03-06T08:00:00',
  parallelMigrations: 1,
  hostCpus: 1_024,
  hostMB: 256 * TB,
  vmCpus: 1_024,
  vmMB: 240 * TB,
};

const V2025: Version = { ...V2022, startsAt: '2025-03-03T08:00:00', hostCpus: 2_048, vmCpus: 2_048 };

export const VERSIONS: Record<ClusterOs, Version> = {
  '2008': V2008,
  '2008R2': V2008R2,
  '2012R2': V2012R2,
  '2016': V2016,
  '2019': V2019,
  '2022': V2022,
  '2025': V2025,
};

/** Returns the default heartbeat thresholds of a cluster (R-1300). */
export const defaultThresholds = (os: ClusterOs, hasVms: boolean): Thresholds =>
  (hasVms ? VERSIONS[os].thresholdsWithVms : null) ?? VERSIONS[os].thresholds;

/** The limits of the newest version bound the schemas of files and of the API; those of each version are checked after them. */
export const LARGEST = V2025;

/** Returns the newest version among clusters or hosts. */
export const newestVersionOf = (
  some: Iterable<{ readonly os?: ClusterOs | null | undefined }>,
): ClusterOs => {
  const present = new Set(Array.from(some, ({ os }) => os));
  return OS_KEYS.findLast((os) => present.has(os)) ?? DEFAULT_OS;
};
