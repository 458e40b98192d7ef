/** Each test of the report: a datacenter in which it finds something, and the bundled one in which it does not. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { GuestClusterKind } from '../../../domain/clusters/guest-clusters.ts';
import type { Scenario, ScenarioVm } from '../../../domain/scenario.ts';
import type { RunnableTestName, ValidationResult, ValidationTestName } from '../../../domain/validation.ts';
import { BEST_PRACTICES } from '../../../domain/validation/best-practices.ts';
import { validationSummaryText } from '../../../domain/validation/report-text.ts';
import { accepted } from '../../testing/run.ts';
import { opened, reportOf, testIn, type Bundled } from '../../../../testing/datacenters/validated.ts';

type ActionRow = Parameters<ReturnType<typeof opened>['order']>;
type Row = {
  /** Left out: 2008. */
  in?: Bundled;
  given: string;
  change: (scenario: Scenario) => void;
  /** What is done to it afterwards. */
  order?: ActionRow;
  result?: ValidationResult;
  says: string;
};

/** Lists never fail, architectures never differ, this console manages all, and a missing baseline is no fault; the rest fails when something is wrong. */
type Judges =
  | Exclude<
      RunnableTestName,
      | `List ${string}`
      | 'Validate Same Processor Architecture'
      | 'Management by one console'
      | 'Baseline of performance'
    >
  | 'List All Disks';

const none = () => {};
const vm = (scenario: Scenario, name: string): ScenarioVm => scenario.vms.find((one) => one.name === name)!;
const ports = (scenario: Scenario, host: number, keep: string[]) =>
  (scenario.hosts[host].nics = scenario.hosts[host].nics.filter(({ name }) => keep.includes(name)));
const loses = (lun: string, host = 'host:2') =>
  ['injectFault', { fault: { kind: 'lunPathLoss', host, lun } }] as unknown as Row['order'];

const clusterGuests = (scenario: Scenario, kind: GuestClusterKind): void => {
  const members = ['VM-FS01', 'VM-WEB01'];
  for (const name of members) vm(scenario, name).guest = 'windows-2008-full';
  scenario.arrays[0].luns.push({ name: 'Guest disk', sizeMB: 102_400, letter: null });
  const [active] = members;
  scenario.guestClusters = [
    { name: 'GUESTS', kind, quorumModel: 'NDM', members, active, lun: 'Guest disk', keepApart: false },
  ];
};

const ROWS: Record<Judges, Row[]> = {
  'List All Disks': [
    {
      given: 'a LUN that one node does not see',
      change: none,
      order: loses('lun:3'),
      result: 'Warning',
      says: 'HVNODE02 cannot see LUN-DC02, and so cannot take over virtual machines on this disk.',
    },
  ],
  'Validate Cluster Network Configuration': [
    {
      given: 'a node without an adapter on a network of the cluster',
      change: ({ hosts }) => void hosts[2].nics.splice(1, 1),
      result: 'Warning',
      says: 'HVNODE03 has no adapter on Heartbeat, which the cluster uses.',
    },
    {
      given: 'a storage network that the cluster may use',
      change: ({ networks }) => void (networks[2].role = 1),
      result: 'Warning',
      says: 'The cluster uses iSCSI A, which is a storage network. Storage traffic can delay heartbeats.',
    },
  ],
  'Validate IP Configuration': [
    {
      given: 'one adapter for everything',
      change: (scenario) => void ports(scenario, 0, ['Parent']),
      result: 'Warning',
      says: 'HVNODE01 has only one network adapter, which is a single point of failure.',
    },
    {
      given: 'a team and another adapter in one subnet',
      change: ({ hosts }) => {
        for (const name of ['P2', 'P3'])
          hosts[0].nics.push({ name, purpose: 'parent', network: 'LAN', team: 'Front' });
      },
      result: 'Warning',
      says: 'HVNODE01 has more than one adapter on the same subnet of LAN. The cluster uses only one of them.',
    },
    {
      given: 'two adapters in one subnet',
      change: ({ hosts }) => void hosts[0].nics.push({ name: 'P2', purpose: 'parent', network: 'LAN' }),
      result: 'Warning',
      says: 'HVNODE01 has more than one adapter on the same subnet of LAN. The cluster uses only one of them.',
    },
  ],
  'Validate Multiple Subnet Properties': [
    {
      in: '2008R2',
      given: 'a node on another site',
      change: ({ hosts }) => {
        for (const nic of hosts[2].nics)
          if (nic.purpose !== 'guest') nic.subnet = `10.99.${nic.name.length}.0/24`;
      },
      result: 'Warning',
      says: 'R2NODE03 does not share a subnet with R2NODE01 and R2NODE02, so live migration between them is not possible.',
    },
  ],
  'Validate Network Communication': [
    {
      given: 'one network for the cluster',
      change: ({ networks }) => void (networks[1].role = 0),
      result: 'Warning',
      says: 'HVNODE01, HVNODE02, HVNODE03 and HVNODE04 can reach each other only over LAN, which is a single point of failure.',
    },
  ],
  'Validate Disk Access Latency': [
    {
      in: '2008R2',
      given: 'a controller that has just failed',
      change: none,
      order: ['injectFault', { fault: { kind: 'controllerFailover', array: 'array:1', controller: 'A' } }],
      says: 'I/O from R2NODE01, R2NODE02 and R2NODE03 to Spare is paused.',
    },
  ],
  'Validate Disk Arbitration': [
    {
      in: '2008R2',
      given: 'an unused LUN that a node does not see',
      change: none,
      order: loses('lun:1'),
      says: 'R2NODE02 cannot reserve Spare.',
    },
  ],
  'Validate Disk Failover': [
    {
      in: '2008R2',
      given: 'a volume in a folder of a disk that a node does not see',
      change: ({ arrays }) =>
        void arrays[0].luns.push({ name: 'Logs', sizeMB: 1_024, letter: null, mountedUnder: 'Volume1' }),
      order: loses('lun:2'),
      says: 'R2NODE02 cannot mount the volume on Logs, because the disk with the mount point is missing there.',
    },
  ],
  'Validate File System': [
    {
      in: '2008R2',
      given: 'a volume that was left dirty',
      change: none,
      order: ['injectFault', { fault: { kind: 'dirtyVolume', lun: 'lun:1', checkMs: 9_000 } }],
      result: 'Warning',
      says: 'Spare was not dismounted cleanly. Chkdsk will run for 9 s before the disk comes online.',
    },
  ],
  'Validate Microsoft MPIO-Based Disks': [
    {
      given: 'a node with one path',
      change: ({ hosts }) => void hosts[3].nics.splice(3, 1),
      result: 'Warning',
      says: 'HVNODE04 has only one storage path. The other nodes have more.',
    },
    {
      given: 'different policies',
      change: ({ hosts }) => void (hosts[3].mpio = 'failOverOnly'),
      result: 'Warning',
      says: 'The nodes use different MPIO policies.',
    },
  ],
  'Validate Multiple Arbitration': [
    {
      in: '2008R2',
      given: 'a disk that a node cannot even take by itself',
      change: none,
      order: loses('lun:1'),
      result: 'Not applicable',
      says: 'Not tested, because Validate Disk Arbitration failed: not every node can reserve the disks.',
    },
  ],
  'Validate Simultaneous Failover': [
    {
      in: '2008R2',
      given: 'a disk that a node cannot even take by itself',
      change: none,
      order: loses('lun:1'),
      result: 'Not applicable',
      says: 'Not tested, because Validate Disk Arbitration failed: not every node can reserve the disks.',
    },
  ],
  'Validate SCSI-3 Persistent Reservation': [
    {
      in: '2008R2',
      given: 'an array without persistent reservations',
      change: ({ arrays }) => void (arrays[0].persistentReservations = false),
      says: 'CX4-120 does not support SCSI-3 persistent reservations, so a cluster cannot use Spare.',
    },
  ],
  'Validate Active Directory Configuration': [
    {
      given: 'no domain controller that answers',
      change: (scenario) =>
        void (scenario.servers = [
          { name: 'DC1', roles: ['directory', 'dns'], vm: null, reachableAtMs: 3_600_000 },
        ]),
      says: 'No writable domain controller responds. A node that starts its cluster service now cannot join the cluster.',
    },
  ],
  'Validate Operating System Installation Option': [
    {
      in: '2008R2',
      given: 'a full installation among Server Core',
      change: ({ hosts }) => void (hosts[1].install = 'Full'),
      says: 'R2NODE01 and R2NODE03 are Server Core installations, but R2NODE02 is a full installation.',
    },
  ],
  'Validate Operating System Versions': [
    {
      given: 'a node that was installed with R2 while it was off',
      change: ({ hosts, vms }) => {
        hosts[3].power = 'off';
        for (const one of vms) if (one.on === 'HVNODE04') one.on = 'HVNODE01';
      },
      order: ['injectFault', { fault: { kind: 'mixedVersionJoin', host: 'host:4' } }],
      says: 'HVNODE04 runs Windows Server 2008 R2 and cannot join the cluster, because the other nodes run Windows Server 2008.',
    },
  ],
  'Validate Required Services': [
    {
      given: 'a node whose cluster service was stopped',
      change: none,
      order: ['stopClusterService', { host: 'host:4' }],
      says: 'The cluster service is not running on HVNODE04.',
    },
  ],
  'Validate Software Update Levels': [
    {
      given: 'an update that two nodes have',
      change: ({ hosts }) => void (hosts[0].processorUpdate = hosts[1].processorUpdate = true),
      result: 'Warning',
      says: 'HVNODE01 and HVNODE02 have an update for six-core processors that the other nodes do not have.',
    },
  ],
  'Validate Quorum Configuration': [
    {
      in: '2008R2',
      given: 'a witness disk for three nodes',
      change: ({ clusters }) => void Object.assign(clusters[0], { quorumModel: 'NDM', witness: 'Spare' }),
      result: 'Warning',
      says: 'R2CLUSTER01 has 3 nodes and uses Node and Disk Majority. For 3 nodes in Windows Server 2008 R2, Node Majority is recommended.',
    },
  ],
  'Validate Resource Status': [
    {
      in: '2008R2',
      given: 'a virtual machine that was taken offline',
      change: none,
      order: ['offlineGroup', { group: 'group:5' }],
      result: 'Warning',
      says: 'Configuration R2-DC02 and R2-DC02 are Offline.',
    },
  ],
  'Validate Volume Consistency': [
    {
      in: '2008R2',
      given: 'a node without a path of its own to a shared volume',
      change: none,
      order: loses('lun:2'),
      result: 'Warning',
      says: 'R2NODE02 has no direct path to Volume1: I/O is redirected over the network through another node.',
    },
  ],
  'Number of nodes': [
    {
      in: 'two nodes',
      given: 'one node',
      change: (scenario) => {
        scenario.clusters[0].nodes = ['NODE1'];
        for (const one of scenario.vms) one.on = 'NODE1';
      },
      result: 'Warning',
      says: 'CLUSTER1 has only one node, so nothing can fail over.',
    },
  ],
  'Edition of Windows Server': [
    {
      given: 'a node of the Standard edition',
      change: ({ hosts }) => void (hosts[1].edition = 'Standard'),
      result: 'Warning',
      says: 'HVNODE02 runs the Standard edition of Windows Server 2008, which does not include failover clustering.',
    },
  ],
  'Health of the storage pool': [
    {
      in: 'pool',
      given: 'a server that is off',
      change: none,
      order: ['injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } }],
      result: 'Warning',
      says: 'Volume1 and Volume2 are degraded.',
    },
  ],
  'Design of the storage pool': [
    {
      in: 'pool',
      given: 'a two-way mirror',
      change: ({ arrays }) => void (arrays[0].luns[0].inPool = { resiliency: 'twoWayMirror', footprint: 2 }),
      result: 'Warning',
      says: 'Volume1 is a two-way mirror, which a failed drive takes offline while another server restarts.',
    },
    {
      in: 'pool',
      given: 'slow networks',
      change: ({ networks }) => networks.slice(1).forEach((it) => (it.gbits = 1)),
      result: 'Warning',
      says: 'The storage traffic of HVCLUSTER01 has 1 cluster network of 10 Gbit/s or more.',
    },
  ],
  'Storage made for clusters': [
    {
      given: 'an array without persistent reservations, all of its disks in use',
      change: ({ arrays }) => {
        arrays[0].persistentReservations = false;
        arrays[0].luns.length = 17;
      },
      result: 'Warning',
      says: 'MD3000i does not support persistent reservations, so no other node can take over Witness, LUN-DC01, LUN-DC02, LUN-EX01, LUN-SQL01, LUN-SQL02, LUN-WEB01, LUN-WEB02, LUN-WEB03, LUN-STATIC01, LUN-SP01, LUN-FS01, LUN-APP01, LUN-APP02, LUN-LGY01 and 2 more.',
    },
  ],
  'Quorum configuration': [
    {
      given: 'an even number of nodes and no witness',
      change: ({ clusters }) => void Object.assign(clusters[0], { quorumModel: 'NM', witness: null }),
      result: 'Warning',
      says: 'HVCLUSTER01 has 4 nodes and uses Node Majority. For 4 nodes in Windows Server 2008, Node and Disk Majority or Node and File Share Majority is recommended.',
    },
    {
      given: 'a witness share on a node of its own cluster',
      change: ({ clusters }) =>
        void Object.assign(clusters[0], { quorumModel: 'NFSM', witness: null, share: 'HVNODE02 Witness' }),
      result: 'Warning',
      says: 'The file share witness is on HVNODE02, a node of HVCLUSTER01. If this node fails, the cluster loses two votes.',
    },
  ],
  'Server Core': [
    {
      given: 'a full installation, which is no fault',
      change: ({ hosts }) => void (hosts[0].install = 'Full'),
      result: 'Success',
      says: 'HVNODE01 is a full installation.',
    },
  ],
  'A LUN for each virtual machine': [
    {
      given: 'two virtual machines on one LUN',
      change: (scenario) => void (vm(scenario, 'VM-VDI01').luns = ['LUN-WEB01']),
      result: 'Warning',
      says: 'VM-WEB01 and VM-VDI01 are on LUN-WEB01, so they move and fail over together, and each is unavailable until all of them have moved.',
    },
  ],
  'Drive letters and mount points': [
    {
      given: 'more disks with a letter than there are letters',
      change: ({ arrays, vms }) => {
        const letters = 'EFGHIJKLMNOPQRSTUVWXYZ'.split('');
        arrays[0].luns = letters.map((letter) => ({ name: letter, sizeMB: 102_400, letter }));
        arrays[0].luns.push({ name: 'Witness', sizeMB: 512, letter: null });
        vms.length = 2;
        vms[0].luns = letters;
        vms[1].luns = ['E'];
      },
      result: 'Warning',
      says: '22 disks have a drive letter, but only 21 letters are available besides that of the witness disk.',
    },
    {
      given: 'a letter that a node uses for itself',
      change: (scenario) => {
        scenario.arrays[0].luns[1].letter = 'E';
        scenario.arrays[0].luns[2].letter = 'E';
        vm(scenario, 'VM-DC02').highlyAvailable = false;
      },
      result: 'Warning',
      says: 'LUN-DC01 and LUN-DC02 have the same drive letter, E. A drive letter must be unique on every node.',
    },
    {
      given: 'two virtual machines under one root disk',
      change: ({ arrays }) => {
        arrays[0].luns.push({ name: 'Root', sizeMB: 1_024, letter: 'R' });
        arrays[0].luns[1].mountedUnder = arrays[0].luns[2].mountedUnder = 'Root';
      },
      result: 'Warning',
      says: 'The disks of VM-DC01 and VM-DC02 are mounted in folders of Root, so these virtual machines move and fail over together.',
    },
  ],
  'Fixed virtual hard disks': [
    {
      given: 'a dynamic disk',
      change: (scenario) => void (vm(scenario, 'VM-FS01').disks = [{ type: 'dynamic' }]),
      result: 'Warning',
      says: 'VM-FS01 has dynamically expanding disks, which can fill their LUN as they grow.',
    },
    {
      given: 'a differencing disk',
      change: (scenario) =>
        void (vm(scenario, 'VM-FS01').disks = [{ type: 'differencing', parent: 'LUN-FS01' }]),
      result: 'Warning',
      says: 'VM-FS01 has differencing disks, which are slow and are lost if their parent disk is lost.',
    },
  ],
  'Ports for virtual machines': [
    {
      given: 'five virtual machines over one port',
      change: (scenario) => {
        ports(scenario, 0, ['Parent', 'Heartbeat', 'iSCSI A', 'iSCSI B', 'VM 1']);
        vm(scenario, 'VM-LNX01').on = 'HVNODE01';
      },
      result: 'Warning',
      says: 'HVNODE01 runs 5 virtual machines, but has only 1 dedicated port for virtual machines.',
    },
  ],
  'Separate ports': [
    {
      given: 'one adapter for everything',
      change: (scenario) => void ports(scenario, 0, ['Parent']),
      result: 'Warning',
      says: 'HVNODE01 has no dedicated port for heartbeats and iSCSI.',
    },
  ],
  'Room for the loss of a node': [
    {
      in: 'two nodes',
      given: 'a virtual machine that fits nowhere else',
      change: (scenario) => {
        vm(scenario, 'SQL01').ramMB = 16_384;
        vm(scenario, 'FILE01').ramMB = 16_384;
      },
      result: 'Warning',
      says: 'If NODE1 is lost, the other nodes do not have enough memory for all virtual machines.',
    },
    {
      in: 'two nodes',
      given: 'one node that is up',
      change: none,
      order: ['injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } }],
      result: 'Warning',
      says: 'NODE1 is the only node that is Up, so nothing can fail over.',
    },
  ],
  'Same processors': [
    {
      given: 'processors of two vendors',
      change: ({ hosts }) => void (hosts[3].cpu = { vendor: 'AMD', family: 'Opteron 8300' }),
      result: 'Warning',
      says: 'The nodes have different processors: HVNODE01, HVNODE02 and HVNODE03 have Intel Xeon 7300; HVNODE04 has AMD Opteron 8300.',
    },
  ],
  'Directory and DNS outside of the cluster': [
    {
      given: 'domain controllers on the cluster alone',
      change: (scenario) =>
        void (scenario.servers = [
          { name: 'VM-DC01', roles: ['directory'], vm: 'VM-DC01', reachableAtMs: 0 },
          { name: 'DNS1', roles: ['dns'], vm: null, reachableAtMs: 0 },
        ]),
      result: 'Warning',
      says: 'Every domain controller (VM-DC01) runs on HVCLUSTER01. After a complete power failure, no node can start its cluster service without a domain controller, so the domain controllers cannot start either.',
    },
  ],
  'Clusters of virtual machines': [
    {
      given: 'two nodes of SQL Server that nothing keeps apart',
      change: (scenario) => clusterGuests(scenario, 'sql-server-fci'),
      result: 'Warning',
      says: 'GUESTS: All nodes of this guest cluster can end up on the same host. If that host fails, the guest cluster fails too.',
    },
    {
      given: 'Exchange on machines that are highly available',
      change: (scenario) => clusterGuests(scenario, 'exchange-scc'),
      result: 'Warning',
      says: 'GUESTS: Not supported: the nodes of an Exchange cluster must not be highly available virtual machines (VM-FS01 and VM-WEB01).',
    },
    {
      given: 'Exchange on a dynamic disk',
      change: (scenario) => {
        clusterGuests(scenario, 'exchange-scc');
        vm(scenario, 'VM-FS01').disks = [{ type: 'dynamic' }];
      },
      result: 'Warning',
      says: 'GUESTS: Not supported: Exchange must not use dynamically expanding or differencing disks (VM-FS01).',
    },
    {
      given: 'a node that runs Windows Server 2003',
      change: (scenario) => {
        clusterGuests(scenario, 'file-server');
        vm(scenario, 'VM-FS01').guest = 'windows-2003-r2';
      },
      result: 'Warning',
      says: 'GUESTS: Not supported: on Hyper-V, the nodes of a guest cluster must run Windows Server 2008 or later. A different operating system is installed on VM-FS01.',
    },
  ],
  'Certified servers': [
    {
      given: 'a node without the logo',
      change: ({ hosts }) => void (hosts[1].logo = false),
      result: 'Warning',
      says: 'HVNODE02 does not have the “Designed for Windows” logo, so Microsoft does not support HVCLUSTER01, even if all other tests pass.',
    },
  ],
  'Latest updates': [
    {
      given: 'nodes that were never updated',
      change: none,
      result: 'Success',
      says: 'WSUS offers updates that HVNODE01, HVNODE02, HVNODE03 and HVNODE04 do not have.',
    },
  ],
  'File and printer sharing': [
    {
      in: '2008R2',
      given: 'a spare network without it',
      change: none,
      order: ['injectFault', { fault: { kind: 'fileSharingOff', network: 'network:1' } }],
      result: 'Warning',
      says: 'File and printer sharing is off on LAN. While the cluster uses this network, only the coordinator node can use a Cluster Shared Volume.',
    },
  ],
  'Support of applications': [
    {
      given: 'ESX hosts before Update 2',
      change: none,
      order: ['addVirtualCenter', { name: 'VC', version: '3.5', hosts: 2, vms: 2 }],
      result: 'Warning',
      says: 'VC-ESX1 and VC-ESX2 run ESX 3.5, which is not validated by SVVP. For the applications in VC-WEB1 and VC-SQL1, Microsoft may ask you to reproduce a problem on physical hardware first.',
    },
  ],
  'ISO images': [
    {
      given: 'an image from the disk of a host',
      change: (scenario) => void (vm(scenario, 'VM-FS01').dvd = { iso: 'setup.iso', source: 'host' }),
      result: 'Warning',
      says: 'VM-FS01 has an ISO image from the disk of one host, and can start on no other.',
    },
  ],
  'Integration components': [
    {
      given: 'a guest without them',
      change: (scenario) => void (vm(scenario, 'VM-FS01').integrationServices = false),
      result: 'Success',
      says: 'VM-FS01 has no integration components.',
    },
  ],
  'Virtual networks on all nodes': [
    {
      given: 'a node without the virtual network',
      change: none,
      order: ['injectFault', { fault: { kind: 'virtualNetworkMissing', host: 'host:3' } }],
      result: 'Warning',
      says: 'HVNODE03 does not have the virtual network that virtual machines use. Virtual machines can run there, but cannot be reached.',
    },
  ],
};

const rows = Object.entries(ROWS).flatMap(([name, some]) =>
  some.map((row) => ({ name: name as ValidationTestName, ...row })),
);

const reportAfter = (row: (typeof rows)[number], os?: ClusterOs) => {
  const engine = opened(row.in ?? '2008', (scenario) => {
    row.change(scenario);
    if (os) scenario.clusters[0].os = os;
  });
  if (row.order) accepted(engine, ...row.order);
  // A node that was installed anew is looked at once it is on.
  if (row.name === 'Validate Operating System Versions') engine.order('startHost', { host: 'host:4' });
  const waits = ['stopClusterService', 'offlineGroup'].includes(row.order?.[0] ?? '') ? 120_000 : 1_000;
  engine.runUntil(row.name === 'Validate Operating System Versions' ? 600_000 : waits);
  return reportOf(engine);
};

describe('a test of the report', () => {
  it.each(rows)('$name, given $given, finds it; given the bundled datacenter, it succeeds', (row) => {
    const { result, says, findings } = testIn(reportAfter(row), row.name);
    expect([says, ...findings.map(({ text }) => text)]).toContain(row.says);
    expect(result).toBe(row.result ?? 'Failed');
    const clean = testIn(reportOf(opened(row.in ?? '2008')), row.name);
    expect([clean.result, clean.says ?? 'a note']).toEqual(['Success', expect.any(String)]);
  });
});

describe('a test that only Failover Lab has', () => {
  const FIRST: Partial<Record<Bundled, ClusterOs>> = { '2008R2': '2008R2', pool: '2016' };

  it.each(rows.filter(({ name }) => Object.hasOwn(BEST_PRACTICES, name)))(
    '$name, given $given in any version, never makes the configuration "not suitable for clustering"',
    (row) => {
      for (const os of OS_KEYS.slice(OS_KEYS.indexOf(FIRST[row.in ?? '2008'] ?? '2008'))) {
        const report = reportAfter(row, os);
        const failing = report.tests.filter(({ findings }) =>
          findings.some(({ level }) => level === 'Failed'),
        );
        expect(failing.filter(({ origin }) => origin !== 'Windows')).toEqual([]);
        expect(validationSummaryText(report).includes('not suitable')).toBe(failing.length > 0);
        const beyond = report.tests.filter(({ versions }) => !versions.includes(os));
        expect(beyond.filter(({ result }) => result !== 'Not applicable')).toEqual([]);
      }
    },
  );
});

describe('the verdict of 2008', () => {
  it.each<[ValidationTestName, string, ClusterOs, ClusterOs, ValidationResult]>([
    ['Edition of Windows Server', 'a node of the Standard edition', '2008R2', '2012R2', 'Not applicable'],
    ['Fixed virtual hard disks', 'a dynamic disk', '2008R2', '2012R2', 'Not applicable'],
    ['Fixed virtual hard disks', 'a differencing disk', '2008R2', '2012R2', 'Not applicable'],
    [
      'Ports for virtual machines',
      'five virtual machines over one port',
      '2008R2',
      '2012R2',
      'Not applicable',
    ],
    ['Separate ports', 'one adapter for everything', '2008R2', '2012R2', 'Not applicable'],
    ['Validate IP Configuration', 'two adapters in one subnet', '2012R2', '2016', 'Success'],
  ])('%s, given %s, is a warning to %s, and from %s it is %s', (name, input, last, next, later) => {
    const row = rows.find((it) => it.name === name && it.given === input)!;
    const results = [last, next, '2025' as const].map((os) => testIn(reportAfter(row, os), name).result);
    expect(results).toEqual(['Warning', later, later]);
  });

  it('given 2025, then the logo, the missing domain controller and the saved one are reported as they are today', () => {
    const found = (name: ValidationTestName) =>
      testIn(
        reportAfter(
          rows.find((it) => it.name === name)!,
          '2025',
        ),
        name,
      ).findings[0].text;
    expect(found('Certified servers')).toContain('“Certified for Windows Server” logo');
    expect(found('Validate Active Directory Configuration')).toContain('The nodes can start without one');
    const levels = (['2008R2', '2025'] as const).map((os) => {
      const engine = opened('2008', (scenario) => {
        scenario.clusters[0].os = os;
        vm(scenario, 'VM-DC01').offlineAction = 'save';
      });
      return testIn(reportOf(engine), 'Directory and DNS outside of the cluster').findings.map(
        ({ level }) => level,
      );
    });
    expect(levels).toEqual([['Warning'], ['Note']]);
  });
});
