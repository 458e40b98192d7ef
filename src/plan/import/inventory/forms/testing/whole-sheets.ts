/**
 * Sheets with all columns of a real export, in the real order and with realistic values. They are independent of
 * `columns.ts`, so a test can compare the two.
 */
import type { Cell } from '../../../../../lib/tables/sheet.ts';

/** `@` is where RVTools puts custom attributes. */
const OF_MACHINE = 'VM; Powerstate=poweredOn; Template=False; SRM Placeholder=False';
const SDK = 'VI SDK Server=vc.corp.test; VI SDK UUID=7c1e0b52';
const SYSTEM = `OS according to the configuration file=Microsoft Windows Server 2019 (64-bit);
  OS according to the VMware Tools=Microsoft Windows Server 2019 (64-bit)`;
const END = `Annotation=See D:\\Notes; @; Datacenter=North; Cluster; Host; Folder=/Servers; ${SYSTEM}; VM ID; VM UUID=5011d7; ${SDK}`;
const numbered = (of: (n: number) => string) => [1, 2, 3, 4, 5, 6, 7, 8].map(of).join('; ');

const SHEETS = {
  vInfo: `${OF_MACHINE}; Config status=green; DNS Name=guest.corp.test; Connection state=connected; Guest state=running;
    Heartbeat=green; Consolidation Needed=False; PowerOn=2026/03/02 08:15:00; Suspended To Memory; Suspend time;
    Suspend Interval=0; Creation date=2024/01/09 10:00:00; Change Version=2026-03-02T07:15:00Z; CPUs=2;
    Overall Cpu Readiness=0%; Memory; Active Memory=204; NICs=1; Disks=1; Total disk capacity MiB=40960;
    Fixed Passthru HotPlug=False; min Required EVC Mode Key=intel-icelake; Latency Sensitivity=normal;
    Op Notification Timeout; EnableUUID=TRUE; CBT=TRUE; Primary IP Address=10.1.2.3; ${numbered((n) => `Network #${n}`)};
    Num Monitors=1; Video Ram KiB=8192; Resource pool=/North/Resources; Folder ID=group-v4; Folder=/Servers; vApp;
    DAS protection=True; FT State=notConfigured; FT Role; FT Latency=gray; FT Bandwidth=-1; FT Sec. Latency=-1;
    Vm Failover In Progress=False; Provisioned MiB=40960; In Use MiB=20480; Unshared MiB=20000; HA Restart Priority=medium;
    HA Isolation Response=none; HA VM Monitoring=vmMonitoringDisabled; Cluster rule(s); Cluster rule name(s);
    Boot Required=False; Boot delay=0; Boot retry delay=10000; Boot retry enabled=False; Boot BIOS setup=False;
    Reboot PowerOff=False; EFI Secure boot=True; Firmware=efi; HW version=19; HW upgrade status=none;
    HW upgrade policy=never; HW target; Path; Log directory=[logs] a/; Snapshot directory=[logs] a/;
    Suspend directory=[logs] a/; Annotation=See D:\\Notes; @; Datacenter=North; Cluster; Host; ${SYSTEM}; Customization Info;
    Guest Detailed Data=bitness='64'; VM ID; SMBIOS UUID=4211a0; VM UUID=5011d7; VI SDK Server type=VMware vCenter Server 8.0.3;
    VI SDK API Version=8.0.3.0; ${SDK}`,
  vHost: `Host; Datacenter=North; Cluster; Config status=green; Compliance Check State; in Maintenance Mode=False;
    in Quarantine Mode=False; vSAN Fault Domain Name; CPU Model=Intel(R) Xeon(R) Gold 6326 CPU @ 2.90GHz; Speed=2900;
    HT Available=True; HT Active=True; # CPU=2; Cores per CPU=12; # Cores=24; CPU usage %=9; # Memory;
    Memory Tiering Type=noTiering; Memory usage %; Console=0; # NICs=4; # HBAs=3; # VMs total=77; # VMs; VMs per Core=0.125;
    # vCPUs=6; vCPUs per Core=0.25; vRAM=8192; VM Used memory=900; VM Memory Swapped=0; VM Memory Ballooned=0;
    VMotion support=True; Storage VMotion support=True; Current EVC; Max EVC=intel-icelake; Assigned License(s)=vSphere 7;
    ATS Heartbeat=1; ATS Locking=1; Current CPU power man. policy=Balanced; Supported CPU power man.=ACPI P-states;
    Host Power Policy=dynamic; ESX Version=VMware ESXi 7.0.3 build-21930508; Boot time=2026/01/05 06:00:00;
    DNS Servers=10.1.0.1, 10.1.0.2; DHCP=False; Domain=corp.test; Domain List; DNS Search Order=corp.test;
    NTP Server(s)=10.1.0.1; NTPD running=True; Time Zone=UTC; Time Zone Name=UTC; GMT Offset=0; Vendor=Acme; Model=R1;
    Serial number=S1; Service tag=S1; OEM specific string; BIOS Vendor=Acme; BIOS Version=1.9; BIOS Date=2023/01/01;
    Certificate Issuer=CN=CA; Certificate Start Date=2024/01/01; Certificate Expiry Date=2029/01/01; Certificate Status=good;
    Certificate Subject=CN=esx; Object ID=host-9; @; UUID=4c4c45; ${SDK}`,
  vCluster: `Name; Config status=green; OverallStatus=green; NumHosts; numEffectiveHosts; TotalCpu=139200; NumCpuCores=48;
    NumCpuThreads=96; Effective Cpu=120000; TotalMemory=262144; Effective Memory=230000; Num VMotions=412; HA enabled=True;
    Failover Level=1; AdmissionControlEnabled=True; Host monitoring=enabled;
    HB Datastore Candidate Policy=allFeasibleDsWithUserPreference; Isolation Response=none; Restart Priority=medium;
    Cluster Settings=True; Max Failures=3; Max Failure Window=-1; Failure Interval=30; Min Up Time=120;
    VM Monitoring=vmMonitoringDisabled; DRS enabled=False; DRS default VM behavior=fullyAutomated; DRS vmotion rate=3;
    DPM enabled=False; DPM default behavior=automated; DPM Host Power Action Rate=3; Object ID=domain-c8; @; ${SDK}`,
  vDatastore: `Name; Config status=green; Address=naa.600a0980; Accessible=True; Type=VMFS; # VMs total=9; # VMs=1;
    Capacity MiB=8388608; Provisioned MiB=900000; In Use MiB=500000; Free MiB=7888608; Free %=94; SIOC enabled=False;
    SIOC Threshold=30; # Hosts; Hosts; Cluster name; Cluster capacity MiB; Cluster free space MiB; Block size=1;
    Max Blocks=63963136; # Extents=1; Major Version=6; Version=6.82; VMFS Upgradeable=False; MHA=True;
    URL=ds:///vmfs/volumes/6401/; Object ID=datastore-12; @; ${SDK}`,
  vDisk: `${OF_MACHINE}; Disk=Hard disk 1; Disk Key=2000; Disk UUID=6000C29; Disk Path=C:\\; Capacity MiB=40960; Raw=False;
    Disk Mode=persistent; Sharing mode=sharingNone; Thin=True; Eagerly Scrub=False; Split=False; Write Through=False;
    Level=normal; Shares=1000; Reservation=0; Limit=-1; Controller=VMware paravirtual SCSI; Label=SCSI controller 0;
    SCSI Unit #=7; Unit #=0; Shared Bus=noSharing; Path; Raw LUN ID; Raw Comp. Mode; Internal Sort Column=a 2000; ${END}`,
  vNetwork: `${OF_MACHINE}; NIC label=Network adapter 1; Adapter=Vmxnet3; Network=LAN; Switch=vSwitch0; Connected=True;
    Starts Connected=True; Mac Address=00:50:56:01:02:03; Type=assigned; IPv4 Address=10.1.2.3; IPv6 Address;
    Direct Path IO=True; Internal Sort Column=a 4000; ${END}`,
  vCD: `${OF_MACHINE}; Device Node=CD/DVD drive 1; Connected=False; Starts Connected=False; Device Type=Remote ATAPI;
    VMRef=vm-1; ${END}`,
  vNIC: `Host; Datacenter=North; Cluster; Network Device; Driver=i40en; Speed=10000; Duplex=True; MAC=3c:fd:fe:01:02:03;
    Switch=vSwitch0; Uplink port; PCI=0000:3b:00.0; WakeOn=False; ${SDK}`,
  vPort: `Host; Datacenter=North; Cluster; Port Group=LAN; Switch=vSwitch0; VLAN=10; Promiscuous Mode=False; Mac Changes=False;
    Forged Transmits=False; Traffic Shaping; Width; Peak; Burst; Policy=loadbalance_srcid; Reverse Policy=True;
    Notify Switch=True; Rolling Order=False; Offload; TSO; Zero Copy Xmit; ${SDK}`,
  vMultiPath: `Host; Cluster; Datacenter=North; Datastore; Disk=naa.600a0980; Display name=Fibre Channel Disk; Policy=VMW_PSP_RR;
    Oper. State=ok; ${numbered((n) => `Path ${n}; Path ${n} state`)}; vStorage=vStorageSupported; Queue depth=64;
    Vendor=Acme; Model=LUN; Revision=9; Level=6; Serial #=unavailable; UUID=0200; Object ID=host-9; ${SDK}`,
  vCPU: `${OF_MACHINE}; CPUs=2; Sockets=2; Cores p/s=1; Max=5800; Overall=58; Level=normal; Shares=2000; Reservation=0;
    Entitlement=900; DRS Entitlement=58; Limit=-1; Hot Add=False; Hot Remove=False; Numa Hotadd Exposed; ${END}`,
  vMemory: `${OF_MACHINE}; Size MiB=4096; Memory Reservation Locked To Max=False; Overhead=0; Max=4096; Consumed=3100;
    Consumed Overhead=50; Private=3050; Shared=0; Swapped=0; Ballooned=0; Active=204; Entitlement=4200; DRS Entitlement=1700;
    Level=normal; Shares=40960; Reservation=0; Limit=-1; Hot Add=False; ${END}`,
  vPartition: `${OF_MACHINE}; Disk Key=2000; Disk=C:\\; Capacity MiB=40000; Consumed MiB=20000; Free MiB=20000; Free %=50;
    Internal Sort Column=a C; ${END}`,
  vUSB: `${OF_MACHINE}; Device Node=USB 1; Device Type=Dongle; Connected=True; Family=other; Speed=full; EHCI enabled=True;
    Auto connect=False; Bus number=0; Unit number=1; VMRef=vm-1; ${END}`,
  'ESX Hosts': `Host Name; Datacenter=North; vCenter=vc.corp.test; Cluster; OS=VMware ESXi 8.0.2 build-22380479; Manufacturer=Acme;
    Model=R1; Serial No=S1; CPU Sockets=2; CPU Cores=24; CPU Description=Intel(R) Xeon(R) Gold 6326 CPU @ 2.90GHz;
    Net Clock Speed (GHz)=69.6; CPU Clock Speed (GHz)=2.9; CPU Threads=48; Memory (KiB); Local Capacity (GiB)=0;
    Guest VM Count; Number of NICs=4`,
  'ESX Performance': `Host; Datacenter=North; vCenter=vc.corp.test; Cluster; Peak CPU %=41; Peak CPU (GHz)=28.5; Average CPU %=9;
    Average CPU (GHz)=6.3; Peak Memory %=99; Peak Memory (MiB)=90000; Average Memory %; Average Memory (MiB)=20000;
    Peak IOPS=1851; Average IOPS=38; 95% IOPS=400; Peak Throughput MB/s=78.3; Avg Throughput MB/s=1`,
  VMs: `VM Name; MOB ID; Guest Hostname=guest.corp.test; Guest IP1=10.1.2.3; IsRunning=TRUE; Power State=poweredOn;
    Connection State=connected; VM OS=Microsoft Windows Server 2019 (64-bit); Virtual CPU=2; Used Memory (active) (MiB)=204;
    Consumed Memory (MiB)=900; Provisioned Memory (MiB); Guest VM Disk Capacity (MiB)=40000; Guest VM Disk Used (MiB)=20000;
    Guest VM % Occupancy=50; Virtual Disk Size (MiB)=40960; Virtual Disk Used (MiB)=20480; Unshared (MiB)=20000; Disks=1; NICs=1;
    Template=FALSE; Boot Time=2026-03-02; Date Provisioned=2024-01-09; VMware Tools Version=12352; UUID=4211a0;
    InstanceUUID=5011d7; Datastore; Host; Cluster; Datacenter=North; vCenter=vc.corp.test`,
};

export type SheetName = keyof typeof SHEETS;
export type Values = Record<string, unknown>;

/** `isOld` writes the format of RVTools 3. `attributes` lists custom attributes with their values. */
export type Style = { isOld?: boolean; attributes?: readonly (readonly [string, string])[] };

const SINCE_4 =
  /^(SRM Placeholder|Disk Path|Disk Key|# VMs total|Active Memory|Total disk capacity MiB|VI SDK UUID|NIC label|OS .* Tools)$/;

const oldHeading = (heading: string): string =>
  heading.replace(/^OS according.*/, 'OS').replace(/([MK])iB/, '$1B');

/** Returns the headings, then a row for each of `rows`, whose values override the defaults. */
export const wholeSheet = (name: SheetName, rows: readonly Values[], style: Style = {}): Cell[][] => {
  const columns = SHEETS[name].split(/;\s+/).flatMap((text): [string, (row: Values) => unknown][] => {
    if (text === '@') return (style.attributes ?? []).map(([heading, value]) => [heading, () => value]);
    const [heading, ...defaultParts] = text.split('=');
    if (style.isOld && SINCE_4.test(heading)) return [];
    return [[style.isOld ? oldHeading(heading) : heading, (row) => row[heading] ?? defaultParts.join('=')]];
  });
  return [
    columns.map(([heading]) => heading),
    ...rows.map((row) => columns.map(([, of]) => String(of(row)))),
  ];
};

/** Custom attributes can have any name, even that of an RVTools column on this or another sheet. */
export const ATTRIBUTES = [
  ['Memory', '7'],
  ['Host', 'web team'],
  ['cluster', 'tier 1'],
  ['Path', String.raw`E:\Apps`],
  ['Type', 'vsan'],
  ['Name', 'Miller'],
  ['Program', 'ERP'],
  ['Datastore', 'silver'],
  ['Hosts', 'all'],
  ['Switch', 'core'],
  ['VM', 'yes'],
  ['Last backup', '2026/03/01'],
] as const;
