/**
 * What an import had to assume because its inventory did not say, and what the datacenter has that is not simulated.
 * Only topics are stored: free text could contain names, which must be replaceable before a file is shared.
 */
export const ASSUMPTION_TOPICS = [
  /** The memory of hosts. With `count`, only that of so many; with `hosts`, only that of those, which are down. */
  'host-size',
  /** The hosts themselves are a proposal. */
  'hosts',
  /** The host of some virtual machines. */
  'placement',
  'power-state',
  /** The memory of some virtual machines. */
  'memory',
  'witness',
  'version',
  /** Whether virtual machines are highly available. */
  'clustered',
  /** The volume of some virtual machines. */
  'volumes',
  /**
   * The speed and the ports of networks and arrays, and that `count` machines have disks of `hasMB`. In a file without
   * evidence, also the four topics from `array` on.
   */
  'hardware',
  /** Also that `count` listed machines with an unknown system run Windows. */
  'boot-times',
  /** A domain controller outside of the clusters. */
  'directory',
  /** The hosts run more virtual machines than the inventory lists, so results are too optimistic. */
  'missing-machines',
  /** Some virtual machines that run in reality start turned off or smaller, because they did not fit. */
  'did-not-fit',
  /** Storage that is simulated as volumes of a shared array, although it is of this kind. vSAN may become a pool, with `hasMB` raw in each host. */
  'vsan',
  'nfs',
  's2d',
  'smb',
  'local-storage',
  /** The volumes are on the arrays that the datacenter has, without a mirror. */
  'array',
  /** All hosts are in one site. */
  'site',
  /** How many switches each network has. */
  'switches',
  /** How many paths lead from each host to its storage. */
  'paths',
  /** A drive letter of a clustered virtual machine is a cluster disk. */
  'drives',
  /** All disks of a virtual machine are beside its configuration. */
  'disks',
  /** VMware HA is turned on. */
  'ha',
  /** Hosts that appear only in the rows of virtual machines are as large as the others. */
  'unlisted-hosts',
  /** The volumes of a pool whose resiliency is not given are mirrors with `count` copies. */
  'resiliency',
  /** The drives of a pool are healthy and, if none are listed, alike in each node. */
  'pool-drives',
  /** `volume`, and `count` datastores in all, are shared, although only the machines of one host use each. */
  'shared',
  /**
   * The nodes have different processors. No machine uses compatibility mode, and processors whose generations cannot be
   * compared are compatible.
   */
  'processors',
  /** The interval and the volume of replicas and, where the files lack them, their server and their age. */
  'replicas',
  /** Some running machines have no measured load, and keep `count` percent of their processors busy. */
  'load',
  /** Each core of some hosts has two threads. */
  'cores',
  /** The file share witness of two nodes is on neither of them, and on none of their machines. */
  'witness-place',
  /**
   * `count` running machines that the files lack share the memory and processor use of their hosts that the listed
   * machines do not explain.
   */
  'estimated-machines',
  /** The raw device mappings of `vms` are simulated and priced as virtual hard disks. */
  'raw-disks',
  /** The virtual processors of some machines. */
  'vcpus',
  /** The tables were understood correctly, although a unit or a kind of row was guessed, or rows were left out. */
  'reading',
  /** The memory of `hosts`, which are in no cluster. */
  'single-host-size',
  /** The processors are as busy as on average, although the files show higher peaks. */
  'peak-load',
] as const;

export type AssumptionTopic = (typeof ASSUMPTION_TOPICS)[number];

/** The objects that an assumption or a piece of evidence is about, by their names, and its figures. */
export type ImportSubject = {
  /** Left out: the whole datacenter. */
  cluster?: string | undefined;
  hosts?: string[] | undefined;
  vms?: string[] | undefined;
  volume?: string | undefined;
  count?: number | undefined;
  hasMB?: number | undefined;
};

/**
 * `answered`: the user has confirmed or corrected the assumption. Anything without an assumption was read from the
 * files.
 */
export type Assumption = ImportSubject & {
  topic: AssumptionTopic;
  answered?: boolean | undefined;
  /** The logical processors of each proposed host, if the files have a measured load. */
  logicalCpus?: number | undefined;
};

/** The disk size of a machine for which no file gives one, unless the user enters another. */
export const GUESSED_DISK_GB = 40;
