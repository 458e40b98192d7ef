/**
 * The lesson for administrators who come from VMware. Its statements about vSphere are not simulated: docs/vmware.md
 * has the sources.
 */
import type { Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

const CLUSTER = 'HVCLUSTER01';
const NOBODY_RESTARTED = { all: true, unavailable: 0, lostMemory: 0 } as const;

export const comingFromVsphere: Lesson = {
  think: {
    question:
      'HVCLUSTER01 has three hosts with Windows Server 2025, and shared storage. One host loses power. How long do the users of its virtual machines wait?',
    answers: ['They notice nothing.', 'About a minute, while the guests boot.', 'About five minutes.'],
    right: 2,
    shownIn: 4,
  },
  steps: [
    {
      task: `Begin with vMotion, which is called *live migration* here.

- Right-click *VM-WEB01* in the list, and choose *Migrate*, then *Live migrate*.
- Choose *HVNODE01*, and confirm.`,
      startsAt: { view: 'virtual-machines', object: 'VM-WEB01' },
      command: 'Move-ClusterVirtualMachineRole VM-WEB01 -Node HVNODE01 -MigrationType Live',
      inManager: 'Roles, right-click the virtual machine, Move, Live Migration, Select Node.',
      solution: [{ do: 'liveMigrate', vm: 'VM-WEB01', to: 'HVNODE01' }],
      until: [{ vm: 'VM-WEB01', on: 'HVNODE01' }, { fact: 'liveMigrationCompleted' }, NOBODY_RESTARTED],
      seenAt: { view: 'overview' },
      watch: 'Watch VM-WEB01 move.',
      result: `VM-WEB01 runs on HVNODE01, after a pause of {longest}.

The disks of VM-WEB01 stayed on Volume1. That is a *Cluster Shared Volume*: the datastore of Hyper-V, which all hosts use at once.`,
    },
    {
      task: 'Now maintenance mode. A host of a cluster is a *node*, its machines are *roles*, and emptying it is a *drain*. Right-click *HVNODE03* in the list, choose *Drain roles*, and confirm.',
      startsAt: { view: 'hosts', object: 'HVNODE03' },
      command: 'Suspend-ClusterNode HVNODE03 -Drain',
      inManager: 'Nodes, right-click the node, Pause, Drain Roles.',
      solution: [{ do: 'evacuateNode', host: 'HVNODE03' }],
      until: [{ host: 'HVNODE03', node: 'Paused', machines: 0 }, NOBODY_RESTARTED],
      seenAt: { view: 'overview' },
      watch: 'Watch the machines leave HVNODE03.',
      result:
        'HVNODE03 is empty and *Paused*, so you could restart it now. HVCLUSTER01 moved the machines without a management server such as vCenter.',
    },
    {
      task: 'End the maintenance. Right-click *HVNODE03* in the list, and choose *Resume node*, then *Fail roles back*.',
      startsAt: { view: 'hosts', object: 'HVNODE03' },
      command: 'Resume-ClusterNode HVNODE03 -Failback Immediate',
      inManager: 'Nodes, right-click the node, Resume, Fail Roles Back.',
      solution: [{ do: 'resumeNode', host: 'HVNODE03', failback: true }],
      until: [{ host: 'HVNODE03', node: 'Up', machines: 2 }, NOBODY_RESTARTED],
      seenAt: { view: 'overview' },
      watch: 'Watch the machines return.',
      result: `HVNODE03 has its two machines again, because you asked for them.

Do not wait for DRS to do that. Windows Server 2025 has *load balancing*, but by default it only relieves a node that is more than 80 % busy.`,
    },
    {
      task: `vSphere HA is called *failover* here, and the first surprise is how long it takes. Cut the power to HVNODE03.

${howToKill('HVNODE03')}`,
      startsAt: { view: 'overview', object: 'HVNODE03' },
      command: killCommand('HVNODE03'),
      solution: [kill('HVNODE03')],
      until: [
        { host: 'HVNODE03', power: 'off' },
        { vm: 'VM-APP02', lostMemory: 1, outage: '>=4m' },
        { all: true, unavailable: 0 },
      ],
      seenAt: { view: 'overview' },
      watch:
        'The cluster calls HVNODE03 *Isolated*, although it is dead. Nothing restarts yet: the cluster is waiting for it to come back.',
      result:
        'The machines of HVNODE03 are back after {outage of VM-APP02}. HVCLUSTER01 spent four of those minutes waiting, in case only the network had failed.',
      outages: ['VM-APP02'],
    },
    {
      task: `The second surprise is memory. The machines need 152 GB in all, and a host has 128 GB. Cut the power to HVNODE02, too.

${howToKill('HVNODE02')}`,
      startsAt: { view: 'overview', object: 'HVNODE02' },
      command: killCommand('HVNODE02'),
      solution: [kill('HVNODE02')],
      until: [
        { cluster: CLUSTER, up: true, votes: 2 },
        { host: 'HVNODE02', power: 'off' },
        { fact: 'vmStartFailed' },
        { all: true, unavailable: 1 },
        { vm: 'VM-SQL01', available: false },
      ],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Follow VM-SQL01, which needs 64 GB.',
      result:
        'VM-SQL01 stays off, because HVNODE01 does not have 64 GB free. HVNODE01 does not squeeze the other machines to make room, as an ESXi host could.',
    },
    {
      task: `The third surprise is votes. The cluster runs only with more than half of them. Three votes count now: HVNODE01, the dead HVNODE02, and a small disk, the *witness*. Take the witness away.

- Choose *Search*, type *fail witness disk*, and press Enter.
- Choose *HVCLUSTER01*, and confirm.`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault WitnessDiskFail HVCLUSTER01',
      solution: [{ do: 'injectFault', fault: 'witnessDiskFail', cluster: CLUSTER }],
      until: [
        { cluster: CLUSTER, up: false },
        { host: 'HVNODE01', power: 'on' },
        { all: true, unavailable: 6 },
      ],
      seenAt: { view: 'overview' },
      watch: 'Watch the votes beside the name of the cluster.',
      result:
        'HVNODE01 is healthy and can reach the disks of its machines, yet it has stopped them all. With one of three votes, HVCLUSTER01 has lost *quorum*.',
    },
  ],
  why: `*Votes.* vSphere HA elects a primary host, which uses heartbeats on the datastores to tell a dead host from one that is cut off. A failover cluster counts votes instead, and stops wherever half of them or more are missing at once. So give every cluster a witness. While all hosts are up, losing the witness stops nothing.

*Dynamic quorum.* Since Windows Server 2012 R2, the cluster gives out its votes anew after each change. Of two hosts without a witness, only one has a vote, so only that one can continue alone.

*The wait.* vSphere HA restarts machines once it has declared their host failed. Since Windows Server 2016, a cluster first waits four minutes, so a short network outage restarts nothing. Meanwhile the machines of the silent host are paused if they are on a shared volume, whereas vSphere leaves them running by default. You can shorten this *resiliency period*.

*Memory.* ESXi can overcommit memory, and admission control can keep a reserve for failover. Hyper-V starts a machine only if its startup memory is free, and the cluster keeps no memory in reserve.

*Each machine.* A cluster restarts only the machines that you have made *highly available*. That is a setting of each machine.

*vSAN* corresponds to *Storage Spaces Direct*, which has its own lesson. The search knows the counterparts of vSphere's main words, such as DRS.

Today's vSphere is not simulated here. What this lesson says about it comes from VMware's documentation. The manual links to each source.`,
  check: {
    question:
      'A cluster with Windows Server 2025 has four nodes, plenty of memory and no witness. A power strip fails, and takes two nodes with it. What can happen?',
    answers: [
      {
        text: 'The other two nodes stop their machines, too',
        feedback:
          'That happens if the two that are left have no majority of the votes. With a witness, they would have three of five.',
      },
      {
        text: 'The machines restart after five minutes, whichever two nodes fail',
        feedback: 'That needs quorum. Without a witness, it depends on which two nodes fail.',
      },
      {
        text: 'The shared storage decides which nodes continue',
        feedback: 'Storage has a vote only if you have made one of its disks the witness.',
      },
    ],
  },
};
