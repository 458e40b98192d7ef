/**
 * The terms that the console explains where they appear. Figures are the defaults of Windows Server 2008. Names are
 * those of the sample datacenters, so that an example can be tried.
 */
export type GlossaryEntry = {
  title: string;
  /** What it is or does, then why it matters. */
  text: string;
  example: string;
  /** What current versions of Windows Server do differently. */
  today?: string;
  /** Everyday words that people search for instead. */
  also?: readonly string[];
};

const entries = {
  failoverCluster: {
    title: 'Failover cluster',
    text: 'Several servers that watch each other and share their storage. When one fails, the others restart its virtual machines.',
    example:
      'HVCLUSTER01 has four nodes. After HVNODE02 loses power, its four machines are available again within two minutes.',
    today: 'Since Windows Server 2016, the cluster first waits four minutes for the lost server to return.',
  },
  node: {
    title: 'Node',
    text: 'A host that is a member of a cluster. It has a vote and can take over virtual machines.',
    example: 'HVNODE03 is both: a host with 32 GB of memory, and the third node of HVCLUSTER01.',
  },
  quorum: {
    title: 'Quorum',
    text: 'More than half of all votes. Without quorum, the cluster stops on all nodes, even healthy ones. Otherwise, two separated halves could run the same virtual machines, and the changes of one half would be lost.',
    example: 'Of five votes, three are needed.',
    today: 'Since Windows Server 2012, votes adapt after each loss, so fewer nodes can continue.',
    also: ['split brain', 'majority'],
  },
  vote: {
    title: 'Vote',
    text: 'Each node has one vote, and so does a witness. Nodes that are off still count toward the total.',
    example:
      'Four nodes and a witness disk have five votes. With one node off, four of the five votes are available.',
    today: 'Since Windows Server 2012, a node that is off no longer counts toward the total.',
  },
  quorumModel: {
    title: 'Quorum model',
    text: 'Determines which votes count: those of the nodes, of a witness, or both. An odd number of nodes needs no witness; an even number should have one.',
    example: 'Four nodes in one building: Node and Disk Majority.',
    today: 'Since Windows Server 2012 R2, a witness is also recommended for an odd number of nodes.',
  },
  witnessDisk: {
    title: 'Witness disk',
    text: 'A small LUN with one vote. After a split, the side that owns the LUN has that vote.',
    example:
      'Two of four nodes lose contact with the others. The side with the witness disk has three of five votes and continues.',
    today:
      'Since Windows Server 2012 R2, a witness is always recommended, and its vote counts only when it is needed.',
    also: ['quorum disk', 'disk witness'],
  },
  fileShareWitness: {
    title: 'File share witness',
    text: 'A shared folder on a server outside the cluster, with one vote. It replaces a witness disk when nodes are in two buildings or share no storage.',
    example: 'Two nodes in each of two buildings, and the share in a third.',
    today:
      'Since Windows Server 2012 R2, a witness is always recommended, and its vote counts only when it is needed.',
  },
  cloudWitness: {
    title: 'Cloud witness',
    text: 'A small file in an Azure storage account, with one vote. Since Windows Server 2016, it replaces a file share in a third site.',
    example: 'Two nodes in each of two sites, and the witness in Azure: either site can continue alone.',
    also: ['Azure'],
  },
  dynamicQuorum: {
    title: 'Dynamic quorum',
    text: 'After each change, the cluster gives votes only to the nodes that are up, and keeps the total odd. It survives failures one after another that would stop it if they came together.',
    example:
      'Four nodes and a witness have five votes. After one node fails, three nodes have three, and the witness has none.',
    also: ['dynamic witness', 'current vote', 'node weight', 'last man standing'],
  },
  regroup: {
    title: 'Regroup',
    text: 'The process in which the remaining nodes agree on the new cluster membership. It runs each time a node is lost and takes a second or two.',
    example: 'HVNODE02 misses five heartbeats. HVNODE01, HVNODE03 and HVNODE04 regroup and remove HVNODE02.',
  },
  arbitration: {
    title: 'Arbitration',
    text: 'A short contest for the witness. It takes place when nodes need the vote of the witness and its owner does not respond. They wait 7 s to see whether the owner defends the witness.',
    example:
      'A cluster has two nodes, and the one that owns the witness disk fails. The failover takes 7 s longer than usual.',
  },
  resiliencyPeriod: {
    title: 'Resiliency period',
    text: 'How long the cluster waits for a lost node before its virtual machines fail over. Meanwhile the node is Isolated, and its virtual machines are Unmonitored.',
    example:
      'With 240 s, a network outage of a minute restarts nothing, but a dead host costs four minutes more.',
  },
  forceQuorum: {
    title: 'Force quorum',
    text: 'Starts the cluster on one node without a majority. Do this only if all other nodes are off; otherwise two clusters run.',
    example:
      'Three of five hosts are destroyed. You force quorum on one of the two that are left, and the other one joins.',
    today: 'Since Windows Server 2012 R2, forced nodes stay up when the others return.',
  },
  clusterReserve: {
    title: 'Cluster reserve',
    text: 'The number of nodes that can fail while the others still have enough memory for all virtual machines. A cluster can have enough votes and still have no reserve.',
    example:
      'Reserve 1: if any one node fails, the others have enough memory for all of its virtual machines.',
    also: ['HA', 'N+1', 'spare capacity'],
  },
  overCommitted: {
    title: 'Over-committed',
    text: 'The cluster has less free memory than its reserve requires. Everything is running, but after the next failure some virtual machines may not start.',
    example:
      'You add a virtual machine with 16 GB of memory. No other node has 16 GB free, so the cluster becomes over-committed.',
  },
  validation: {
    title: 'Validation',
    text: 'A set of tests that compares the cluster with what Windows Server and good practice require. Only the tests that Windows has can fail. Validation changes nothing, and most warnings describe a failure that has not happened yet.',
    example:
      'A warning lists the virtual machines that could not restart if HVNODE03 failed, because the other nodes lack memory.',
  },

  pauseNode: {
    title: 'Pause node',
    text: 'Keeps new virtual machines away from a node. Those already on it stay and keep running, and the node keeps its vote.',
    example:
      'HVNODE04 is next in line for maintenance. You pause it before you evacuate HVNODE03, so that no virtual machine moves there.',
  },
  evacuateNode: {
    title: 'Evacuate node',
    text: 'Pauses a node and moves its virtual machines to other nodes, one after another. You can then shut down the host.',
    example:
      'You want to install more memory in HVNODE02. Two minutes after you choose Evacuate node, the host is empty.',
    today: 'Since Windows Server 2012, this is called Drain roles, and shared volumes leave the node too.',
    also: ['drain', 'empty a host', 'reboot', 'patch'],
  },
  proTip: {
    title: 'PRO tip',
    text: 'A recommendation of Virtual Machine Manager when a host or a virtual machine stays overloaded. PRO stands for Performance and Resource Optimization.',
    example: 'VM-WEB01 has used all of its processors for 15 minutes. The tip offers to give it one more.',
    also: ['dynamic optimization', 'DRS', 'recommendation'],
  },
  rollingUpdate: {
    title: 'Rolling update',
    text: 'Installs updates from WSUS on one node after another, so that the cluster keeps running. The level of a node is the number of its last update.',
    example:
      'You update HVCLUSTER01. After about 80 minutes, all four nodes have restarted and have level 1.',
    today: 'Since Windows Server 2012, Cluster-Aware Updating does this.',
    also: ['patch day', 'WSUS', 'cluster-aware updating'],
  },
  maintenanceMode: {
    title: 'Maintenance mode',
    text: 'Empties a host and keeps new virtual machines away from it. On Windows Server 2008 the machines are saved and unavailable; from 2008 R2 on they can move to other nodes instead.',
    example: 'The console does not place virtual machines on a host that is in maintenance mode.',
  },
  evictNode: {
    title: 'Evict node',
    text: 'Removes a node from the cluster, and its vote with it. The number of votes needed is recalculated.',
    example: 'Two of five nodes are beyond repair. After you evict them, two of three votes are enough.',
  },
  heartbeat: {
    title: 'Heartbeat (of a node)',
    text: 'A message that the nodes send each other every second. After five missed heartbeats in a row, a connection counts as down.',
    example: 'The heartbeat cable of HVNODE03 is unplugged for 3 s. Nothing happens.',
    today: 'It takes 10 missed heartbeats in Windows Server 2016, and 20 since 2019.',
  },
  stopError: {
    title: 'Stop error',
    text: 'A crash of Windows on the host, also known as a blue screen. The host writes a memory dump and restarts, and its virtual machines restart elsewhere.',
    example: 'After the restart, event 1001 shows which error occurred.',
    also: ['blue screen', 'BSOD'],
  },
  virtualNetwork: {
    title: 'Virtual network',
    text: 'Connects the virtual machines of a host to its network ports. It must have the same name on all nodes, or a machine that moves loses its connection.',
    example:
      'VM-WEB01 is running on HVNODE03, but users cannot reach it: the virtual network is missing there.',
    today: 'Since Windows Server 2012 R2, a machine is live migrated if its host loses this network.',
  },
  multipath: {
    title: 'Multipath I/O (MPIO)',
    text: 'Lets a host use several paths to its storage. When one fails, the host continues over another after a short pause.',
    example: 'One of two iSCSI cables is cut. Virtual machines pause for 15 s and continue.',
  },

  lun: {
    title: 'LUN',
    text: 'A part of a storage array that hosts see as one disk. In a cluster, each virtual machine should have its own.',
    example: 'LUN-SQL01 has 225 GB and holds the disks, the configuration and the saved state of VM-SQL01.',
    today: 'On a Cluster Shared Volume, which is usual today, many virtual machines share one LUN.',
    also: ['SAN', 'disk', 'volume'],
  },
  reservation: {
    title: 'Reservation',
    text: 'The right of one node to write to a LUN. It protects a disk from being changed by two hosts at the same time.',
    example:
      'HVNODE02 fails. HVNODE04 takes over the reservation on LUN-SQL01, then starts the virtual machine.',
  },
  ownerNode: {
    title: 'Owner node',
    text: 'The node that currently owns a disk or a group. For a virtual machine, it is the host on which the machine runs.',
    example: 'After a migration, the owner node of VM-SQL01 and of its LUN is HVNODE04.',
  },
  availableStorage: {
    title: 'Available Storage',
    text: 'Cluster disks that no virtual machine uses. You can choose a witness disk from here.',
    example: 'R2CLUSTER01 has no witness. The LUN Spare is listed here until a witness is needed.',
  },
  sharedVolume: {
    title: 'Cluster Shared Volume (CSV)',
    text: 'A disk that all nodes use at the same time, new in Windows Server 2008 R2. Virtual machines on it can move independently, although they share one LUN.',
    example: 'Six machines on Volume1 run on three nodes.',
  },
  coordinator: {
    title: 'Coordinator node',
    text: 'The node that owns the disk behind a Cluster Shared Volume. A node that has lost its own path can reach the volume through it.',
    example:
      'R2NODE02 loses its storage connection. Its virtual machines keep running and reach the volume through R2NODE01.',
  },
  controller: {
    title: 'Controller',
    text: 'The part of an array that connects its disks to the hosts. With two controllers, one takes over the LUNs of the other.',
    example: 'Controller A fails. I/O to its LUNs pauses for 30 s, then continues through controller B.',
  },

  downtime: {
    title: 'Downtime',
    text: 'The time in which users could not reach a virtual machine. It is planned when an administrator caused it, for example with a migration, and unplanned otherwise.',
    example:
      'After a failover, VM-SQL01 is Running after 15 s, but available only after 97 s, when SQL Server has started.',
    also: ['RTO'],
  },
  savedState: {
    title: 'Saved State',
    text: 'The memory of the virtual machine is saved to disk, and the machine is off. When you start it, it continues where it left off.',
    example: 'You save a test machine overnight. In the morning, all its windows are still open.',
  },
  paused: {
    title: 'Paused',
    text: 'The virtual machine keeps its memory but gets no processor time. Users cannot reach the machine until you resume it.',
    example: 'You pause VM-VDI01 to give other machines on the host more processor time.',
  },
  pausedCritical: {
    title: 'Paused-Critical',
    text: 'The host has paused the virtual machine because its LUN is full. Free some space, then resume the machine.',
    example: 'A forgotten checkpoint has filled LUN-FS01.',
    today:
      'Since Windows Server 2016, a machine that loses its shared volume also pauses, and continues when the volume returns.',
    also: ['frozen'],
  },
  memoryLost: {
    title: 'Memory lost',
    text: 'The virtual machine was restarted after a failure, without being saved or shut down. Everything that was only in memory is lost, as after a power cut.',
    example: 'An unsaved document is lost. A document on disk is not.',
  },

  quickMigration: {
    title: 'Quick migration',
    text: 'Moves a running virtual machine to another node: memory is saved to disk, the disk moves to the other node, and memory is restored. Nothing is lost, but users have to wait, usually for 15 s to 2 min.',
    example: 'VM-SQL01 with 4 GB is unavailable for about 50 s.',
    also: ['move'],
  },
  liveMigration: {
    title: 'Live migration',
    text: 'Moves a running virtual machine to another node while users keep working. Its memory is copied over the network, and the machine pauses only for about a second. Requires Windows Server 2008 R2 or later.',
    example: 'Sessions on a terminal server survive the move.',
    also: ['vMotion', 'move'],
  },
  vmotion: {
    title: 'VMotion',
    text: 'Moves a running virtual machine from one VMware ESX host to another while users keep working. Its memory is copied over the network, and the machine pauses for less than a second.',
    example: 'A database server with 4 GB moves in 53 s, and no session breaks.',
  },
  vmwareHa: {
    title: 'VMware HA',
    text: 'Restarts the virtual machines of a failed ESX host on the other hosts of its cluster. Like a failover cluster, it does not keep them running: their memory is lost, and their guests boot.',
    example: 'A web server is available again about 100 s after its host lost power.',
  },
  virtualCenter: {
    title: 'VirtualCenter',
    text: 'The management server for VMware ESX hosts. The console sends its actions there, and logs on to a host itself only to copy files. Without credentials for that, the host is OK (Limited).',
    example: 'You add VC01, and its hosts appear beside the Hyper-V hosts.',
    also: ['vCenter'],
  },
  svvp: {
    title: 'SVVP',
    text: 'The Server Virtualization Validation Program. Since August 2008, Microsoft supports its server applications on Hyper-V, and on other hypervisors that have passed this program.',
    example: 'Exchange is supported on ESX 3.5 Update 2, but not on ESX 3.5.',
  },
  checkpoint: {
    title: 'Checkpoint',
    text: 'The state of a virtual machine at one instant, which you can restore; also called a snapshot. Later changes go to a file that grows until you remove the checkpoint.',
    example: 'The update works, so you remove the earlier checkpoint.',
    today: 'Since Windows Server 2016, a checkpoint holds no memory by default, so a restored machine boots.',
    also: ['snapshot'],
  },
  backup: {
    title: 'Backup',
    text: 'A copy of a virtual machine outside its storage. A cluster and a checkpoint do not help when a LUN is gone; a restore does, and loses the work since the backup.',
    example: 'The backup is from 22:00 and the LUN is lost at 10:00, so a restore loses 12 hours of work.',
  },
  backupStore: {
    title: 'Backup store',
    text: 'Where scheduled backups are kept, such as a NAS, a cloud account or a set of tapes. Its place decides whether they survive a fire, and its protection whether they survive ransomware.',
    example: 'A NAS in the server room survives a destroyed array, but not a fire in that room.',
    also: ['repository'],
  },
  immutableBackup: {
    title: 'Immutable backup',
    text: 'A backup that not even an administrator can change or delete until it expires. Ransomware deletes all online backups, and the offline one that is still plugged in, but no immutable one.',
    example: 'After an attack, the NAS is empty, while the immutable cloud store still has all its backups.',
    also: ['locked', 'offline backup'],
  },
  replication: {
    title: 'Replication',
    text: 'An array keeps a copy of its LUNs in another site. Synchronous writes wait for the copy. Asynchronous writes and scheduled snapshots follow later, so a failover can lose work.',
    example: 'Over 100 km, a synchronous write takes 8 ms instead of 6.',
    also: ['mirror'],
  },
  backlog: {
    title: 'Backlog',
    text: 'Writes that the copy in the other site does not have yet. The backlog grows while more is written than the link carries.',
    example: 'With 2.5 MB/s of writes and a link that carries 2 MB/s, the backlog grows by 1,800 MB an hour.',
  },
  workLost: {
    title: 'Work lost',
    text: 'The time from the last write that a copy has to the last write that users made. They must do that work again.',
    example: 'The last snapshot is from 10:00 and the site is lost at 10:30, so 30 minutes of work are lost.',
    also: ['RPO'],
  },
  merge: {
    title: 'Merge',
    text: 'Merges the files of a removed checkpoint back into the virtual hard disk. Before Windows Server 2012, this happens only while the virtual machine is off, and starts over if you start the machine too early.',
    example: 'You shut down VM-FS01. Merging 9 GB then takes two minutes.',
    today: 'Since Windows Server 2012, files are merged while the machine runs.',
  },
  reset: {
    title: 'Reset',
    text: 'Restarts a virtual machine at once, like the reset button on a computer. What is in memory is lost, so use it only when the guest no longer responds.',
    example: 'The guest of VM-SQL01 hangs. After a reset, it boots.',
  },
  offlineAction: {
    title: 'Offline action',
    text: 'The way in which the cluster stops a virtual machine when its group is taken offline or moved: save, shut down or turn off. The default is to save.',
    example:
      'A domain controller should be shut down, because Active Directory must not resume from an old state.',
  },
  integrationComponents: {
    title: 'Integration components',
    text: 'Drivers and services that are installed in the guest. With them, the host can shut the guest down, set its clock and see whether it still responds.',
    example: 'Without them, Shut down is not available, only Turn off.',
    today: 'Current versions of Windows and Linux have them built in.',
  },
  guestHeartbeat: {
    title: 'Heartbeat (of a virtual machine)',
    text: 'A regular signal that the integration components send to the host. It shows that Windows in the guest responds, not that the application works.',
    example: 'If the status is Running but there is no heartbeat, the guest has probably stopped responding.',
    today: 'In current versions, the cluster by default restarts a guest whose heartbeat stops.',
    also: ['frozen', 'not responding'],
  },

  group: {
    title: 'Group',
    text: 'A virtual machine, its configuration and its disk, which move and fail over together. Failover Cluster Manager calls a group a service or application.',
    example: 'Two virtual machines are on one LUN, so they are in one group. If you move one, both move.',
    today: 'Since Windows Server 2012, a group is called a role.',
    also: ['role', 'service'],
  },
  resource: {
    title: 'Resource',
    text: 'One part of a group, with its own status. A group is Online when all its resources are.',
    example: 'The disk is Online, but the virtual machine is Failed, so the group is shown as Failed.',
  },
  failover: {
    title: 'Failover',
    text: 'An unplanned move after a failure. The virtual machine restarts on another node, and what was in memory is lost.',
    example: 'HVNODE02 loses power. VM-SQL01 boots on HVNODE04.',
    today:
      'Since Windows Server 2016, the failover from a lost node begins only after the resiliency period.',
    also: ['crash', 'dead server'],
  },
  failback: {
    title: 'Failback',
    text: 'The automatic return of a group to its preferred owner when that node is available again. It interrupts users like any move, so it is off by default.',
    example: 'You allow failback between 22:00 and 04:00 only.',
  },
  preferredOwners: {
    title: 'Preferred owners',
    text: 'Nodes that are tried first, in this order. Other nodes are still allowed.',
    example: 'VM-SQL01 prefers HVNODE02. When that node fails, the machine starts on another one.',
  },
  possibleOwners: {
    title: 'Possible owners',
    text: 'The only nodes on which a resource may run. If none of them is available, the virtual machine stays off.',
    example: 'A license is bound to HVNODE01 and HVNODE02. Only these two are possible owners.',
  },
  antiAffinity: {
    title: 'Anti-affinity class',
    text: 'A name that you give to virtual machines that should not run on the same node. The cluster keeps them apart whenever possible.',
    example:
      'VM-DC01 and VM-DC02 have the class domain controllers, so one failed host does not take down both.',
    today:
      'Current versions can enforce this. A machine then stays off rather than run beside another of its class.',
  },
  restartPolicy: {
    title: 'Restart policy',
    text: 'The reaction of the cluster to a resource that fails. By default, the resource is restarted once, and if it fails again within 15 minutes, its group moves.',
    example:
      'The worker process of VM-SQL01 crashes twice in ten minutes. After the second crash, the machine starts on another node.',
  },
  maximumFailures: {
    title: 'Maximum failures in the specified period',
    text: 'The number of failovers after which the cluster leaves a group where it is. This keeps a machine that cannot start anywhere from moving around forever.',
    example:
      'A cluster of four nodes allows three failovers within six hours. After that, the group stays Failed until the cluster tries again an hour later.',
  },

  guestCluster: {
    title: 'Guest cluster',
    text: 'A cluster whose nodes are virtual machines. It watches the application inside the guests, which the cluster of the hosts cannot see.',
    example:
      'SQL Server runs on one virtual machine. When its host fails, another one takes over within a minute.',
  },
  activeNode: {
    title: 'Active node',
    text: 'The virtual machine in a guest cluster that currently runs the application. The others are passive and wait.',
    example: 'Before you work on the host of the active node, move the application to the passive one.',
  },
} as const satisfies Record<string, GlossaryEntry>;

export type GlossaryTerm = keyof typeof entries;

export const GLOSSARY: Record<GlossaryTerm, GlossaryEntry> = entries;
