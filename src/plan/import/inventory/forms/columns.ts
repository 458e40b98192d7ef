/**
 * Lists the exact heading of every column in the sheets that are read from RVTools 3.x to 4.7 and Live Optics. A listed
 * heading is never mistaken for a similar one: `Disk Path` is a folder inside the guest, and `Path` a file on a
 * datastore. The headings come from public exports and from programs that read them; see docs/import-formats.md.
 */
import type { Check } from '../../../../simulation/domain/import/evidence.ts';

/** Topics that affect availability, but hardly the restart after the loss of a host, so a verdict does not name them. */
type Aside =
  | 'alarms'
  | 'boot settings'
  | 'Fault Tolerance'
  | 'isolation response'
  | 'live migration'
  | 'peak load';

/** The columns of a sheet. Each string lists headings, separated by semicolons. */
export type KnownSheet = {
  /** The headings for each field of the form, best first. The sheet is recognized only if it has the fields in `needs`. */
  read: Readonly<Record<string, string>>;
  needs: readonly string[];
  /** Unread columns that affect availability. A verdict lists each `Check` here as not checked. */
  unchecked: Partial<Record<Check | Aside, string>>;
  /** Columns that do not affect a failover, or that repeat a column that is read. */
  irrelevant: string;
};

export const headingsIn = (list: string): string[] => list.split(/;\s*/).filter(Boolean);

const MACHINE = { name: 'VM', template: 'Template', placeholder: 'SRM Placeholder', host: 'Host' };
const OF_A_DEVICE = `Powerstate; Annotation; Datacenter; Cluster; Folder; OS; OS according to the configuration file;
  OS according to the VMware Tools; VM ID; VM UUID; UUID; VI SDK Server; VI SDK UUID`;
const OF_A_HOST_PART = 'Datacenter; Cluster; VI SDK Server; VI SDK UUID';

export const PATH_NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8];

export const RVTOOLS_SHEETS = {
  vInfo: {
    read: {
      ...MACHINE,
      power: 'Powerstate',
      connection: 'Connection state',
      processors: 'CPUs',
      memory: 'Memory',
      diskCount: 'Disks',
      disk: 'Provisioned MiB; Provisioned MB; Total disk capacity MiB',
      used: 'In Use MiB; In Use MB',
      path: 'Path',
      protection: 'DAS protection',
      priority: 'HA Restart Priority',
      rules: 'Cluster rule(s)',
      ruleNames: 'Cluster rule name(s)',
      datacenter: 'Datacenter',
      cluster: 'Cluster',
      system: 'OS according to the configuration file; OS',
      toolsSystem: 'OS according to the VMware Tools',
      id: 'VM ID',
      server: 'VI SDK Server',
    },
    needs: ['name', 'memory'],
    unchecked: {
      reservations: 'Resource pool; Latency Sensitivity',
      devices: 'Fixed Passthru HotPlug',
      'isolation response': 'HA Isolation Response; HA VM Monitoring',
      'Fault Tolerance': 'FT State; FT Role; FT Latency; FT Bandwidth; FT Sec. Latency',
      'live migration': 'min Required EVC Mode Key',
      space: 'Consolidation Needed; Snapshot directory; Suspend directory; Log directory',
      'boot settings':
        'Boot Required; Boot delay; Boot retry delay; Boot retry enabled; Boot BIOS setup; vApp',
    },
    irrelevant: `Config status; DNS Name; Guest state; Heartbeat; PowerOn; Suspended To Memory; Suspend time;
      Suspend Interval; Creation date; Change Version; Overall Cpu Readiness; Active Memory; NICs;
      Op Notification Timeout; EnableUUID; CBT; Primary IP Address; Network #1; Network #2; Network #3; Network #4;
      Network #5; Network #6; Network #7; Network #8; Num Monitors; Video Ram KiB; Video Ram KB; Folder ID; Folder;
      Vm Failover In Progress; Unshared MiB; Unshared MB; Reboot PowerOff; EFI Secure boot; Firmware; HW version;
      HW upgrade status; HW upgrade policy; HW target; Annotation; Customization Info; Guest Detailed Data; SMBIOS UUID;
      VM UUID; UUID; VI SDK Server type; VI SDK API Version; VI SDK UUID`,
  },
  vHost: {
    read: {
      name: 'Host',
      datacenter: 'Datacenter',
      cluster: 'Cluster',
      maintenance: 'in Maintenance Mode',
      model: 'CPU Model',
      evc: 'Current EVC',
      speed: 'Speed',
      hyperthreading: 'HT Active',
      sockets: '# CPU',
      cores: '# Cores',
      coresEach: 'Cores per CPU',
      cpuUsed: 'CPU usage %',
      memory: '# Memory',
      memoryUsed: 'Memory usage %',
      running: '# VMs',
      vcpus: '# vCPUs',
      assigned: 'vRAM',
      version: 'ESX Version',
      server: 'VI SDK Server',
    },
    needs: ['name', 'memory'],
    unchecked: {
      alarms: 'Config status; in Quarantine Mode',
      reservations: 'Memory Tiering Type; VM Memory Swapped; VM Memory Ballooned',
      'live migration': 'Max EVC; VMotion support; Storage VMotion support',
      'host-rules': 'vSAN Fault Domain Name',
    },
    irrelevant: `Compliance Check State; HT Available; Console; # NICs; # HBAs; # VMs total;
      VMs per Core; vCPUs per Core; VM Used memory; Assigned License(s); ATS Heartbeat; ATS Locking;
      Current CPU power man. policy; Supported CPU power man.; Host Power Policy; Boot time; DNS Servers; DHCP; Domain;
      Domain List; DNS Search Order; NTP Server(s); NTPD running; Time Zone; Time Zone Name; GMT Offset; Vendor; Model;
      Serial number; Service tag; OEM specific string; BIOS Vendor; BIOS Version; BIOS Date; Certificate Issuer;
      Certificate Start Date; Certificate Expiry Date; Certificate Status; Certificate Subject; Object ID; UUID;
      VI SDK UUID`,
  },
  vCluster: {
    read: {
      name: 'Name',
      hosts: 'NumHosts',
      effective: 'numEffectiveHosts',
      ha: 'HA enabled',
      admission: 'AdmissionControlEnabled',
      monitoring: 'Host monitoring',
      priority: 'Restart Priority',
      server: 'VI SDK Server',
    },
    needs: ['name'],
    unchecked: {
      alarms: 'Config status; OverallStatus',
      reservations: 'Failover Level; Effective Cpu; Effective Memory',
      'isolation response': `HB Datastore Candidate Policy; Isolation Response; VM Monitoring; Cluster Settings; Max Failures;
        Max Failure Window; Failure Interval; Min Up Time`,
      'host-rules': 'DRS enabled; DRS default VM behavior; DPM enabled; DPM default behavior',
    },
    irrelevant: `TotalCpu; NumCpuCores; NumCpuThreads; TotalMemory; Num VMotions; DRS vmotion rate;
      DPM Host Power Action Rate; Object ID; VI SDK UUID`,
  },
  vDatastore: {
    read: {
      name: 'Name',
      address: 'Address',
      accessible: 'Accessible',
      type: 'Type',
      size: 'Capacity MiB; Capacity MB',
      hostCount: '# Hosts',
      hosts: 'Hosts',
    },
    needs: ['name', 'size'],
    unchecked: {
      alarms: 'Config status',
      space: 'Provisioned MiB; Provisioned MB; In Use MiB; In Use MB; Free MiB; Free MB; Free %',
    },
    irrelevant: `# VMs total; # VMs; SIOC enabled; SIOC Threshold; Cluster name; Cluster capacity MiB;
      Cluster capacity MB; Cluster free space MiB; Cluster free space MB; Block size; Max Blocks; # Extents;
      Major Version; Version; VMFS Upgradeable; MHA; URL; Object ID; VI SDK Server; VI SDK UUID`,
  },
  vDisk: {
    read: { ...MACHINE, path: 'Path', raw: 'Raw' },
    needs: ['name', 'path'],
    unchecked: {
      devices: 'Raw LUN ID; Raw Comp. Mode; Sharing mode; Shared Bus; Disk Mode',
      space: 'Thin',
    },
    irrelevant: `Disk; Disk Key; Disk UUID; Disk Path; Capacity MiB; Capacity MB; Eagerly Scrub; Split; Write Through;
      Level; Shares; Reservation; Limit; Controller; Label; SCSI Unit #; Unit #; Internal Sort Column; ${OF_A_DEVICE}`,
  },
  vNetwork: {
    read: { ...MACHINE, network: 'Network', switch: 'Switch', connected: 'Connected' },
    needs: ['name', 'switch'],
    unchecked: { devices: 'Direct Path IO', 'boot settings': 'Starts Connected' },
    irrelevant: `NIC label; Adapter; Mac Address; Type; IP Address; IPv4 Address; IPv6 Address; Internal Sort Column;
      ${OF_A_DEVICE}`,
  },
  vCD: {
    read: { ...MACHINE, device: 'Device Type', connected: 'Connected' },
    needs: ['name', 'device', 'connected'],
    unchecked: { 'boot settings': 'Starts Connected' },
    irrelevant: `Device Node; VMRef; ${OF_A_DEVICE}`,
  },
  vNIC: {
    read: { name: 'Host', device: 'Network Device', speed: 'Speed', switch: 'Switch' },
    needs: ['name', 'device', 'switch'],
    unchecked: { vlans: 'Uplink port; PCI' },
    irrelevant: `Driver; Duplex; MAC; WakeOn; ${OF_A_HOST_PART}`,
  },
  vPort: {
    read: { name: 'Host', group: 'Port Group', switch: 'Switch' },
    needs: ['name', 'group', 'switch'],
    unchecked: { vlans: 'VLAN; Policy; Reverse Policy; Notify Switch; Rolling Order' },
    irrelevant: `Promiscuous Mode; Mac Changes; Forged Transmits; Traffic Shaping; Width; Peak; Burst; Offload; TSO;
      Zero Copy Xmit; ${OF_A_HOST_PART}`,
  },
  vMultiPath: {
    read: {
      name: 'Host',
      volume: 'Datastore',
      vendor: 'Vendor',
      model: 'Model',
      ...Object.fromEntries(
        PATH_NUMBERS.flatMap((n) => [
          [`path${n}`, `Path ${n}`],
          [`path${n}state`, `Path ${n} state`],
        ]),
      ),
    },
    needs: ['name', 'path1state'],
    unchecked: { alarms: 'Oper. State' },
    irrelevant: `Disk; Display name; Policy; vStorage; Queue depth; Revision; Level; Serial #; UUID;
      Object ID; ${OF_A_HOST_PART}`,
  },
} as const satisfies Record<string, KnownSheet>;

/** Headings of vCPU, vMemory, vPartition, vUSB, vSnapshot and vTools, which have a row for each machine and are not read. */
export const OF_OTHER_SHEETS = [
  'Sockets; Cores p/s; Max; Overall; Entitlement; DRS Entitlement; Hot Add; Hot Remove',
  'Overhead; Consumed; Consumed Overhead; Private; Swapped; Ballooned; Entitlement; DRS Entitlement; Hot Add',
  'Disk Key; Disk; Capacity MiB; Capacity MB; Consumed MiB; Consumed MB; Free MiB; Free MB; Free %',
  'Device Node; Device Type; Connected; Family; EHCI enabled; Auto connect; Bus number; Unit number',
  'Description; Date / time; Filename; Size MiB (vmsn); Size MB (vmsn); Quiesced',
  'VM Version; Tools; Tools Version; Required Version; Upgradeable; Upgrade Policy; Sync time; App status',
];

export const LIVE_OPTICS_SHEETS = {
  'ESX Hosts': {
    read: {
      name: 'Host Name; Server Name',
      datacenter: 'Datacenter',
      server: 'vCenter',
      cluster: 'Cluster',
      version: 'OS',
      sockets: 'CPU Sockets',
      cores: 'CPU Cores',
      threads: 'CPU Threads',
      model: 'CPU Description',
      speed: 'CPU Clock Speed (GHz)',
      memory: 'Memory (KiB); Memory (KB)',
      machines: 'Guest VM Count',
    },
    needs: ['name', 'memory', 'machines'],
    unchecked: {
      vlans: 'Number of NICs',
      space: 'Local Capacity (GiB); Free Capacity (GiB); Used Capacity (GiB)',
    },
    irrelevant: `Manufacturer; Model; Serial No; Net Clock Speed (GHz); Peak CPU Percentage;
      Peak Memory Usage (KiB)`,
  },
  'ESX Performance': {
    read: {
      name: 'Host; Host Name',
      cpuUsed: 'Average CPU %',
      cpuPeak: 'Peak CPU %',
      used: 'Average Memory %',
    },
    needs: ['name', 'cpuUsed'],
    unchecked: { 'peak load': 'Peak CPU (GHz); Peak Memory %; Peak Memory (MiB)' },
    irrelevant: `Datacenter; vCenter; Cluster; Average CPU (GHz); Average Memory (MiB); Peak IOPS; Average IOPS; 95% IOPS;
      Peak Throughput MB/s; Avg Throughput MB/s`,
  },
  VMs: {
    read: {
      name: 'VM Name; Guest VM Name',
      id: 'MOB ID',
      power: 'Power State; IsRunning',
      connection: 'Connection State',
      template: 'Template',
      system: 'VM OS',
      processors: 'Virtual CPU',
      memory:
        'Provisioned Memory (MiB); Provisioned Memory (MB); Provisioned Memory (KiB); Provisioned Memory (Bytes)',
      disk: 'Virtual Disk Size (MiB); Virtual Disk Size (MB)',
      used: 'Virtual Disk Used (MiB); Virtual Disk Used (MB)',
      datastores: 'Datastore',
      host: 'Host; Hypervisor',
      cluster: 'Cluster',
      datacenter: 'Datacenter',
      server: 'vCenter',
    },
    needs: ['name', 'processors', 'memory'],
    unchecked: {},
    irrelevant: `Guest Hostname; Guest IP1; Guest IP2; Guest IP3; Guest IP4; Boot Time; Date Provisioned; Disks; NICs;
      Consumed Memory (MiB); Consumed Memory (MB); Consumed Memory (Bytes); Used Memory (active) (MiB);
      Used Memory (active) (MB); Used Memory (active) (Bytes); Guest VM Disk Capacity (MiB); Guest VM Disk Capacity (MB);
      Guest VM Disk Used (MiB); Guest VM Disk Used (MB); Guest VM % Occupancy; Unshared (MiB); Unshared (MB); UUID;
      InstanceUUID; VMware Tools Version`,
  },
} as const satisfies Record<string, KnownSheet>;

/** All headings of a sheet that are not read. */
export const unreadIn = ({ unchecked, irrelevant }: KnownSheet): string[] =>
  [...Object.values(unchecked), irrelevant].flatMap(headingsIn);
