/** Lessons about what users notice when a virtual machine changes its host. */
import type { Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

export const whatAFailoverCosts: Lesson = {
  think: {
    question:
      'HVNODE02 runs VM-SQL01, a virtual machine with SQL Server. HVNODE02 loses power. How long until users can work with SQL Server again?',
    answers: [
      'They notice nothing.',
      'About 10 seconds.',
      'About five minutes.',
      'Until the host is repaired.',
    ],
    right: 2,
    shownIn: 1,
  },
  steps: [
    {
      task: `Cut the power to HVNODE02.

${howToKill('HVNODE02')}`,
      command: killCommand('HVNODE02'),
      startsAt: { view: 'overview' },
      solution: [kill('HVNODE02')],
      until: [{ vm: 'VM-SQL01', available: true, lostMemory: '>=1', outage: '>=5m <=6m' }],
      events: [['nodeIsolated', 'HVNODE02']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch:
        'HVNODE02 becomes *Isolated*, and VM-SQL01 *Unmonitored*: the cluster waits for the node to return.',
      result:
        'VM-SQL01 is available again after {outage of VM-SQL01}, on {host of VM-SQL01}. For four minutes, the cluster only waited.',
      outages: ['VM-SQL01'],
    },
    {
      task: `Shorten the wait, and try again with HVNODE04.

- Choose *Search*, type *heartbeat settings HVCLUSTER01*, and press Enter.
- Set *Resiliency period* to 30 seconds, and confirm.
${howToKill('HVNODE04')}`,
      command: `(Get-Cluster).ResiliencyDefaultPeriod = 30\n${killCommand('HVNODE04')}`,
      inManager: 'Not there. Set the resiliency period in PowerShell.',
      startsAt: { view: 'overview' },
      solution: [
        { do: 'configureHeartbeat', cluster: 'HVCLUSTER01', resiliencyPeriodSeconds: 30 },
        kill('HVNODE04'),
      ],
      until: [{ vm: 'VM-SQL02', available: true, lostMemory: '>=1', outage: '<=130s' }],
      events: [['hostPowerLost', 'HVNODE04']],
      seenAt: { view: 'overview', object: 'VM-SQL02' },
      watch: 'Follow VM-SQL02 in the picture.',
      result: 'VM-SQL02 was down for only {outage of VM-SQL02}.',
      outages: ['VM-SQL02'],
    },
  ],
  on2008: {
    orders: [{ at: 0, ...kill('HVNODE04') }],
    until: [{ vm: 'VM-SQL02', available: true, lostMemory: 1, outage: '<=2m' }],
    result: 'Windows Server 2008 never waits. VM-SQL02 is back after {outage of VM-SQL02}.',
    outages: ['VM-SQL02'],
  },
  why: `A cluster does not keep a virtual machine running. It starts the machine again on another node, and everything in its memory is lost. This is a *failover*.

A silent node may be dead, or only cut off for a moment. So since Windows Server 2016, the cluster waits for 240 seconds, the *resiliency period*. Meanwhile the node is *Isolated*, and its machines are *Unmonitored*. If contact returns in time, they continue without a restart.

Since 2016, a machine can also have its own period. You find it in its *Failover and failback settings*. Make it longer than the network outages that you expect.`,
  check: {
    question: 'Why not set the resiliency period to 0 on every cluster with Windows Server 2025?',
    answers: [
      {
        text: 'A short network outage would restart machines',
        feedback:
          'After 45 seconds without a network, they would have booted on another node instead of continuing.',
      },
      {
        text: 'Machines would no longer fail over',
        feedback: 'With 0, they fail over as soon as the loss is noticed.',
      },
      { text: 'Machines would lose their memory in a power cut', feedback: 'They lose it with any period.' },
    ],
  },
};

export const quickAndLiveMigration: Lesson = {
  think: {
    question:
      'You want to move VM-SQL01 to another host, without a restart. VM-SQL01 has 64 GB of memory. What must happen to that memory?',
    answers: [
      'Nothing. The new host reads what it needs from the disk.',
      'It has to reach the other host, one way or another.',
      'It stays on the old host, and is used over the network.',
    ],
    right: 1,
    shownIn: 1,
  },
  steps: [
    {
      task: `Move VM-SQL01 while its users work.

- Right-click *VM-SQL01* in the list, and choose *Connect*. Type a line into its note, and do not save it.
- Right-click *VM-SQL01* in the list again, and choose *Migrate*, then *Live migrate*.
- Choose any other node, and confirm. The stars show how much room a node has.`,
      command: 'Move-ClusterVirtualMachineRole VM-SQL01 -Node HVNODE03 -MigrationType Live',
      inManager: 'Roles, right-click the virtual machine, Move, Live Migration, Select Node.',
      startsAt: { view: 'virtual-machines', object: 'VM-SQL01' },
      solution: [{ do: 'liveMigrate', vm: 'VM-SQL01', to: 'HVNODE03' }],
      until: [{ vm: 'VM-SQL01', available: true, coldBoot: false, outage: '>=1ms <=3s' }],
      events: [['liveMigrationCompleted', 'VM-SQL01']],
      seenAt: { view: 'overview', object: 'VM-SQL01', connects: true },
      watch: 'Watch your line and the ping. VM-SQL01 keeps running while its memory is copied.',
      result:
        'VM-SQL01 runs on {host of VM-SQL01}. The move took {job of VM-SQL01}, but users waited for only {outage of VM-SQL01}.',
    },
    {
      task: `Move VM-SQL02, which is just as large, in the older way.

- Right-click *VM-SQL02* in the list, choose *Connect*, and type a line there, too.
- Choose *Migrate* below its screen, then any node.
- Choose *Quick migration*, and confirm.`,
      command: 'Move-ClusterVirtualMachineRole VM-SQL02 -Node HVNODE01 -MigrationType Quick',
      inManager: 'Roles, right-click the virtual machine, Move, Quick Migration, Select Node.',
      startsAt: { view: 'virtual-machines', object: 'VM-SQL02' },
      solution: [{ do: 'quickMigrate', vm: 'VM-SQL02', to: 'HVNODE01' }],
      until: [
        { vm: 'VM-SQL02', available: true, coldBoot: false, outage: '>=10s' },
        { vm: 'VM-SQL01', outage: '<=3s' },
      ],
      events: [['migrationCompleted', 'VM-SQL02']],
      seenAt: { view: 'overview', object: 'VM-SQL02', connects: true },
      watch:
        'Watch your line and the ping. The memory of VM-SQL02 is saved to the array, and the other node reads it from there.',
      result:
        'VM-SQL02 did not restart either, but its users waited for {outage of VM-SQL02}, and {pingsLost of VM-SQL02} pings were lost.',
      outages: ['VM-SQL01', 'VM-SQL02'],
    },
  ],
  on2008: {
    orders: [{ at: 0, do: 'quickMigrate', vm: 'VM-SQL01', to: 'HVNODE03' }],
    until: [{ vm: 'VM-SQL01', available: true, coldBoot: false, outage: '>=10s' }],
    result:
      'Windows Server 2008 has only quick migration. Every move of VM-SQL01 costs its users about {outage of VM-SQL01}.',
    outages: ['VM-SQL01'],
  },
  why: `*Live migration*, since Windows Server 2008 R2, copies the memory over the network while the guest keeps running. Only at the end does the guest pause, for about a second.

*Quick migration* stops the machine, saves its memory to the array, and restores it on the other node. The guest continues where it left off, but users cannot reach it in between. More memory means more downtime.

Both are for planned moves. When a host has lost power, there is no memory left to move. To see that, choose *Kill* below the screen: your unsaved line is gone.

To empty a whole host, right-click it, and choose *Drain roles* or *Start maintenance mode*. Its machines are live migrated, and the node stays *Paused*, so that no others arrive.`,
  check: {
    question: 'A host has just lost power. How do its virtual machines get to another node?',
    answers: [
      {
        text: 'They fail over, and boot again',
        feedback: 'Their memory is lost, so there is nothing to migrate.',
      },
      {
        text: 'By live migration, with a second of downtime',
        feedback: 'A live migration copies the memory from a host that is still running.',
      },
      {
        text: 'By quick migration, without a restart',
        feedback: 'A quick migration saves the memory first. A host without power cannot do that.',
      },
    ],
  },
};

export const guestClusters: Lesson = {
  think: {
    question:
      'VM-SQL01 and VM-SQL02 form a cluster of their own, and run SQL Server together. What is that good for, if the hosts are clustered anyway?',
    answers: [
      'Nothing. One cluster is enough.',
      'It saves memory.',
      'The second virtual machine is already running, and does not have to boot.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `HVNODE01 runs VM-SQL01, the active node of the guest cluster, and VM-ERP01, which has no partner. Cut its power.

${howToKill('HVNODE01')}`,
      command: killCommand('HVNODE01'),
      startsAt: { view: 'overview' },
      solution: [kill('HVNODE01')],
      until: [
        { guestCluster: 'SQLCLUSTER01', application: 'online', active: 'VM-SQL02', outage: '>=1s <=50s' },
        { vm: 'VM-ERP01', available: true, lostMemory: '>=1' },
        { vm: 'VM-SQL01', available: true },
      ],
      events: [['hostPowerLost', 'HVNODE01']],
      seenAt: { view: 'overview', object: 'VM-SQL02' },
      watch: 'Watch the picture. VM-SQL02 takes over the database while the hosts still wait for HVNODE01.',
      result:
        'The database of the guest cluster was available again after {outage of SQLCLUSTER01}, on VM-SQL02. The one of VM-ERP01 needed {outage of VM-ERP01}.\n\nThe hosts also restarted VM-SQL01 on {host of VM-SQL01}, so VM-SQL02 has a partner again.',
    },
  ],
  on2008: {
    orders: [{ at: 0, ...kill('HVNODE01') }],
    until: [
      { guestCluster: 'SQLCLUSTER01', application: 'online', active: 'VM-SQL02' },
      { vm: 'VM-ERP01', available: true, lostMemory: 1 },
    ],
    result:
      'With Windows Server 2008, the guest cluster needs {outage of SQLCLUSTER01}, and VM-ERP01 {outage of VM-ERP01}.',
  },
  why: `The hosts watch virtual machines from outside. A *guest cluster* watches the application from inside. The virtual machine that runs the application is its *active node*, and the other one waits as its partner.

- *A host fails.* The partner takes over, and the hosts restart the lost machine.
- *A guest hangs.* The partner takes over. Since Windows Server 2012 R2, the hosts also restart the guest after a minute. In 2008, they do nothing.
- *The application crashes.* By default, the hosts do nothing. The guest cluster restarts it.
- *A host loses its virtual network.* Users cannot reach its machines until these move to another host.
- *A host or the array is slow.* Nothing fails over. To find the slow part, compare the charts of two hosts.

Use a guest cluster for an application that supports one. Keep the two virtual machines on different hosts, or one failure takes both. Before you work on the host of the active node, choose *Fail over application*. Such a planned move is quicker than a failure.`,
  check: {
    question:
      'SQL Server crashes in a virtual machine, while Windows in it keeps running. With the default settings, which cluster helps?',
    answers: [
      { text: 'A guest cluster', feedback: 'It watches SQL Server itself, and starts it again.' },
      { text: 'The cluster of the hosts', feedback: 'To the hosts, the virtual machine is healthy.' },
      { text: 'Neither', feedback: 'The guest cluster notices the crash.' },
    ],
  },
};
