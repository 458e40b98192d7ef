/** Lessons about the disks, cables and memory that a cluster depends on. */
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

const CRASH = { do: 'injectFault', fault: 'vmWorkerCrash', vm: 'VM-SQL01' } as const;

export const oneDiskOneOwner: Lesson = {
  think: {
    question:
      'VM-SQL01 and VM-WEB01 run on HVNODE02, and have their files on the same volume of the array. What happens to VM-WEB01 if the cluster moves VM-SQL01 to another node?',
    answers: [
      'It has to move, too.',
      'It loses its disk.',
      'Nothing. Both nodes use the volume at the same time.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `Crash the process that runs VM-SQL01 on its host.

- Right-click *VM-SQL01* in the picture, and choose *Inject a fault*.
- On the tab *Virtual machines*, choose *Crash the worker process*, and confirm.`,
      startsAt: { view: 'overview', object: 'VM-SQL01' },
      command: 'Start-LabFault VmWorkerCrash VM-SQL01',
      solution: [CRASH],
      until: [{ vm: 'VM-SQL01', available: true, lostMemory: '>=1', on: 'HVNODE02' }],
      events: [['vmWorkerCrashed', 'VM-SQL01']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Follow VM-SQL01 in the picture.',
      result: 'VM-SQL01 was restarted where it was, on HVNODE02.',
    },
    {
      task: `Crash the same process again, within 15 minutes of the first time.

- Right-click *VM-SQL01* in the picture, and choose *Inject a fault*.
- On the tab *Virtual machines*, choose *Crash the worker process*, and confirm.`,
      startsAt: { view: 'overview', object: 'VM-SQL01' },
      command: 'Start-LabFault VmWorkerCrash VM-SQL01',
      solution: [CRASH],
      until: [
        { vm: 'VM-SQL01', available: true, lostMemory: '>=2' },
        { vm: 'VM-WEB01', on: 'HVNODE02', downtime: '<=0s' },
      ],
      events: [['groupFailingOver', 'VM-SQL01']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Follow VM-SQL01 and VM-WEB01 in the picture.',
      result:
        'This time, VM-SQL01 moved to {host of VM-SQL01}. VM-WEB01 kept running on HVNODE02, with its files on the same volume.',
    },
  ],
  on2008: {
    orders: [0, 5 * MINUTE].map((at) => ({ at, ...CRASH })),
    until: [{ vm: 'VM-SQL01', available: true, lostMemory: 2 }],
    events: [['groupFailingOver', 'VM-SQL01']],
    result:
      'In Windows Server 2008, VM-SQL01 needs a disk of its own, LUN-SQL01. {host of VM-SQL01} has to take over that disk before it can start the machine.',
  },
  why: `What the array presents as one disk is a *LUN*. Each LUN of a cluster has one owner, the node that holds its *reservation*. On an ordinary LUN, only the owner can run machines, so those that share one move together.

Since Windows Server 2008 R2, a LUN can be a *Cluster Shared Volume*, which all nodes use at once. It still has one owner, the *coordinator*. If that node fails, another one takes its place.

What the cluster does about a failure is a *policy*. By default, a machine that fails is restarted once where it is. If it fails again within 15 minutes, it moves. *Preferred owners* are the nodes that are tried first, and *possible owners* the only ones that are allowed.`,
  check: {
    question:
      'Windows Server 2008 has no shared volumes. Two machines are on the same LUN, and you migrate one. What happens to the other?',
    answers: [
      {
        text: 'It moves as well, and its users are interrupted, too.',
        feedback: 'One LUN, one owner: both machines follow it.',
      },
      { text: 'It stays and keeps running.', feedback: 'Its disk would be on the other node.' },
      {
        text: 'Nothing, because the migration is refused.',
        feedback: 'The migration is allowed, and moves both.',
      },
    ],
  },
};

export const twoOfEverything: Lesson = {
  think: {
    question:
      'The nodes of a cluster send each other a heartbeat every second. What happens to the virtual machines if the switch of the heartbeat network fails?',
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
        'The network Heartbeat is down, but the heartbeats still arrive over the LAN. HVCLUSTER01 has all three votes, and users have noticed nothing.',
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
        'Watch *Storage link* in the tab *Properties* of HVNODE02. Its virtual machines are waiting for their disks.',
      result:
        'The disks of HVNODE02 waited for {took}, and continue over the other cable. No virtual machine was restarted.',
    },
  ],
  why: `A node counts as lost after 20 missed heartbeats in a row, or 5 in Windows Server 2008. But they must be missing on *every* network that the cluster may use, so give it at least two. Storage has its own networks or cables, and *Multipath I/O* switches from a broken path to a good one. If one of the two *controllers* of an array fails, disks pause until the other has taken over.

The danger begins afterward: users notice nothing, and the reserve is gone. If a host loses its last storage path, it reaches a shared volume through another node, over the cluster network. A machine on an ordinary LUN, as all are in Windows Server 2008, restarts on another node.

So repair the first failure, even though nothing is down.`,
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
      'Three hosts with 128 GB each run eight virtual machines. Every host has more than 50 GB to spare. Will all machines come back if one host fails?',
    answers: [
      'Yes. Two nodes of three are a majority.',
      'Yes. There is enough free memory in total.',
      'That depends on the largest virtual machine.',
    ],
    right: 2,
  },
  steps: [
    {
      task: 'Nothing has failed yet. Let the cluster be tested: open *Hosts*. Under *Actions*, choose *HVCLUSTER01*, and then *Validate This Cluster*.',
      onlyHere:
        'The test *Room for the loss of a node* is our own: Windows gives no such warning. On a real cluster, compare the memory of the largest machine (*Get-VM*) with the free memory of each other node.',
      startsAt: { view: 'overview' },
      command: 'Test-Cluster',
      inManager: 'Right-click the cluster, Validate Cluster.',
      solution: [],
      until: [
        { cluster: 'HVCLUSTER01', result: 'Warning', test: 'Room for the loss of a node' },
        { vm: 'VM-SQL01', on: 'HVNODE03' },
      ],
      seenAt: { view: 'validation' },
      watch: 'Read the warnings of the report.',
      result:
        'Find the warning *Room for the loss of a node*. VM-SQL01 on HVNODE03 needs 64 GB, and no other node has that much free.',
    },
    {
      task: `See whether the warning is right.

${howToKill('HVNODE03')}`,
      startsAt: { view: 'overview' },
      command: killCommand('HVNODE03'),
      solution: [kill('HVNODE03')],
      until: [
        { cluster: 'HVCLUSTER01', up: true },
        { vm: 'VM-APP01', available: true, lostMemory: '>=1' },
        { vm: 'VM-SQL01', on: null },
      ],
      events: [['hostPowerLost', 'HVNODE03']],
      seenAt: { view: 'overview', object: 'VM-SQL01' },
      watch: 'Follow VM-SQL01 and VM-APP01 in the picture. They fail over after the resiliency period.',
      result:
        'The cluster kept quorum, and the small VM-APP01 is back. VM-SQL01 fits on neither node, and stays down.',
    },
  ],
  why: `Two questions decide how many nodes may fail, and the smaller answer counts. Are there enough votes? Is there enough memory, on single nodes and not just in total? A machine that fits nowhere stays down. Make room on one node, by moving or stopping other machines, and then start it.

Before you buy, make sure of these as well:

- The hosts have the same processors and updates.
- The storage supports persistent reservations.
- There are two storage paths, two switches and two power circuits.
- The cluster has a witness.
- A domain controller and a DNS server run outside the cluster.
- You have measured what your servers really use.`,
  check: {
    question:
      'Four hosts have room for 120 GB of virtual machines each. The machines need 320 GB in total, and the largest has 8 GB. There is a witness disk. How many hosts may fail?',
    answers: [
      { text: 'One', feedback: 'Three hosts have room for 360 GB, but two for only 240 GB.' },
      { text: 'None', feedback: 'Three hosts have room for 360 GB.' },
      {
        text: 'Two',
        feedback: 'Two nodes and the witness have enough votes. But two hosts have room for only 240 GB.',
      },
    ],
  },
};
