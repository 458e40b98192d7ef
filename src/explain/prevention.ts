/** General advice for each kind of fault. */
import { pathsOf } from '../domain/fabrics.ts';
import type { FaultKind } from '../domain/faults.ts';
import type { Vm } from '../domain/records/virtual-machines.ts';
import type { Tables } from '../store/datacenter-store.ts';
import type { Cause } from '../domain/causes.ts';

export type Victim = { vm: Vm | undefined; cause: Cause; tables: Tables };

const SECOND_NETWORK =
  'Connect the nodes through a second cluster network with its own switch. They then lose contact only if both networks fail.';
const ALL_NETWORKS =
  'The nodes lost contact on all networks at once. A second cluster network helps only if it shares no switch, cable or firewall with the first.';
const SECOND_PATH =
  'Connect each host to storage through two adapters and two switches, with Multipath I/O. When one path fails, I/O continues on the other one after a short pause.';

const isClustered = ({ vm }: Victim): boolean => Boolean(vm?.group);

/** Of a network, by what it carries. */
const ofNetwork = ({ cause, tables }: Victim): string => {
  const purpose = cause.ids.network && tables.networks.get(cause.ids.network)?.purpose;
  if (purpose === 'storage') return SECOND_PATH;
  return purpose === 'guest'
    ? 'Connect the virtual network to a team of two adapters on two switches. The cluster does not check whether users can reach a virtual machine.'
    : SECOND_NETWORK;
};

const ofPaths = ({ cause, tables }: Victim): string => {
  const host = cause.ids.host && tables.hosts.get(cause.ids.host);
  return host && pathsOf(host).of > 1
    ? `${host.name} has several storage paths, and all of them failed. Make sure that no switch, adapter or cable is shared by all paths.`
    : SECOND_PATH;
};

const ofControllers = ({ cause, tables }: Victim): string => {
  const array = cause.ids.array && tables.arrays.get(cause.ids.array);
  return array && array.controllers > 1
    ? 'When one controller fails, the other one takes over the LUNs after 30 s. When both have failed, no host can reach the LUNs, so replace a failed controller immediately.'
    : 'Use an array with two controllers: when one fails, the other one takes over its LUNs after 30 s.';
};

const ofPower = (victim: Victim): string =>
  isClustered(victim)
    ? 'Memory is always lost when a host loses power. A failover cluster restarts the virtual machine; it does not keep it running. Before a planned outage, use quick migration: memory is saved, and the virtual machine continues where it left off.'
    : 'This virtual machine is not highly available. A failover cluster restarts only highly available virtual machines on another node.';

const ofHang = ({ vm, tables }: Victim): string => {
  const group = vm?.group ? tables.groups.get(vm.group) : undefined;
  const remedy = 'Monitor the application itself, or build a guest cluster with two nodes.';
  if (!vm || !group)
    return `This virtual machine is not highly available, so no cluster restarts it after a hang. ${remedy}`;
  if (vm.checkHeartbeat && vm.integration.heartbeat)
    return 'The cluster restarts this virtual machine after a minute without a heartbeat. If that is too long, consider a guest cluster with two nodes.';
  return tables.clusters.get(group.cluster)?.os === '2008'
    ? `A Windows Server 2008 failover cluster checks only whether the virtual machine is running. ${remedy}`
    : `The cluster does not monitor the heartbeat of this virtual machine, so it does not notice a hang. ${remedy}`;
};

const OWN_LUN =
  'Give each virtual machine its own LUN, so that the failure of a LUN takes down only one virtual machine.';

/** null: nothing that an administrator can do prevents it, or it takes nothing from users. */
export const PREVENTION: Record<FaultKind, string | ((victim: Victim) => string) | null> = {
  nodePowerLoss: ofPower,
  blueScreen:
    'Memory is lost when a host crashes with a stop error. Keep drivers and firmware up to date on all nodes. After the restart, event 1001 shows the stop code.',
  clusterServiceKill:
    'When the cluster service of a node stops, so do its virtual machines. The cluster restarts them, but their memory is lost. Check the cluster log to find out why the service stopped.',
  clusterServiceHang:
    'A node whose cluster service does not respond for a minute is restarted, and its virtual machines lose all data in memory. If you notice the hang in time, log on to the guests and shut them down.',
  mixedVersionJoin: 'Install the same version of Windows Server on all nodes of a cluster.',
  patchDrift: null,
  nicFailure: ofNetwork,
  networkDown: ofNetwork,
  partition: ALL_NETWORKS,
  split: ALL_NETWORKS,
  trunkLoss: 'Connect the switches with a second trunk that takes a different route through the building.',
  pairLoss: ALL_NETWORKS,
  routeLoss: SECOND_NETWORK,
  heartbeatJitter: SECOND_NETWORK,
  storagePathLoss: ofPaths,
  hostStorageLoss: ofPaths,
  lunPathLoss:
    'Present each LUN to all nodes in the same way, and validate the cluster after each storage change.',
  lunLost: `${OWN_LUN} The cluster cannot replace a LUN, so keep a backup or a copy on another array.`,
  arrayDown: 'All nodes depend on this array. Keep a copy of the data on a second array with its own power.',
  controllerFailover: ofControllers,
  diskFailure: null,
  secondDiskFailure:
    'RAID-6 tolerates the loss of any two disks. RAID-5 does not, and the longer a rebuild takes, the greater the risk.',
  witnessShareDown: 'Put the file share witness on a server that does not fail together with the nodes.',
  witnessSlow: 'Put the witness on storage or a file server that responds in time, even under load.',
  reservationStolen:
    'Present the LUNs of a cluster only to its nodes. A host outside the cluster must not be able to reserve them.',
  lunFill: `Monitor the free space of each LUN: below 2 GB, a warning is logged, and below 200 MB, virtual machines on it are paused. Fixed-size virtual hard disks do not grow. ${OWN_LUN}`,
  dirtyVolume:
    'Chkdsk runs before a LUN that was not dismounted cleanly comes online. The smaller the LUN, the sooner Chkdsk finishes.',
  witnessDiskFail: 'Put the witness disk on storage that tolerates the failure of a disk.',
  prUnsupported: 'Validate the cluster after each firmware update of its storage.',
  vmConfigCorrupt:
    'Keep a backup of the configuration file. After you have restored it, start the virtual machine.',
  savedStateCorrupt:
    'A saved state is lost if its file becomes corrupt. If the data in memory matters, shut down the virtual machine instead of saving it.',
  virtualNetworkMissing:
    'Create a virtual network with the same name on every node. The cluster does not check for this network before it moves a virtual machine to a node.',
  hostMemoryPressure: 'Run nothing but virtual machines on the hosts of a cluster.',
  cpuMismatch:
    'Use the same processors in all nodes. On Windows Server 2008 R2, processor compatibility hides the differences between processors of the same vendor.',
  vmmsStop:
    'Virtual machines keep running without the Virtual Machine Management service, but within a minute the cluster considers them failed and restarts them on other nodes. Start the service before then.',
  vmWorkerCrash: (victim) =>
    isClustered(victim)
      ? 'When the worker process of a virtual machine crashes, all data in memory is lost. The cluster detects the crash within 5 s and restarts the virtual machine, the first time on the same node.'
      : 'When the worker process of a virtual machine crashes, all data in memory is lost. This virtual machine is not highly available, so an administrator has to start it again.',
  resourceHang:
    'After five minutes without a response, the cluster ends the resource monitor, and every resource in it fails. Run this resource in a separate Resource Monitor.',
  guestBugcheck:
    'Make sure that the guest restarts automatically after a stop error, and analyze its memory dump to find the cause.',
  appCrash:
    'A failover cluster of hosts does not monitor the applications in its virtual machines. Build a guest cluster with two nodes: it restarts the application, or moves it to the other node.',
  guestHang: ofHang,
  guestShutdown: (victim) =>
    isClustered(victim)
      ? 'The cluster restarts a virtual machine that was shut down from inside its guest. To keep it off, shut it down from the console.'
      : 'This virtual machine is not highly available, so it stays off until an administrator starts it.',
  duplicateIP: null,
  dcDown: 'Keep a domain controller outside the cluster, or run a second one on another host.',
  dnsDown: null,
  computerObjectDeleted: null,
};
