/** The design changes with which a history can be replayed: "the same, with one more node". */

export type ChangeInfo = {
  /** The kind of object that is changed; null: the whole datacenter. */
  of: 'clusters' | 'networks' | 'arrays' | 'vms' | null;
  label: string;
  /** Follows "With" or "Without". `{name}` is the object that is changed. */
  phrase: string;
  /** Exactly what is different. */
  summary: string;
  /** The change applies to a storage pool, which is listed among the arrays. */
  isOfPool?: true;
  /**
   * The causes that it can end: the kinds of reason why machines stay down, the parts that it gives a spare, and what a
   * service lacks (`noCopy`, `lostWork`, `downtime`). Only a play shows whether it does.
   */
  ends?: readonly string[];
};

export const CHANGES = {
  oneMoreNode: {
    of: 'clusters',
    ends: ['memory', 'parked', 'apart', 'tooMany', 'noOwner', 'votes', 'pool'],
    label: 'One more node',
    phrase: 'one more node in {name}',
    summary: 'The new node is like the last one and starts empty. The quorum configuration stays the same.',
  },
  oneNodeLess: {
    of: 'clusters',
    label: 'One node less',
    phrase: 'one node less in {name}',
    summary: 'The smallest nodes leave the cluster, and their virtual machines move to the others.',
  },
  noWitness: {
    of: 'clusters',
    label: 'No witness',
    phrase: 'a witness for {name}',
    summary: 'The cluster uses Node Majority.',
  },
  witness: {
    of: 'clusters',
    ends: ['votes', 'network'],
    label: 'Add a witness',
    phrase: 'a witness for {name}',
    summary: 'Node Majority becomes Node and File Share Majority.',
  },
  outsideWitness: {
    of: 'clusters',
    ends: ['votes', 'network'],
    label: 'A witness outside the sites',
    phrase: 'a witness outside the sites for {name}',
    summary: 'The witness is a file share in a third location, which no loss of a site affects.',
  },
  nodeVotes: {
    of: 'clusters',
    ends: ['votes', 'network'],
    label: 'Votes for the nodes',
    phrase: 'votes for the nodes of {name}',
    summary: 'Disk Only becomes Node and Disk Majority.',
  },
  r2: {
    of: 'clusters',
    label: 'Windows Server 2008 R2',
    phrase: 'Windows Server 2008 R2 on {name}',
    summary: 'Nodes are evacuated by live migration. A quick migration stays a quick migration.',
  },
  newestVersion: {
    of: 'clusters',
    ends: ['site'],
    label: 'Windows Server 2025',
    phrase: 'Windows Server 2025 on {name}',
    summary:
      'The hardware and the guests stay the same. Settings that have their default get the default of 2025.',
  },
  liveMigration: {
    of: 'clusters',
    ends: ['migration'],
    label: 'Live migration (from 2008 R2)',
    phrase: 'live migration (2008 R2 or later) in {name}',
    summary:
      'The nodes run Windows Server 2008 R2 or later, and each quick migration is a live migration if possible.',
  },
  secondNetwork: {
    of: 'clusters',
    ends: ['network'],
    label: 'One more cluster network',
    phrase: 'one more cluster network in {name}',
    summary: 'Each node gets an adapter on a new heartbeat network with its own switch.',
  },
  shorterIsolation: {
    of: 'clusters',
    ends: ['restart'],
    label: 'Resiliency period of 10 s',
    phrase: 'a resiliency period of 10 s in {name}',
    summary:
      'Virtual machines fail over 10 s after their node is isolated, unless they have a period of their own.',
  },
  longerStorageWait: {
    of: 'clusters',
    label: 'Wait 2 hours for storage',
    phrase: 'a timeout of 2 hours for lost storage in {name}',
    summary: 'Virtual machines on shared volumes stay paused for up to 2 hours before they are turned off.',
  },
  quarterMoreMemory: {
    of: 'clusters',
    ends: ['memory', 'parked'],
    label: '25 % more memory in each node',
    phrase: '25 % more memory in each node of {name}',
    summary: 'The virtual machines keep their memory settings.',
  },
  halfMoreMemory: {
    of: 'clusters',
    ends: ['memory', 'parked'],
    label: '50 % more memory in each node',
    phrase: '50 % more memory in each node of {name}',
    summary: 'The virtual machines keep their memory settings.',
  },
  moreMemory: {
    of: 'clusters',
    ends: ['memory', 'parked'],
    label: 'Twice the memory in each node',
    phrase: 'twice the memory in each node of {name}',
    summary: 'The virtual machines keep their memory settings.',
  },
  sameProcessors: {
    of: 'clusters',
    ends: ['savedState'],
    label: 'The same processors in all nodes',
    phrase: 'the same processors in all nodes of {name}',
    summary: 'All nodes get the processor type of the first node.',
  },
  serverCore: {
    of: null,
    label: 'Server Core',
    phrase: 'Server Core',
    summary: 'All hosts run Server Core, and so do Windows Server 2008 guests whose application supports it.',
  },
  fullInstallation: {
    of: null,
    label: 'Full installation',
    phrase: 'full installations',
    summary: 'All hosts and guests with Server Core run a full installation instead.',
  },
  secondPath: {
    of: null,
    ends: ['path'],
    label: 'A second storage path',
    phrase: 'a second storage path',
    summary: 'Each host with one path gets a second adapter on a separate switch, with Multipath I/O.',
  },
  fasterStorage: {
    of: null,
    label: 'Faster storage links',
    phrase: 'faster storage links',
    summary: 'iSCSI runs at 10 Gb/s and Fibre Channel at 8 Gb/s. The arrays stay the same.',
  },
  teamedAdapters: {
    of: null,
    ends: ['adapter'],
    label: 'Teamed adapters for virtual machines',
    phrase: 'teamed adapters for virtual machines',
    summary: 'A single adapter for virtual machines becomes a team of two on the same switch.',
  },
  secondDomainController: {
    of: null,
    ends: ['directory'],
    label: 'One more domain controller',
    phrase: 'one more domain controller',
    summary: 'The new domain controller and DNS server is a separate computer outside the clusters.',
  },
  replicaSite: {
    of: null,
    label: 'Hyper-V Replica in another site',
    phrase: 'Hyper-V Replica in another site',
    summary:
      'Another site gets hosts with the memory and the disks for all virtual machines. Changes are sent every 30 s.',
  },
  standbyHost: {
    of: null,
    label: 'A standby host',
    phrase: 'a standby host with replicas',
    summary:
      'Hosts beside the present ones have the memory and the disks for all virtual machines. Changes are sent every 30 s.',
  },
  frequentReplicas: {
    of: null,
    label: 'Replication every 30 s',
    phrase: 'replication every 30 s',
    summary: 'Hyper-V Replica sends the changes of each virtual machine every 30 s.',
  },
  continuousCopy: {
    of: null,
    label: 'Continuous replication',
    phrase: 'continuous replication between the arrays',
    summary: 'The arrays send each write as soon as they can, instead of on a schedule.',
  },
  synchronousCopy: {
    of: null,
    label: 'Synchronous replication',
    phrase: 'synchronous replication between the arrays',
    summary: 'Each write waits for the other array. The link between them has at least 1 Gbit/s.',
  },
  moreEsxMemory: {
    of: null,
    ends: ['memory', 'parked'],
    label: 'Twice the memory in each ESX host',
    phrase: 'twice the memory in each ESX host',
    summary: 'The virtual machines keep their memory settings.',
  },
  evacuation: {
    of: null,
    label: 'Evacuation instead of power loss',
    phrase: 'a planned evacuation instead of a power loss',
    summary:
      'A node is evacuated instead of losing power, and resumed instead of getting it back. The node stays on.',
  },
  secondSwitch: {
    of: 'networks',
    ends: ['switch', 'adapter'],
    label: 'A second switch',
    phrase: 'a second switch for {name}',
    summary: 'Each host on that network gets another adapter for the same purpose, on a separate switch.',
  },
  secondController: {
    of: 'arrays',
    ends: ['controller'],
    label: 'A second controller',
    phrase: 'a second controller in {name}',
    summary: 'The LUNs are divided between both controllers.',
  },
  raid6: {
    of: 'arrays',
    label: 'RAID-6',
    phrase: 'RAID-6 on {name}',
    summary: 'The array keeps its disks and its speed.',
  },
  twoWayMirror: {
    of: 'arrays',
    isOfPool: true,
    label: 'Two-way mirror',
    phrase: 'two-way mirrors in {name}',
    summary: 'All volumes of the pool keep their size, and survive one affected server.',
  },
  threeWayMirror: {
    of: 'arrays',
    isOfPool: true,
    label: 'Three-way mirror',
    phrase: 'three-way mirrors in {name}',
    summary: 'All volumes of the pool keep their size, and survive two affected servers.',
  },
  dualParity: {
    of: 'arrays',
    isOfPool: true,
    label: 'Dual parity',
    phrase: 'dual parity in {name}',
    summary: 'All volumes of the pool keep their size, and survive two affected servers in less space.',
  },
  nestedMirror: {
    of: 'arrays',
    isOfPool: true,
    label: 'Nested two-way mirror',
    phrase: 'nested mirrors in {name}',
    summary:
      'All volumes of the pool keep their size, and survive one of two servers and a drive of the other.',
  },
  separateLun: {
    of: 'vms',
    label: 'A separate LUN',
    phrase: 'a separate LUN for {name}',
    summary: 'The virtual machine gets its own LUN on the same array. Faults of the shared LUN stay there.',
  },
  fixedDisks: {
    of: 'vms',
    label: 'Fixed-size disks',
    phrase: 'fixed-size disks on the LUNs of {name}',
    summary:
      'All virtual hard disks on these LUNs have a fixed size, and the LUNs are larger by the difference.',
  },
  highlyAvailable: {
    of: 'vms',
    ends: ['notClustered'],
    label: 'High availability',
    phrase: 'high availability for {name}',
    summary: 'The cluster of its host manages the virtual machine.',
  },
  allOwners: {
    of: 'vms',
    ends: ['memory', 'parked', 'noOwner'],
    label: 'All nodes as possible owners',
    phrase: 'all nodes as possible owners of {name}',
    summary:
      'At the start, every node can own the virtual machine. Later changes of its settings still apply.',
  },
  autoStart: {
    of: 'vms',
    ends: ['idle'],
    label: 'Automatic start after a failover',
    phrase: 'automatic start for {name}',
    summary:
      'The cluster starts the virtual machine after a failover. Later changes of its settings still apply.',
  },
  heartbeatMonitoring: {
    of: 'vms',
    label: 'Heartbeat monitoring (from 2008 R2)',
    phrase: 'heartbeat monitoring for {name} on 2008 R2 or later',
    summary:
      'The cluster runs Windows Server 2008 R2 or later, and restarts the guest after a minute without a heartbeat.',
  },
  processorCompatibility: {
    of: 'vms',
    ends: ['otherProcessors'],
    label: 'Processor compatibility (from 2008 R2)',
    phrase: 'processor compatibility for {name} on 2008 R2 or later',
    summary:
      'The cluster runs Windows Server 2008 R2 or later, and hides newer processor features from the guest.',
  },
  separateMonitor: {
    of: 'vms',
    label: 'A separate Resource Monitor',
    phrase: 'a separate Resource Monitor for {name}',
    summary: 'The cluster resources of the virtual machine do not share a process with other resources.',
  },
  saveWhenOffline: {
    of: 'vms',
    label: 'Offline action Save',
    phrase: 'the offline action Save for {name}',
    summary: 'At the start, the offline action is Save. Later changes of its settings still apply.',
  },
  lessMemory: {
    of: 'vms',
    label: 'Half the memory',
    phrase: 'half the memory for {name}',
    summary: 'The virtual machine has and uses half as much memory.',
  },
  keepLonger: {
    of: null,
    ends: ['noCopy', 'downtime'],
    label: 'Keep backups longer',
    phrase: 'weekly points that reach back a month',
    summary: 'Each short store that ransomware cannot reach also keeps weekly points.',
  },
  frequentTapes: {
    of: null,
    ends: ['lostWork'],
    label: 'Two backups a day',
    phrase: 'two backups a day',
    summary: 'Each nightly store that ransomware cannot reach also gets a backup at noon.',
  },
  logs: {
    of: null,
    ends: ['lostWork'],
    label: 'Log backups',
    phrase: 'log backups of the databases',
    summary: 'Each store without them backs up the logs of its database servers every 15 minutes.',
  },
  runMachines: {
    of: null,
    ends: ['downtime'],
    label: 'Run machines from backups',
    phrase: 'machines that run from their backups',
    summary: 'Each store with the hosts starts machines before it copies them back.',
  },
  cloud: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'An immutable cloud backup',
    phrase: 'an immutable cloud backup',
    summary: 'All machines are also backed up to a store outside that nobody can delete.',
  },
  immutableServer: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'An immutable backup server',
    phrase: 'an immutable backup server',
    summary: 'The new store runs machines, and stands in another site if there is one.',
  },
  provider: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'A provider that runs the machines',
    phrase: 'a provider that runs the machines',
    summary: 'A provider gets the changes every 15 minutes, and starts the machines after a disaster.',
  },
  spares: {
    of: null,
    ends: ['equipment'],
    label: 'Spare equipment',
    phrase: 'spare equipment',
    summary: 'Equipment is replaced within 3 hours, by a spare that is kept off site.',
  },
  rotatedDisks: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'Rotated disks',
    phrase: 'rotated disks',
    summary:
      'All machines are also backed up to removable disks, or in 2008 to tapes, which are kept off site.',
  },
  secondNas: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'A NAS in another site',
    phrase: 'a NAS in another site',
    summary: 'All machines are also backed up to a store in the other site.',
  },
  replicas: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'Replicas on a single host',
    phrase: 'replicas on a single host',
    summary: 'A host outside the clusters gets the memory and disks for replicas, the most urgent first.',
  },
  leaveDomain: {
    of: null,
    ends: ['noCopy', 'lostWork', 'downtime'],
    label: 'A replica host outside the domain',
    phrase: 'a replica host outside the domain',
    summary: 'Ransomware does not reach the host, and its replicas keep hourly recovery points.',
  },
} as const satisfies Record<string, ChangeInfo>;

export type ChangeKind = keyof typeof CHANGES;
export const CHANGE_KINDS = Object.keys(CHANGES) as ChangeKind[];

export const PROTECTION_KINDS = [
  'keepLonger',
  'frequentTapes',
  'logs',
  'runMachines',
  'cloud',
  'immutableServer',
  'provider',
  'spares',
  'rotatedDisks',
  'secondNas',
  'replicas',
  'leaveDomain',
] as const;
export type ProtectionKind = (typeof PROTECTION_KINDS)[number];

/**
 * The changes that only Plan tries. Compare replays a history, whose actions need the original hosts and do not account
 * for other copies.
 */
const PLANNED_KINDS = [
  'replicaSite',
  'standbyHost',
  'oneNodeLess',
  'frequentReplicas',
  'continuousCopy',
  'synchronousCopy',
  ...PROTECTION_KINDS,
] as const;
export type PlannedKind = (typeof PLANNED_KINDS)[number];
export const COMPARED_KINDS = CHANGE_KINDS.filter((kind) => !PLANNED_KINDS.some((it) => it === kind));

export const canEnd = (kind: ChangeKind, cause: string): boolean =>
  (CHANGES[kind] as ChangeInfo).ends?.includes(cause) ?? false;

export const isOfPool = (kind: ChangeKind): boolean => 'isOfPool' in CHANGES[kind];

/**
 * `name` is the object that is changed; ids would not work, because a change can shift them. With `site`, a new node is
 * like the last one in that site, and a removed node comes from that site. With `gigabytes`, a new node has that much
 * memory.
 */
export type Change = { kind: ChangeKind; name?: string; site?: string; gigabytes?: number };

/** Returns a phrase such as "one more node in HVCLUSTER01". */
export const changeObject = ({ kind, name = '' }: Change): string =>
  CHANGES[kind].phrase.replace('{name}', name);

/** Returns a phrase such as "With one more node in HVCLUSTER01". */
export const changePhrase = (change: Change): string =>
  `${change.kind === 'noWitness' ? 'Without' : 'With'} ${changeObject(change)}`;
