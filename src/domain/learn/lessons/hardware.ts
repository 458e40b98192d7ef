/** Lessons about the disks, cables and memory that a cluster depends on. */
import type { Lesson, LessonOrder } from '../lesson.ts';
import { howToKill } from './how-to.ts';

const CRASH: LessonOrder = { do: 'injectFault', fault: 'vmWorkerCrash', vm: 'VM-SQL01' };

export const oneDiskOneOwner: Lesson = {
  think: {
    question:
      'Every host is connected to the same array. What keeps two hosts from writing to the disk of one virtual machine at the same time?',
    answers: [
      'Each host has its own copy of the disk.',
      'Windows compares the files afterwards.',
      'One node reserves the disk, and only that node may write.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `Crash the process that runs VM-SQL01 on its host.

- Right-click *VM-SQL01*, and choose *Inject a fault*.
- Choose *Crash the worker process*, and confirm.`,
      startsAt: { view: 'overview', object: 'VM-SQL01' },
      command: 'Start-LabFault VmWorkerCrash VM-SQL01',
      solution: [CRASH],
      until: [{ vm: 'VM-SQL01', available: true, lostMemory: '>=1', on: 'HVNODE02' }],
      events: [['vmWorkerCrashed', 'VM-SQL01']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch:
        'Follow VM-SQL01 in the picture, and its disk on the array below. Each disk stands under the node that owns it.',
      result: 'VM-SQL01 was restarted where it was. HVNODE02 still owns its disk, LUN-SQL01.',
    },
    {
      task: `Crash the same process again, within 15 minutes of the first time.

- Right-click *VM-SQL01*, and choose *Inject a fault*.
- Choose *Crash the worker process*, and confirm.`,
      startsAt: { view: 'overview', object: 'VM-SQL01' },
      command: 'Start-LabFault VmWorkerCrash VM-SQL01',
      solution: [CRASH],
      until: [{ vm: 'VM-SQL01', available: true, lostMemory: '>=2' }],
      events: [['groupFailingOver', 'VM-SQL01']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Watch the disk of VM-SQL01 on the array, below the nodes.',
      result: 'This time, {host of VM-SQL01} took over LUN-SQL01, and VM-SQL01 followed its disk.',
    },
  ],
  why: `What the array presents as one disk is a *LUN*. One node at a time holds the *reservation* of a LUN, and is its owner. A virtual machine, its configuration and its LUN form a *group*, which is always on one node as a whole. So give each virtual machine its own LUN: machines that share one can only move together. The Cluster Shared Volumes of 2008 R2 lift this limit.

What the cluster does about a failure is a *policy*. By default, a machine that fails is restarted once where it is. If it fails again within 15 minutes, its group moves. *Preferred owners* are the nodes that are tried first, and *possible owners* the only ones that are allowed.`,
  check: {
    question:
      'In Windows Server 2008, VM-WEB01 and VM-WEB02 are on the same LUN. You migrate VM-WEB01. What happens to VM-WEB02?',
    answers: [
      {
        text: 'It moves as well, and its users are interrupted, too.',
        feedback: 'One LUN, one owner: both machines are in one group.',
      },
      { text: 'It stays and keeps running.', feedback: 'Its disk would be on the other node.' },
      {
        text: 'Nothing, because the migration is refused.',
        feedback: 'The migration is allowed. The dialog names the machines that move as well.',
      },
    ],
  },
};

export const twoOfEverything: Lesson = {
  think: {
    question:
      'The nodes of a cluster send each other a heartbeat every second. The switch of the heartbeat network fails. What happens to the virtual machines?',
    answers: [
      'Nothing, if the nodes can reach each other in another way.',
      'They fail over.',
      'They stop with the cluster.',
    ],
    right: 0,
    shownIn: 1,
  },
  steps: [
    {
      task: `Let the switch of the heartbeat network fail.

- Choose *Search*, type *network down*, and choose *Take network down*.
- Choose the network *Heartbeat*, and confirm.`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault NetworkDown Heartbeat',
      solution: [{ do: 'injectFault', fault: 'networkDown', network: 'Heartbeat' }],
      until: [
        { cluster: 'HVCLUSTER01', up: true, votes: 3 },
        { all: true, unavailable: 0, lostMemory: 0 },
      ],
      events: [['networkLost', 'Heartbeat']],
      seenAt: { view: 'hosts', object: 'HVCLUSTER01', tab: 'networks' },
      watch: 'Watch the networks of the cluster.',
      result:
        'The network Heartbeat is down, but the heartbeats still arrive over the LAN. The cluster has all three votes, and users have noticed nothing.',
    },
    {
      task: `Now pull one of the two storage cables of HVNODE02.

- Choose *Search*, type *storage path*, and choose *Cut one storage path*.
- Choose *HVNODE02* and the *active* path, and confirm.`,
      startsAt: { view: 'overview', object: 'HVNODE02' },
      command: 'Start-LabFault StoragePathLoss HVNODE02',
      solution: [{ do: 'injectFault', fault: 'storagePathLoss', host: 'HVNODE02', path: 'active' }],
      until: [{ all: true, unavailable: 0, lostMemory: 0 }],
      events: [['storagePathSwitched', 'HVNODE02']],
      seenAt: { view: 'hosts', object: 'HVNODE02', tab: 'overview' },
      watch:
        'Watch *Storage link* in the details of HVNODE02. Its virtual machines are waiting for their disks.',
      result:
        'The disks of HVNODE02 paused for 15 s, and continue over the other cable. No virtual machine was restarted.',
    },
  ],
  why: `After five missed heartbeats in a row, a node counts as lost. But they must be missing on *every* network that the cluster may use, so a cluster has at least two. Storage has its own networks or cables, and *Multipath I/O* switches from a broken path to a good one.

The danger begins afterwards. Users notice nothing, and the second failure hits a host that has no reserve. A host that loses its last storage path disconnects its LUNs, and its machines restart on other nodes. So repair the first failure, even though nothing is down.`,
  check: {
    question: 'Which of these is a single point of failure?',
    answers: [
      {
        text: 'Two cluster networks on one switch',
        feedback: 'When the switch fails, every node loses both networks, and the whole cluster stops.',
      },
      { text: 'Two cluster networks on two switches', feedback: 'Either switch may fail.' },
      { text: 'Two storage paths through two controllers', feedback: 'Either path may fail.' },
    ],
  },
};

export const howManyNodesMayFail: Lesson = {
  think: {
    question:
      'Three hosts with 32 GB each run eight virtual machines. Every host has more than 10 GB to spare. Will all machines come back if one host fails?',
    answers: [
      'Yes. Two nodes of three are a majority.',
      'Yes. There is enough free memory in total.',
      'That depends on the largest virtual machine.',
    ],
    right: 2,
  },
  steps: [
    {
      task: 'Nothing has failed yet. Let the cluster be tested: choose *Hosts*, and then *Validate This Cluster* under *Actions*.',
      startsAt: { view: 'overview' },
      command: 'Test-Cluster',
      solution: [],
      until: [
        { cluster: 'HVCLUSTER01', result: 'Warning', test: 'Room for the loss of a node' },
        { vm: 'VM-SQL01', on: 'HVNODE03' },
      ],
      seenAt: { view: 'validation' },
      watch: 'Read the warnings of the report.',
      result:
        'Find the warning *Room for the loss of a node*. VM-SQL01 on HVNODE03 needs 16 GB, and no other node has that much free.',
    },
    {
      task: `See whether the report is right.

${howToKill('HVNODE03')}`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault NodePowerLoss HVNODE03',
      solution: [{ do: 'injectFault', fault: 'nodePowerLoss', host: 'HVNODE03' }],
      until: [
        { cluster: 'HVCLUSTER01', up: true },
        { vm: 'VM-APP01', available: true, lostMemory: '>=1' },
        { vm: 'VM-SQL01', on: null },
      ],
      events: [['hostPowerLost', 'HVNODE03']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Follow VM-SQL01 and VM-APP01 in the picture.',
      result:
        'The cluster kept quorum, and the small VM-APP01 is back. VM-SQL01 fits on neither node, and stays down.',
    },
  ],
  why: `Two questions decide how many nodes may fail, and the smaller answer counts. Are there enough votes? Is there enough memory, on single nodes and not just in total? The cluster does not ask the second question when it chooses a node. It tries, and fails.

Before you buy, check these as well:

- The hosts have the same processors and updates, and Enterprise or Datacenter Edition.
- The storage supports persistent reservations.
- There are two storage paths, two switches and two power circuits.
- An even number of nodes has a witness.
- A domain controller and a DNS server run outside the cluster.
- You have measured what your servers really use.`,
  check: {
    question:
      'Four hosts have room for 30 GB of virtual machines each. The machines need 80 GB in total, and the largest has 4 GB. There is a witness disk. How many hosts may fail?',
    answers: [
      { text: 'One', feedback: 'Three hosts have room for 90 GB, but two for only 60 GB.' },
      { text: 'None', feedback: 'Three hosts have room for 90 GB.' },
      {
        text: 'Two',
        feedback: 'Two nodes and the witness have enough votes. But two hosts have room for only 60 GB.',
      },
    ],
  },
};
