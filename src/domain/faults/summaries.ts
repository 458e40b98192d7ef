/** What happens in each fault, in complete sentences. Only forms show this, so it is apart from the catalogue, which the first view loads. */
import type { FaultKind } from '../faults.ts';

export const FAULT_SUMMARIES: Record<FaultKind, string> = {
  nodePowerLoss: 'Both power supplies fail at once. What is in memory is lost, and nothing is saved.',
  blueScreen:
    'The host crashes with a stop error, writes a memory dump and restarts automatically. What was in memory is lost.',
  clusterServiceKill:
    'The process ends immediately, and the clustered virtual machines on the node go down. From 2016, those on a shared volume pause, and those on an SMB share keep running.',
  clusterServiceHang:
    'The service stops responding. After a minute, the node crashes with stop error 0x9E. From 2019, only the service restarts.',
  mixedVersionJoin:
    'The host must be off. A version of Windows Server is installed that cannot share a cluster with the other nodes, so the host cannot join.',
  patchDrift:
    'Nothing fails right away, but cluster validation shows a warning because all nodes should have the same updates.',
  sitePowerLoss:
    'All hosts, arrays and physical servers lose power at once. When power returns, those that were on start automatically.',
  siteLoss:
    'The hosts, arrays and servers of one site lose power at once, and its lines go dead. Other sites keep running.',
  siteLinkLoss:
    'Both sites keep running, but no heartbeats and no replication get through. Each side sees the other as lost.',
  nicFailure:
    'The adapter or its cable is broken. The host loses its link to that network, unless other adapters of a team still work.',
  networkDown: 'The switch fails. Every adapter on that network loses its link at once.',
  partition:
    'All links stay up, but no traffic gets through between the node and the other nodes on any cluster network.',
  split:
    'All links stay up, but no traffic gets through between these nodes and the other nodes of the cluster. Nodes on the same side can still reach each other. To split the cluster into more than two parts, inject this fault more than once.',
  trunkLoss:
    'All links stay up, but no traffic gets through between the two sides of the trunk: this node and all later nodes on one side, all earlier nodes on the other.',
  pairLoss: 'No traffic gets through between two nodes, but both can still reach all other nodes.',
  routeLoss: 'No traffic gets through between two nodes on one network, although all links stay up.',
  fileSharingOff:
    'File and printer sharing is unbound from the adapters on a network. Heartbeats still pass. If the cluster uses this network for a Cluster Shared Volume, only the coordinator node can use the volume.',
  heartbeatJitter:
    'Some of the heartbeats that the host sends and receives on a network are lost. The cluster notices only when it misses several in a row.',
  storagePathLoss:
    'I/O of the host pauses, then continues over the remaining path. If there is no other path, I/O stays paused. Losing a standby path does not interrupt I/O.',
  hostStorageLoss:
    'The host cannot reach any LUN. I/O is paused, and the LUNs are disconnected after 20 s with MPIO, or after 60 s without it.',
  lunPathLoss:
    'One host can no longer reach the LUN, but the other hosts still can. A disk that it owns fails over to another node. On a shared volume, its I/O is redirected.',
  lunLost:
    'No host can reach the LUN. The cluster tries every node, then leaves the group Failed and tries again later. From 2016, virtual machines on a shared volume pause first.',
  arrayDown: 'No host can reach the LUNs of the array, including a witness disk on it.',
  controllerFailover:
    'I/O to the LUNs of this controller pauses for 30 s, then the other controller takes them over. Until the controller is replaced, the array has only half of its usual performance.',
  diskFailure:
    'RAID keeps all data available. Until the data is rebuilt on a spare disk, the array has only 60 % of its usual performance.',
  secondDiskFailure:
    'RAID-5 loses all LUNs. RAID-10 loses them if the second disk was the mirror of the first. RAID-6 tolerates a second failure.',
  witnessShareDown:
    'The file share does not respond. The node that owns the witness detects this within five seconds, and the witness loses its vote.',
  witnessSlow:
    'Arbitration waits for the witness, and fails if this takes longer than 60 s (20 s from 2008 R2 on).',
  reservationStolen:
    'A host outside the cluster takes the reservation. The disk fails at the next health check and is restarted.',
  lunFill:
    'Little free space is left. Below 2048 MB, a warning is logged. Virtual machines are paused below 200 MB: from 2008 R2 only those with a disk that can grow, and from 2016 only when a write fails.',
  dirtyVolume: 'The next time the disk is brought Online, Chkdsk runs first, which takes extra time.',
  witnessDiskFail:
    'The witness loses its vote. The cluster stays up as long as its nodes have a majority without it.',
  prUnsupported:
    'A node keeps the disks that it owns, but no node can reserve another disk. Groups that move or fail over cannot bring their disks Online.',
  cloudKeyChanged:
    'The key of the storage account is changed in Azure, but not in the cluster. The cloud witness fails within five seconds and loses its vote.',
  vmConfigCorrupt:
    'No node can read the configuration of the virtual machine, so it fails on one node after another.',
  replicationError:
    'Hyper-V Replica stops sending, although the hosts and the link work. It does not try again until you resume it, and its logs fill the volume meanwhile.',
  savedStateCorrupt:
    'No node can restore the virtual machine until an administrator discards its saved state. It then boots, and all data in memory is lost.',
  virtualNetworkMissing:
    'Virtual machines keep running on the host, but their network adapters are not connected to a network. From 2012 R2, the cluster moves those with a protected network.',
  hostMemoryPressure:
    'A program on the host itself uses memory, so there may not be enough left to start virtual machines.',
  cpuMismatch:
    'A state that was saved on another host cannot be restored on this one. Virtual machines can still boot here.',
  vmmsStop:
    'Virtual machines on the host cannot be managed. Within a minute, the cluster detects this and restarts highly available ones on other nodes. What was in their memory is lost.',
  vmWorkerCrash:
    'The process that runs the virtual machine ends. The virtual machine is off at once, and nothing is saved.',
  resourceHang:
    'A health check of the virtual machine never finishes. After five minutes, the cluster terminates the resource monitor, and every resource in it fails.',
  guestBugcheck:
    'The guest crashes with a stop error and restarts, unless automatic restart is turned off. The cluster does not notice the restart.',
  appCrash:
    'The application crashes, but its guest keeps running. Only a guest cluster detects this, and restarts the application or fails it over.',
  guestHang:
    'The guest stops responding. A Windows Server 2008 cluster does not notice. A later cluster that monitors its heartbeat restarts the virtual machine after a minute.',
  guestShutdown:
    'A user shuts down the guest from inside. A cluster with Windows Server 2008 starts the virtual machine again; later versions leave it off.',
  cpuSurge:
    'The application keeps all virtual processors busy that the virtual machine has now, also after a restart or a migration. Nothing fails.',
  memorySurge:
    'The application uses all memory that the virtual machine has now, also after a restart or a migration. Nothing fails.',
  duplicateIP:
    'The IP address and the name of the cluster fail on every node. Virtual machines are not affected.',
  dcDown:
    'Running clusters stay up. In 2008 and 2008 R2, no cluster service can start once no domain controller is left.',
  dnsDown:
    'If no DNS server is left, cluster names still come Online but cannot be registered in DNS. Virtual machines are not affected.',
  computerObjectDeleted:
    'The network name of the cluster fails the next time the resource is brought online. Virtual machines are not affected.',
  driveFailure:
    'A capacity drive of a storage pool breaks and is retired. The pool rebuilds its data in unallocated space, or waits for a new drive.',
  drivePulled:
    'A capacity drive of a storage pool is taken out. After 15 minutes, the pool retires the drive and rebuilds its data.',
  cacheDriveFailure:
    'The server loses the writes that were only in this cache drive. The pool copies them from the other servers.',
  poolFill:
    'All unallocated space is taken, including the reserve. No volume can be created or extended, and a failed drive cannot be rebuilt.',
};
