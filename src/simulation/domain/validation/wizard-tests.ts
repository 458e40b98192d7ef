/**
 * The tests of the Validate a Configuration Wizard, by its categories. `lacks` names what the simulation does not
 * model, so that the test cannot run.
 */
import { QUORUM_TODAY, type TestInfo, type TestScope } from './test-info.ts';

const WIZARD: TestScope = { origin: 'Windows' };
const WIZARD_FROM_R2: TestScope = { ...WIZARD, needs: 'configurationTests' };

export const INVENTORY = {
  'List BIOS Information': {
    scope: WIZARD,
    why: 'Outdated firmware is a common cause of failures.',
    lacks: 'no BIOS',
  },
  'List Environment Variables': {
    scope: WIZARD,
    why: 'A service may depend on an environment variable that differs between nodes.',
    lacks: 'no environment variables',
  },
  'List Host Bus Adapters': {
    scope: WIZARD,
    why: 'The connection of a node to shared storage determines how long virtual machines take to save, restore and start on it.',
  },
  'List Memory Information': {
    scope: WIZARD,
    why: 'A node with less memory can take over fewer virtual machines.',
  },
  'List Operating System Information': {
    scope: WIZARD,
    why: 'A service behaves the same on every node only if all nodes run the same operating system.',
  },
  'List Plug and Play Devices': {
    scope: WIZARD,
    why: 'If only one node has a device, services that need it stop working after a failover.',
    lacks: 'no devices',
  },
  'List Running Processes': {
    scope: WIZARD,
    why: 'Other processes on a node take memory away from virtual machines.',
    lacks: 'no processes',
  },
  'List Services Information': {
    scope: WIZARD,
    why: 'This list shows services that are configured differently on one node.',
    lacks: 'no services other than those in the System Configuration tests',
  },
  'List Software Updates': {
    scope: WIZARD,
    why: 'Nodes with different updates may behave differently after a failover.',
  },
  'List System Drivers': {
    scope: WIZARD,
    why: 'All nodes should have the same drivers.',
    lacks: 'no drivers',
  },
  'List System Information': {
    scope: WIZARD,
    why: 'Servers of the same model need the same drivers, firmware and maintenance.',
  },
  'List Unsigned Drivers': {
    scope: WIZARD,
    why: 'The publisher of an unsigned driver cannot be verified.',
    lacks: 'no drivers',
  },
} satisfies Record<string, TestInfo>;

export const NETWORK = {
  'List Network Binding Order': {
    scope: { ...WIZARD_FROM_R2, unless: 'networkMetrics' },
    outdated: 'Later versions order their networks by metrics.',
    why: 'The network that clients use should be first, so that names are resolved quickly.',
  },
  'Validate Cluster Network Configuration': {
    scope: WIZARD,
    why: 'A group can run only on nodes that are connected to the networks it needs. Storage traffic can delay heartbeats.',
  },
  'Validate IP Configuration': {
    scope: WIZARD,
    why: 'Each IP address must be unique, and a single network adapter is a single point of failure.',
  },
  'Validate Multiple Subnet Properties': {
    scope: WIZARD_FROM_R2,
    why: 'A virtual machine cannot keep its IP address when it moves to another subnet.',
  },
  'Validate Network Communication': {
    scope: WIZARD,
    why: 'Nodes that cannot communicate cannot stay in the same cluster. With a second network, the cluster survives the loss of one.',
  },
  'Validate Windows Firewall Configuration': {
    scope: WIZARD,
    why: 'If a firewall blocks heartbeats, nodes are removed from the cluster.',
    lacks: 'no firewall',
  },
} satisfies Record<string, TestInfo>;

export const STORAGE = {
  'List All Disks': {
    scope: WIZARD,
    why: 'A node that cannot see a disk cannot take over the virtual machines on it.',
  },
  'List Potential Cluster Disks': {
    scope: WIZARD,
    why: 'Some tests take a disk away from its node, so they must not run on a disk that is in use.',
  },
  'Validate Disk Access Latency': {
    scope: WIZARD,
    why: 'A disk that responds too slowly is treated as failed.',
  },
  'Validate Disk Arbitration': {
    scope: WIZARD,
    why: 'A node must be able to reserve a disk before it can take the disk over.',
  },
  'Validate Disk Failover': {
    scope: WIZARD,
    why: 'After a failover, the new owner must be able to mount the volume.',
  },
  'Validate File System': {
    scope: WIZARD,
    why: 'If a volume was not dismounted cleanly, Chkdsk runs before the virtual machines on it can start.',
  },
  'Validate Microsoft MPIO-Based Disks': {
    scope: WIZARD,
    why: 'With more than one path, a disk stays available when a cable, port or switch fails.',
  },
  'Validate Multiple Arbitration': {
    scope: WIZARD,
    why: 'When nodes lose contact, exactly one of them must win the disk.',
  },
  'Validate SCSI Device Vital Product Data (VPD)': {
    scope: WIZARD,
    why: 'Nodes tell disks apart by their identifiers, so every disk needs a unique one.',
    lacks: 'no duplicate identifiers: every LUN has its own',
  },
  'Validate SCSI-3 Persistent Reservation': {
    scope: WIZARD,
    why: 'The cluster uses persistent reservations to prevent other computers from writing to its disks.',
  },
  'Validate Simultaneous Failover': {
    scope: WIZARD,
    why: 'When a node is lost, all of its disks fail over at the same time.',
  },
} satisfies Record<string, TestInfo>;

export const SYSTEM_CONFIGURATION = {
  'Validate Active Directory Configuration': {
    scope: WIZARD,
    why: 'In Windows Server 2008 and 2008 R2, the cluster service cannot start without a domain controller. Later versions need one to add a node or to open a file share witness.',
  },
  'Validate All Drivers Signed': {
    scope: WIZARD,
    why: 'The publisher of an unsigned driver cannot be verified.',
    lacks: 'no drivers',
  },
  'Validate Cluster Service and Driver Settings': {
    scope: WIZARD_FROM_R2,
    why: 'The cluster service should start automatically.',
    lacks: 'no startup settings: the cluster service always starts automatically',
  },
  'Validate Memory Dump Settings': {
    scope: WIZARD_FROM_R2,
    why: 'After a stop error, the memory dump helps to find the cause.',
    lacks: 'no dump settings: every stop error writes a memory dump',
  },
  'Validate Operating System Installation Option': {
    scope: WIZARD_FROM_R2,
    why: 'All nodes must be full installations, or all must be Server Core installations.',
  },
  'Validate Operating System Versions': {
    scope: WIZARD,
    why: 'All nodes must run the same version of Windows Server (events 1546 and 1547). The exception is a rolling upgrade to the next version, from 2012 R2 on.',
  },
  'Validate Required Services': {
    scope: WIZARD,
    why: 'A node without these services cannot take over virtual machines.',
  },
  'Validate Same Processor Architecture': {
    scope: WIZARD,
    why: '32-bit and 64-bit nodes cannot be in the same cluster. Whether saved memory can be restored on every node is tested under "Same processors".',
  },
  'Validate Service Pack Levels': {
    scope: WIZARD,
    why: 'All nodes should have the same service pack.',
    lacks: 'no data on service packs: nodes with the same version of Windows Server count as equal',
  },
  'Validate Software Update Levels': {
    scope: WIZARD,
    why: 'Nodes with different updates may behave differently after a failover. Install the latest updates for Hyper-V and failover clustering on all nodes.',
  },
  'Validate System Drive Variable': {
    scope: WIZARD_FROM_R2,
    why: 'Paths must be the same on all nodes.',
    lacks: 'no system drive other than C',
  },
} satisfies Record<string, TestInfo>;

/** New in R2; these tests need a cluster that exists already. */
export const CLUSTER_CONFIGURATION = {
  'List Cluster Core Groups': {
    scope: WIZARD_FROM_R2,
    why: 'The Cluster Group contains the cluster name, its IP address and the witness.',
  },
  'List Cluster Network Information': {
    scope: WIZARD_FROM_R2,
    why: 'The role of a network determines whether it carries heartbeats and client traffic.',
  },
  'List Cluster Resources': {
    scope: WIZARD_FROM_R2,
    why: 'The cluster brings resources online and monitors them.',
  },
  'List Cluster Volumes': {
    scope: WIZARD_FROM_R2,
    why: 'All nodes mount a Cluster Shared Volume, and one of them is its coordinator.',
  },
  'List Clustered Services and Applications': {
    scope: WIZARD_FROM_R2,
    why: 'Each service or application moves and fails over separately.',
  },
  'Validate Quorum Configuration': {
    scope: WIZARD_FROM_R2,
    why: `The quorum configuration determines how many nodes the cluster can lose. ${QUORUM_TODAY}`,
  },
  'Validate Resource Status': {
    scope: WIZARD_FROM_R2,
    why: 'A service is available only while its resources are Online.',
  },
  'Validate Service Principal Name': {
    scope: WIZARD_FROM_R2,
    why: 'Clients need the service principal name to authenticate with the cluster.',
    lacks: 'no service principal names',
  },
  'Validate Volume Consistency': {
    scope: WIZARD_FROM_R2,
    why: 'A node that reaches a volume through another node is slower, and loses the volume if that node fails.',
  },
} satisfies Record<string, TestInfo>;
