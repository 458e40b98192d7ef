/**
 * The facts read from the rows of all tables, before rows about the same object are merged. Names keep their original
 * spelling.
 */
import type {
  InventoryCluster,
  InventoryHost,
  InventoryMachine,
  InventoryNetwork,
  InventoryVolume,
  Platform,
} from '../inventory.ts';

/** Files and tables are numbered in the order of reading. */
export type FactOrigin = { file: number; table: number; platform: Platform | null };

/** `server`: the vCenter server. Cluster names and machine ids are unique only within one server. */
export type Fact = {
  origin: FactOrigin;
  cluster: string | null;
  datacenter?: string | null;
  server?: string | null;
};

/** `drive`: a drive letter, which is a cluster disk or a local one. */
export type VolumeName = { name: string; kind: 'csv' | 'smb' | 'drive' | 'datastore' };

/** A machine's role in Hyper-V Replica. `lastAt`: the local time of the last replication, as text. */
export type ReplicationFact = {
  mode: 'primary' | 'replica' | 'extended' | 'test';
  health: 'Normal' | 'Warning' | 'Critical' | null;
  lastAt: string | null;
};

export type MachineFact = Fact &
  Partial<Omit<InventoryMachine, 'volumes'>> & {
    name: string;
    /** The row's location, as shown to the user. */
    place: string;
    id?: string | null;
    /** The name of its clustered role, if that is known. */
    role?: string | null;
    /** The cluster of its host, from the list of hosts. Distinguishes machines with the same name. */
    hostCluster?: string | null;
    /** The machine is known only from a clustered role. */
    isOnlyRole?: true;
    /** Its table says that its host is in no cluster. */
    standalone?: boolean;
    /** The volumes of its disks, and that of its configuration. */
    disksOn?: VolumeName[];
    filesOn?: VolumeName[];
    isosOn?: VolumeName[];
    /** The possible owners that a shortened list shows. */
    firstOwners?: string[];
    /** The number of disks, according to the table of machines. */
    diskCount?: number | null;
    replication?: ReplicationFact | null;
  };

/** A clustered role. `isMachine` is null if its table does not say. */
export type RoleFact = MachineFact & { role: string; isMachine: boolean | null; isCore: boolean };

/** `allMachines`: the host's own count of its machines, running or not. */
export type HostFact = Fact &
  Partial<InventoryHost> & { name: string; isNode?: boolean; allMachines?: number | null };

export type ClusterFact = Fact & Partial<Omit<InventoryCluster, 'name'>>;

/** A row of a table of the disks, network adapters or DVD drives of machines. */
type DeviceFact = Pick<MachineFact, 'disksOn' | 'isosOn' | 'switches' | 'portGroups'> & {
  machine: string;
  isRaw?: boolean;
  host: string | null;
};

/** A row of a table of the storage paths, network adapters or drives of hosts. */
type HostPartFact = Partial<
  Pick<InventoryHost, 'paths' | 'switches' | 'portGroups' | 'drives' | 'isSilent'>
> & {
  host: string;
  use?: Pick<InventoryHost, 'cpuUsedPercent' | 'cpuPeakPercent' | 'memoryUsedPercent'>;
  /** The row is a template that was left out, but that the host may count. */
  isTemplate?: true;
  /** The row is a running vCenter agent that was left out, but that the host may count. */
  isRunningAgent?: true;
};

/**
 * `isResourceName`: the name is that of the cluster resource, because the table lacks the Cluster Shared Volume's
 * folder, which machines refer to. `node`: its owner. `isDevice`: the row is a device of one host, and need not be a
 * datastore.
 */
export type VolumeFact = Fact &
  InventoryVolume & { isResourceName?: boolean; node?: string | null; isDevice?: true };

/**
 * A further sheet about machines. Its rows are read on demand, because that is slow and rarely needed. `isUsed`: it has
 * filled a gap.
 */
export type RepeatedSheet = { rowsOf: () => MachineFact[]; isUsed: boolean };

export type Facts = {
  clusters: ClusterFact[];
  hosts: HostFact[];
  machines: MachineFact[];
  roles: RoleFact[];
  /** From Get-ClusterOwnerNode, for a role or a resource. */
  owners: { of: string; nodes: string[]; isShortened: boolean }[];
  /** From Get-ClusterResource. */
  resources: { name: string; role: string; isMachine: boolean }[];
  devices: DeviceFact[];
  hostParts: HostPartFact[];
  /** From Get-ClusterAffinityRule. */
  rules: { name: string; isApart: boolean; isSoft: boolean; roles: string[] }[];
  repeated: RepeatedSheet[];
  volumes: VolumeFact[];
  networks: (Fact & Omit<InventoryNetwork, 'cluster'>)[];
};

export const noFacts = (): Facts => ({
  clusters: [],
  hosts: [],
  machines: [],
  roles: [],
  owners: [],
  resources: [],
  devices: [],
  hostParts: [],
  rules: [],
  repeated: [],
  volumes: [],
  networks: [],
});
