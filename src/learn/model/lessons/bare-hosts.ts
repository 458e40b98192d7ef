/** The lesson that builds a cluster from hosts that have only Hyper-V. */
import { NEW_CLUSTER, NEW_VM, type Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

const HOSTS = ['HVNODE01', 'HVNODE02'];
const IN_HOSTS = { view: 'hosts', object: 'HVNODE01' } as const;

const onBoth = (...lines: string[]): string =>
  lines.map((line) => `Invoke-Command HVNODE01, HVNODE02 { ${line} }`).join('\n');

const howToSetUp = (
  entry: string,
): string => `- Right-click *HVNODE01* in the list, and choose *Set up*, then *${entry}*.
- Keep the settings, and confirm.
- Do the same for *HVNODE02*.`;

const logOn = (address: string): string =>
  `New-IscsiTargetPortal -TargetPortalAddress ${address}; Get-IscsiTarget | Connect-IscsiTarget -TargetPortalAddress ${address} -IsMultipathEnabled $true -IsPersistent $true`;

export const fromBareHosts: Lesson = {
  think: {
    question:
      'HVNODE01 and HVNODE02 will share two new disks on an array. On how many hosts do you format each disk?',
    answers: ['On both hosts.', 'On one host.', 'On none. The cluster formats its disks.'],
    right: 1,
    shownIn: 5,
  },
  steps: [
    {
      task: `Install Failover Clustering and Multipath I/O.

${howToSetUp('Install features')}`,
      inManager: 'Not there. Use Server Manager, Add Roles and Features.',
      startsAt: IN_HOSTS,
      command: onBoth('Install-WindowsFeature Failover-Clustering, Multipath-IO -IncludeManagementTools'),
      solution: HOSTS.map((host) => ({ do: 'installFeatures', host, clustering: true, multipath: true })),
      preparedBy: ['installFeatures'],
      until: [
        { fact: 'clusteringInstalled', count: 2 },
        { fact: 'multipathInstalled', count: 2 },
      ],
      seenAt: { view: 'overview' },
      watch: 'Each host in the picture says what it still lacks.',
      result: 'HVNODE01 and HVNODE02 can now become nodes.',
    },
    {
      task: `Give the virtual machines a way to the network.

${howToSetUp('Create virtual switch')}`,
      inManager: 'Not there. Use PowerShell, because Hyper-V Manager cannot team two adapters.',
      startsAt: IN_HOSTS,
      command: onBoth("New-VMSwitch External -NetAdapterName 'VM 1', 'VM 2' -AllowManagementOS $false"),
      solution: HOSTS.map((host) => ({ do: 'createVirtualSwitch', host })),
      until: [{ fact: 'virtualSwitchCreated', count: 2 }],
      seenAt: { view: 'overview' },
      watch: 'Each host in the picture says what it still lacks.',
      result:
        'HVNODE01 and HVNODE02 have a switch with the same name, so a virtual machine finds its network on either.',
    },
    {
      task: `Connect the hosts to the array, over both iSCSI networks.

${howToSetUp('Connect iSCSI')}`,
      inManager: 'Not there. Use Server Manager, Tools, first MPIO and then iSCSI Initiator.',
      startsAt: IN_HOSTS,
      command: onBoth(
        'Set-Service MSiSCSI -StartupType Automatic; Start-Service MSiSCSI',
        'Enable-MSDSMAutomaticClaim -BusType iSCSI',
        logOn('10.10.2.100'),
        logOn('10.10.3.100'),
      ),
      solution: HOSTS.map((host) => ({ do: 'connectIscsi', host, multipath: true, persistent: true })),
      preparedBy: ['startIscsiService', 'claimIscsiDisks', 'connectIscsi'],
      until: HOSTS.map((host) => ({ host, paths: 2 })),
      seenAt: { view: 'overview' },
      watch: 'Watch the lines between the hosts and the array.',
      result: 'HVNODE01 and HVNODE02 have two paths each to the array.',
    },
    {
      task: `Create a small LUN for the witness, and a large one for virtual machines.

- Choose *New LUN*. Enter the name *Witness* and 1 GB.
- Create another one with the name *Data* and 1024 GB.`,
      onlyHere: 'New LUN and New-LabLun stand for the tools of the vendor of your array.',
      inManager: 'Not there. Use the console of the array.',
      startsAt: { view: 'storage' },
      command: 'New-LabLun Witness 1GB\nNew-LabLun Data 1TB',
      solution: [
        { do: 'createLun', name: 'Witness', sizeMB: 1_024, kind: 'plain' },
        { do: 'createLun', name: 'Data', sizeMB: 1_048_576, kind: 'plain' },
      ],
      until: [],
      events: [
        ['lunCreated', 'Witness'],
        ['lunCreated', 'Data'],
      ],
      seenAt: { view: 'storage' },
      watch: 'The LUNs appear in the list.',
      result: 'HVNODE01 and HVNODE02 see two blank disks, which are offline.',
    },
    {
      task: `Bring the disks online, initialize them and format them.

- Right-click *Witness* in the list, choose *Prepare disk*, and confirm.
- Do the same for *Data*.`,
      inManager: 'Not there. Use Disk Management on one host: Online, Initialize Disk, New Simple Volume.',
      startsAt: { view: 'storage' },
      command:
        'Get-Disk | Where-Object PartitionStyle -eq RAW | Initialize-Disk -PassThru | New-Partition -UseMaximumSize | Format-Volume',
      solution: ['Witness', 'Data'].map((lun) => ({ do: 'prepareDisk', lun, stage: 'formatted' })),
      preparedBy: ['prepareDisk'],
      until: [],
      events: [
        ['diskFormatted', 'Witness'],
        ['diskFormatted', 'Data'],
      ],
      seenAt: { view: 'storage' },
      watch: 'Watch the state of the LUNs.',
      result: 'Each disk was formatted once, because HVNODE01 and HVNODE02 see the same disks.',
    },
    {
      task: `Validate the hosts, and create the cluster.

- Above the list of hosts, choose *New*, then *Create cluster*.
- Read the validation. Keep the name, choose *Witness disk*, and create the cluster.`,
      inManager: 'Validate Configuration, then Create Cluster. Without DHCP, it asks for an IP address.',
      startsAt: { view: 'hosts' },
      command: 'Test-Cluster -Node HVNODE01, HVNODE02\nNew-Cluster HVCLUSTER01 -Node HVNODE01, HVNODE02',
      solution: [{ do: 'createCluster', name: 'HVCLUSTER01', nodes: HOSTS, ignoreFailedTests: false }],
      until: [{ cluster: 'HVCLUSTER01', up: true, nodes: 2, votes: 3 }],
      seenAt: { view: 'overview' },
      watch: 'The cluster appears in the picture when its job has finished.',
      result: `${NEW_CLUSTER} has three votes: two nodes and the witness.`,
    },
    {
      task: `Let both nodes use the large disk at the same time.

- Right-click *Data* in the list, and choose *More actions*, then *Present*.
- Choose *HVCLUSTER01* and *Cluster Shared Volume*, and confirm.`,
      inManager:
        'Storage, Disks, and Add Disk if it is not listed. Then right-click the disk, Add to Cluster Shared Volumes.',
      startsAt: { view: 'storage' },
      command:
        "Get-ClusterAvailableDisk | Add-ClusterDisk\nGet-ClusterGroup 'Available Storage' | Get-ClusterResource | Add-ClusterSharedVolume",
      solution: [{ do: 'presentLun', lun: 'Data', cluster: 'HVCLUSTER01', kind: 'csv' }],
      preparedBy: ['presentLun'],
      until: [{ group: 'Volume Data', state: 'Online' }],
      seenAt: { view: 'storage' },
      watch: 'Watch the state of Data.',
      result: String.raw`HVNODE01 and HVNODE02 both find Data at C:\ClusterStorage\Volume1.`,
    },
    {
      task: `Create a highly available virtual machine.

- Choose *Search*, type *new virtual machine*, and press Enter.
- On the page *Host*, choose *HVNODE01*. Keep all other settings, and create the machine.`,
      inManager: 'Roles, Virtual Machines, New Virtual Machine.',
      startsAt: { view: 'overview' },
      command: String.raw`New-VM VM-WEB01 4GB -ComputerName HVNODE01 -SwitchName External -Path C:\ClusterStorage\Volume1 -NewVHDPath C:\ClusterStorage\Volume1\VM-WEB01.vhdx -NewVHDSizeBytes 60GB
Add-ClusterVirtualMachineRole VM-WEB01
Start-ClusterGroup VM-WEB01`,
      solution: [
        { do: 'createVm', name: 'VM-WEB01', source: 'Windows Server 2025', host: 'HVNODE01', start: true },
      ],
      preparedBy: ['createVm', 'makeHighlyAvailable'],
      until: [
        { vm: NEW_VM, available: true, on: 'HVNODE01' },
        { group: NEW_VM, state: 'Online' },
      ],
      seenAt: { view: 'overview' },
      watch: 'Watch HVNODE01 in the picture, while Windows is set up in the new machine.',
      result: `${NEW_VM} is available on HVNODE01, as a role of the cluster.`,
    },
    {
      task: `Test what you built.

${howToKill('HVNODE01')}`,
      startsAt: { view: 'overview' },
      command: killCommand('HVNODE01'),
      solution: [kill('HVNODE01')],
      until: [{ vm: NEW_VM, available: true, on: 'HVNODE02' }],
      events: [['hostPowerLost', 'HVNODE01']],
      seenAt: { view: 'overview' },
      watch: 'The cluster first waits for HVNODE01 to return.',
      result: `${NEW_VM} is available on HVNODE02 after {took}.`,
    },
  ],
  why: `A forgotten step shows at one of three times:

- At once: a host without the clustering feature cannot become a node, and a blank disk cannot become a shared volume.
- In validation: two iSCSI sessions without MPIO fail a test.
- At the first failure: a host with one session loses its path together with that network.

So validate a new cluster, and then break each of its parts once.`,
  check: {
    question:
      'A new node worked until its first restart. Now it has no path to the array. What was forgotten?',
    answers: [
      {
        text: 'Making the iSCSI sessions persistent',
        feedback: 'After a restart, a host has only its persistent sessions.',
      },
      { text: 'Enabling MPIO', feedback: 'Without MPIO, the host would still have one path.' },
      { text: 'Creating the virtual switch', feedback: 'A host reaches the array without a virtual switch.' },
    ],
  },
};
