/** Lessons about what users notice when a virtual machine changes its host. */
import type { Lesson } from '../lesson.ts';
import { howToKill } from './how-to.ts';

export const whatAFailoverCosts: Lesson = {
  think: {
    question:
      'HVNODE02 runs four virtual machines. One of them, VM-SQL01, has SQL Server. The host loses power. How long until users can work with SQL Server again?',
    answers: [
      'They notice nothing.',
      'About 10 seconds.',
      'About a minute and a half.',
      'Until the host is repaired.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `Cut the power to HVNODE02.

${howToKill('HVNODE02')}`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault NodePowerLoss HVNODE02',
      solution: [{ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE02' }],
      until: [{ vm: 'VM-SQL01', available: true, lostMemory: '>=1', outage: '>=80s <=110s' }],
      events: [['hostPowerLost', 'HVNODE02']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Follow VM-SQL01 in the picture. Another node takes it over, and starts it again.',
      result:
        'VM-SQL01 is available again after {outage of VM-SQL01}, on {host of VM-SQL01}. This is where the time went:',
      outages: ['VM-SQL01'],
    },
  ],
  why: `A cluster does not keep a virtual machine running. It starts the machine again on another node, as after a power cut. Everything that was in memory is lost.

The cluster itself is quick: within seconds, the other nodes notice the loss and take over the disk. Most of the time goes to Windows and the application.

That is why a *failover* is good for accidents, and never the right way to empty a host.`,
  check: {
    question: 'What would make this failover shorter?',
    answers: [
      {
        text: 'A guest that boots faster, such as Server Core',
        feedback: 'More than half of the time is Windows booting.',
      },
      {
        text: 'A faster network between the nodes',
        feedback: 'The nodes exchange only small messages, so the speed of the network makes no difference.',
      },
      {
        text: 'A fifth node',
        feedback: 'More nodes can take over more machines, but each machine still has to boot.',
      },
    ],
  },
};

export const quickAndLiveMigration: Lesson = {
  think: {
    question:
      'You want to move a running database server to another host, without a restart. It has 4 GB of memory. What must happen to that memory?',
    answers: [
      'Nothing. The new host reads what it needs from the disk.',
      'It has to reach the other host, one way or another.',
      'It stays on the old host, and is used over the network.',
    ],
    right: 1,
  },
  steps: [
    {
      task: `CLUSTER-2008 runs Windows Server 2008, which has only quick migration. Move its database server.

- Right-click *08-SQL*, and choose *Migrate*.
- Choose any other node, and confirm. The stars show how much room a node has.`,
      startsAt: { view: 'virtual-machines', object: '08-SQL' },
      command: 'Move-ClusterVirtualMachineRole 08-SQL -Node HV2008-3 -MigrationType Quick',
      solution: [{ do: 'quickMigrate', vm: '08-SQL', to: 'HV2008-3' }],
      until: [{ vm: '08-SQL', available: true, coldBoot: false, outage: '>=10s' }],
      events: [['migrationCompleted', '08-SQL']],
      seenAt: { view: 'overview', object: '08-SQL' },
      watch:
        'Follow 08-SQL in the picture. Its memory is saved to its disk on the array, which the console calls a *LUN*. The other node takes over that disk, and reads the memory from it.',
      result:
        '08-SQL runs on {host of 08-SQL}, without a restart. But its users waited for {outage of 08-SQL}:',
      outages: ['08-SQL'],
    },
    {
      task: `CLUSTER-R2 has the same hosts, but runs Windows Server 2008 R2. Move its database server, which is just as large.

- Right-click *R2-SQL*, and choose *Migrate*, then *Live migrate*.
- Choose any other node, and confirm.`,
      startsAt: { view: 'virtual-machines', object: 'R2-SQL' },
      command: 'Move-ClusterVirtualMachineRole R2-SQL -Node HVR2-3',
      solution: [{ do: 'liveMigrate', vm: 'R2-SQL', to: 'HVR2-3' }],
      until: [
        { vm: 'R2-SQL', available: true, coldBoot: false, outage: '>=1ms <=3s' },
        { vm: '08-SQL', outage: '>=10s' },
      ],
      events: [['liveMigrationCompleted', 'R2-SQL']],
      seenAt: { view: 'overview', object: 'R2-SQL' },
      watch: 'Follow R2-SQL in the picture. It keeps running while its memory is copied.',
      result:
        'The move of R2-SQL took {job of R2-SQL}, but its users waited for only {outage of R2-SQL}. Here is the downtime of both:',
      outages: ['08-SQL', 'R2-SQL'],
    },
  ],
  why: `*Quick migration* stops the machine, writes its memory to its disk on the array, hands that disk to the other node, and reads the memory back. The guest continues where it left off, but users cannot reach it in between. More memory means more downtime.

*Live migration*, new in 2008 R2, copies the memory over the network while the guest keeps running, then copies again what has changed. Only at the end does the guest pause, for about a second.

Both are for planned moves. When a host has lost power, there is no memory left to move.`,
  check: {
    question:
      'A host with Windows Server 2008 R2 has just lost power. How do its virtual machines get to another node?',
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
      'So far, the hosts formed the cluster. Two virtual machines can form one as well, and run SQL Server together. What is that good for, if the hosts are clustered anyway?',
    answers: [
      'Nothing. One cluster is enough.',
      'It saves memory.',
      'The second virtual machine is already running, and does not have to boot.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `HVNODE01 runs VM-SQL01, the active node of a guest cluster, and VM-ERP01, which has no partner. Cut its power.

${howToKill('HVNODE01')}`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault NodePowerLoss HVNODE01',
      solution: [{ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE01' }],
      until: [
        { guestCluster: 'SQLCLUSTER01', application: 'online', active: 'VM-SQL02', outage: '>=1s <=40s' },
        { vm: 'VM-ERP01', available: true, lostMemory: '>=1' },
        { vm: 'VM-SQL01', available: true },
      ],
      events: [['hostPowerLost', 'HVNODE01']],
      seenAt: { view: 'overview', object: 'VM-SQL02' },
      watch:
        'Watch the picture. VM-SQL02 takes over the database while the two other machines are still booting.',
      result:
        'The database of the guest cluster was available again after {outage of SQLCLUSTER01}, on VM-SQL02. The one of VM-ERP01 needed {outage of VM-ERP01}.\n\nMeanwhile, the hosts restarted VM-SQL01 on {host of VM-SQL01}, so VM-SQL02 has a partner again.',
    },
  ],
  why: `The hosts watch virtual machines from outside. The guests watch the application from inside. Each sees failures that the other one misses:

- *A host fails.* The partner takes over, and the host cluster restarts the lost machine.
- *A guest hangs.* Hosts with Windows Server 2008 do nothing. The partner takes over.
- *The application crashes.* The hosts do nothing. The guest cluster restarts it, or moves it to the partner.

A *guest cluster* needs an application that supports clustering, and iSCSI storage inside the guests.

Keep the two virtual machines on different hosts, or one failure takes both. Before you work on the host of the active node, move the application.`,
  check: {
    question:
      'A guest hangs. Windows inside no longer responds, but the process of the virtual machine is running. Which cluster helps?',
    answers: [
      { text: 'A guest cluster', feedback: 'The partner misses five heartbeats and takes over.' },
      {
        text: 'The host cluster of Windows Server 2008',
        feedback: 'To the hosts, the virtual machine is running. They do nothing.',
      },
      {
        text: 'Neither',
        feedback: 'The partner in a guest cluster notices that the heartbeats are missing.',
      },
    ],
  },
};
