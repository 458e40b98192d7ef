/**
 * A scenario as the engine takes it: validated, times in milliseconds, references still by name. Names are unique
 * within their kind. The file format, its JSON Schema and the checks are in `src/simulation/scenario`.
 */
import type { ComputerObjects } from './clusters/computer-objects.ts';
import type { AppEdition } from './machines/editions.ts';
import type { ActionName, NamedArgs } from './actions.ts';
import type { Flat } from './actions/values.ts';
import type { OwnedHardware } from './targets/owned.ts';
import type { ClusterResiliency, GroupResiliency, OptionalSettings } from './clusters/resiliency.ts';
import type { Assumption } from './import/assumptions.ts';
import type { ControllerKey } from './storage/controllers.ts';
import type { ClusterOs } from './versions/cluster-os.ts';
import type { Condition } from './replay/condition.ts';
import type { NamedVotes } from './clusters/votes.ts';
import type { Customers } from './customers/customers.ts';
import type { MemorySettings } from './machines/memory-settings.ts';
import type { ImportEvidence } from './import/evidence.ts';
import type { NamesInFiles } from './import/names-in-files.ts';
import type { AppliedChange } from './replay/applied-change.ts';
import type { FaultFieldName, FaultKind } from './faults.ts';
import type { FailbackWindow } from './clusters/failback.ts';
import type { GuestClusterKind, GuestQuorumModel } from './clusters/guest-clusters.ts';
import type { ScenarioHostGroup } from './hosts/host-groups.ts';
import type { IntegrationInput } from './machines/integration.ts';
import type { ScenarioReplication } from './array-replication/replication.ts';
import type { Edition } from './versions/limits.ts';
import type { LoadSettings } from './load/profiles.ts';
import type { AppKey, GuestKey } from './machines/guests.ts';
import type { QuorumModel } from './records/failover-cluster.ts';
import type {
  FabricKey,
  Host,
  Install,
  NetworkRole,
  Nic,
  ServerRole,
  StorageArray,
  VolumeKind,
} from './records/hardware.ts';
import type { ScenarioLibraryItem } from './records/library.ts';
import type { ScenarioSite, ScenarioSiteLink } from './records/sites.ts';
import type { OfflineAction } from './records/virtual-machines.ts';
import type { OwnMoney } from './business-figures/money.ts';
import type { MpioPolicy } from './storage/mpio.ts';
import type { PowerPlan } from './hosts/power.ts';
import type { ResourcePolicies, ScenarioResource } from './clusters/policies.ts';
import type { ClusterRoles, Role } from './roles/settings.ts';
import type { ScenarioService } from './services/settings.ts';
import type { Assumable } from './setup/assumed.ts';
import type { SimMs } from './units.ts';
import type { DiskPlan } from './machines/virtual-disks.ts';
import type { AdapterSettings, DvdSettings } from './machines/vm-devices.ts';
import type { EsxSettings } from './vmware/esx.ts';
import type { PoolHardware, VolumeLayout } from './pools/pool.ts';
import type { VmVersion } from './machines/vm-versions.ts';
import type { ScenarioReplica, ScenarioReplicaServer } from './replica/replica.ts';
import type { StoredTargets } from './targets/stored-targets.ts';
import type { BlankStage, HostPart } from './hosts/bare.ts';
import type { HostReserves, PlacementSettings } from './load/placement.ts';
import type { ProAutomation } from './load/pro.ts';
import type { OwnRunbook } from './failures/runbook.ts';
import type { ScenarioEquipment } from './backup/equipment.ts';
import type { RecoveryTest } from './backup/tests.ts';
import type { ScenarioStore } from './backup/stores.ts';

export type TimingProfileName = 'reference' | 'calibrated';

export type ScenarioNic = {
  name: string;
  purpose: Nic['purpose'];
  network: string | null;
  /** The subnet of the adapter's site, if the network spans several sites. */
  subnet?: string | null;
  team?: string | null;
  /** Left out: the iSCSI session is persistent. */
  session?: Nic['session'];
};

export type ScenarioHost = Assumable & {
  name: string;
  site?: string;
  model: string;
  install: Install;
  /** Left out: Server Core keeps as much memory for itself as a full installation. */
  coreSavesMemory?: boolean | undefined;
  /** The host has only Windows and Hyper-V installed. */
  bare?: boolean | undefined;
  /** The parts that a partly prepared host still lacks. It replaces `bare`. */
  lacks?: HostPart[] | undefined;
  /** Left out: the defaults of VMM. */
  reserves?: HostReserves | undefined;
  updateLevel?: number | undefined;
  /** Left out: as many capacity drives as the other servers of its pool. */
  poolDrives?: number | undefined;
  /** An ESX host is in no host group, not even that of its VirtualCenter server. */
  inAllHosts?: boolean | undefined;
  /** Left out: the version of its cluster, or else 2008. */
  os?: ClusterOs;
  /** Left out: it runs Hyper-V. */
  esx?: EsxSettings;
  /** Left out: Enterprise. */
  edition?: Edition;
  processorUpdate?: boolean;
  logo?: boolean;
  ramMB: number;
  logicalCpus: number;
  cpu: Host['cpu'];
  /** Left out: Balanced. */
  powerPlan?: PowerPlan;
  fabric: FabricKey;
  /** Left out or null: the default for the fabric. */
  mpio?: MpioPolicy | null;
  nics: ScenarioNic[];
  /** At the start: on and, in a cluster, Up; or off. */
  power: 'on' | 'off';
  /** Its node is paused at the start. */
  paused?: boolean;
  /** How long a shutdown waits for the host's virtual machines. Left out: the default of Windows. */
  shutdownGraceMs?: number;
  /** Left out: true. */
  inDomain?: boolean | undefined;
  replicaServer?: ScenarioReplicaServer;
};

export type ScenarioLun = {
  name: string;
  sizeMB: number;
  letter: string | null;
  /** Left out: plain, for one host at a time. */
  kind?: VolumeKind | 'vmfs' | 'smb';
  /** The disk on which it is mounted in a folder. */
  mountedUnder?: string | null;
  /** The preferred controller. Left out: A and B alternately. */
  controller?: ControllerKey | null;
  inPool?: VolumeLayout | undefined;
  /** The cluster, host or VirtualCenter server that has it, if no virtual machine decides that. For a LUN in use, it accepts
   * that some nodes cannot reach it. */
  presentedTo?: string | undefined;
  /** Left out on a bare array: blank while it is unused. */
  prepared?:
    | { stage: BlankStage | 'formatted'; diskNumber: number; volumeNumber?: number | undefined }
    | undefined;
  /** Left out: the settings of its first virtual machine. */
  diskResource?: ScenarioResource | undefined;
};

export type ScenarioArray = Omit<
  StorageArray,
  | 'id'
  | 'site'
  | 'luns'
  | 'down'
  | 'controllers'
  | 'autoFailback'
  | 'controllersOut'
  | 'firmwareUpdate'
  | 'stallUntil'
  | 'rebuildUntil'
  | 'rebuildLeftMs'
  | 'dataLost'
  | 'damage'
  | 'replication'
  | 'persistentReservations'
  | 'capacityMB'
  | 'pool'
> &
  Assumable & {
    site?: string;
    replication?: ScenarioReplication | undefined;
    pool?:
      | (PoolHardware & { cluster: string; spare: number; formerServers?: number | undefined })
      | undefined;
    /** Left out: it follows from the disks and the LUNs. */
    capacityMB?: number;
    /** Left out: true. */
    persistentReservations?: boolean;
    luns: ScenarioLun[];
    /** Left out: two. */
    controllers?: 1 | 2;
    /** Left out: true. */
    autoFailback?: boolean;
  };

export type ScenarioVm = Assumable &
  OptionalSettings<GroupResiliency> & {
    name: string;
    guest: GuestKey;
    app: AppKey;
    ramMB: number;
    /** 2008 R2 or later; left out: static memory. `demandMB`: the average demand; null: the default. */
    dynamicMemory?: (MemorySettings & { demandMB: number | null }) | null;
    /** Left out: typical for its application. */
    load?: LoadSettings;
    /** Memory that a save writes; null: the guest's default fraction of `ramMB`. */
    usedMB: number | null;
    vcpus: number;
    diskMB: number;
    /** One disk for each of its LUNs, then any others; left out: a fixed disk on each LUN. */
    disks?: DiskPlan[];
    luns: string[];
    /** Left out: `DEFAULT_CHANGES_MB`. */
    changesMBPerHour?: number;
    /** The host that owns it at the start. */
    on: string;
    state: 'running' | 'off' | 'saved';
    offlineAction: OfflineAction;
    /** 2008 R2 or later; off if left out. The cluster fails a guest that sends no heartbeat for a minute. */
    checkHeartbeat?: boolean;
    /** 2008 R2 or later; off if left out. The guest sees no feature that other processors of the vendor lack. */
    cpuCompatibility?: boolean;
    generation?: 1 | 2;
    /** Left out: true. */
    holdsData?: boolean | undefined;
    /** Left out: the default of its host. */
    configurationVersion?: VmVersion | undefined;
    /** Left out: true. */
    liveMigration?: boolean | undefined;
    edition?: Edition | undefined;
    appEdition?: AppEdition | undefined;
    integrationServices: IntegrationInput;
    /** The age of the last backup; left out: there is none. */
    backupAgeHours?: number | undefined;
    keepBackups?: number | undefined;
    preferredOwners: string[];
    /** Empty: every node. */
    possibleOwners: string[];
    antiAffinity: string[];
    autoStart: boolean;
    persistent: boolean;
    failoverThreshold: number | null;
    failoverPeriodMs: number;
    /** Left out: failback is prevented, as in Windows. Without a window, it can happen at any time. */
    autoFailback?: boolean;
    failbackWindow?: FailbackWindow | null;
    /** For all resources of its group. A policy that is left out has the default of 2008. */
    policies?: Partial<ResourcePolicies>;
    /** Left out: its configuration resource has the same possible owners and policies. */
    configurationResource?: ScenarioResource | undefined;
    /** Left out: clustered where its host is a node. */
    highlyAvailable?: boolean;
    /** Left out: not started by its host. */
    startsWithHost?: boolean;
    startsIfRunning?: boolean;
    startDelaySeconds?: number;
    /** Left out: one adapter, with a static MAC address. */
    adapters?: AdapterSettings[];
    dvd?: DvdSettings | null;
    replica?: ScenarioReplica;
  } & OptionalSettings<Role>;

/** A failover cluster of guests; its members are virtual machines of the file. */
export type ScenarioGuestCluster = {
  name: string;
  kind: GuestClusterKind;
  quorumModel: GuestQuorumModel;
  /** In the order in which they take the application over. */
  members: string[];
  /** Where the application is at the start. */
  active: string;
  /** The LUN that they share over iSCSI; null where each member has a copy. */
  lun: string | null;
  /** The groups of its members get its name as a common anti-affinity name. */
  keepApart: boolean;
};

/** A domain controller, a DNS server, or both. */
export type ScenarioServer = Assumable & {
  name: string;
  roles: ServerRole[];
  site?: string;
  /** The virtual machine that is this server; null: an external computer. */
  vm: string | null;
  reachableAtMs: SimMs;
};

export type ScenarioCluster = Assumable &
  OptionalSettings<ClusterResiliency> &
  NamedVotes & {
    name: string;
    replicaBroker?: string;
    replicaServer?: ScenarioReplicaServer;
    /** Left out: 2008. */
    os?: ClusterOs;
    quorumModel: QuorumModel;
    /** Name of the witness LUN, with NDM and DO. */
    witness: string | null;
    /** Name of the witness share, with NFSM. */
    share: string | null;
    heartbeat: { delayMs: number; threshold: number };
    /** Left out: the defaults of Windows, 1 s and 5. */
    crossSubnet?: { delayMs: number; threshold: number };
    /** Between sites, from 2016; left out: the default. */
    crossSite?: { delayMs: number; threshold: number };
    /**
     * After a node loss, a group without preferred owners goes to a random node, or in later versions by free memory
     * (the default of Windows).
     */
    randomizeOwners: boolean;
    roleSettings?: OptionalSettings<ClusterRoles>;
    routeHistoryLength?: number | undefined;
    /** Left out: 1. */
    reserveNodes?: number | undefined;
    proAutomation?: ProAutomation | undefined;
    approvedLevel?: number | undefined;
    /** Left out: its pool has the version of the cluster. */
    poolOs?: ClusterOs | undefined;
    /** In node-number order; the first owns the Cluster Group at the start. */
    nodes: string[];
  };

/** The fields of a fault as in a file: objects by name, several in a list, amounts as numbers. */
export type NamedFaultFields = { [F in FaultFieldName]?: string | number | boolean | readonly string[] };

type FaultAction = 'injectFault' | 'healFault';

/**
 * An action at a set time. Names replace ids, as an administrator would write them. A fault is identified by its kind
 * and its fields.
 */
export type TimedAction =
  | { [N in ActionName]: Flat<{ at: SimMs; do: N } & NamedArgs[N]> }[Exclude<ActionName, FaultAction>]
  | ({ at: SimMs; do: FaultAction; fault: FaultKind } & NamedFaultFields);

/** A condition that must hold at `at`, or with `when` at every or at some instant up to `at`. */
export type ScenarioExpectation = { at: SimMs; when?: 'always' | 'once' } & Condition;

/** A kind of fault that occurs at random: how often, and how long its repair takes. */
export type ScenarioRandomFault = {
  fault: FaultKind;
  /** The objects that it may affect; null: all of their kind. */
  on: string[] | null;
  /** The other fields of the fault. */
  fields: NamedFaultFields;
  /** The average frequency for each object. */
  perYear: number;
  from: SimMs;
  /** The median; half of all repairs take longer. */
  repairMs: number;
  /** Deviation of the logarithm of the repair time; 0: always the median. */
  spread: number;
};

/** A setup with a name. Read it with `setupOfOption`, because its machines and services are those of the datacenter. */
export type StoredOption = {
  name: string;
  /** Its first name, to which its prices and lines refer. A rename leaves them alone, so that one Undo takes it back whole. */
  billedAs?: string | undefined;
  former?: boolean | undefined;
  setup: Scenario;
};

export type Scenario = StoredTargets & {
  name: string;
  description: string;
  seed: string;
  /** Local date and time of the datacenter at t = 0, `YYYY-MM-DDTHH:MM:SS`. */
  startsAt: string;
  timing: { profile: TimingProfileName; jitter: boolean };
  networks: {
    name: string;
    role: NetworkRole;
    subnet: string;
    purpose: Nic['purpose'];
    gbits?: number;
    switchName?: string | undefined;
  }[];
  sites?: (ScenarioSite & Assumable)[];
  siteLinks?: (ScenarioSiteLink & Assumable)[];
  hosts: ScenarioHost[];
  arrays: ScenarioArray[];
  clusters: ScenarioCluster[];
  /** Left out: none. */
  hostGroups?: ScenarioHostGroup[];
  vms: ScenarioVm[];
  /** Left out: none. */
  guestClusters?: ScenarioGuestCluster[];
  /** Left out: one external computer that is both domain controller and DNS server, and is always available. */
  servers?: ScenarioServer[];
  /** Read them with `storesOf`. */
  backupStores?: ScenarioStore[];
  /** Services list these among their `servers`. */
  equipment?: ScenarioEquipment[];
  /** Read them with `testsOf`. */
  tests?: RecoveryTest[];
  /** Left out: the default figures. */
  money?: OwnMoney;
  /** Left out: the load does not depend on customers. */
  customers?: Customers;
  /** Left out: they follow from the roles of the virtual machines. */
  services?: ScenarioService[];
  /** In addition to the default items. */
  library?: ScenarioLibraryItem[];
  /** The names of default items that the library does not have. */
  removedFromLibrary?: string[];
  /** Left out: the defaults of VMM. */
  placement?: PlacementSettings;
  computerObjects?: ComputerObjects;
  runbook?: OwnRunbook;
  /** Set for an imported datacenter. */
  assumptions?: Assumption[];
  evidence?: ImportEvidence[];
  /** Read it with `namesInFilesOf`. */
  namesInFiles?: NamesInFiles;
  /** The changes and answers of Risks that the design includes, oldest first. */
  applied?: AppliedChange[];
  ownedHardware?: OwnedHardware;
  options?: StoredOption[] | undefined;
  /** The licenses were bought with the newest version of Windows Server, whichever one is installed. */
  newestLicenses?: boolean | undefined;
  /** Whether it holds the user's own data. Read it with `hasRealNames`. */
  realNames?: boolean;
  /** Whether its hosts were sized from measurements, as the assessment does. */
  baseline?: true;
  /** Its stored history recovers from a disaster, by the defaults of `earlier-defaults.ts`. Its setup lacks this. */
  earlierDefaults?: boolean;
  orders: TimedAction[];
  randomFaults: ScenarioRandomFault[];
  expect: ScenarioExpectation[];
  /** When the headless runner stops by default. */
  untilMs: SimMs;
};
