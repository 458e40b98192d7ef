/** Lessons about the conditions under which a cluster runs at all. */
import { SECOND } from '../../units.ts';
import type { Half, Lesson, LessonOrder } from '../lesson.ts';

const SPLIT: LessonOrder = { do: 'injectFault', fault: 'split', hosts: ['HVNODE03', 'HVNODE04'] };
const HOW_TO_SPLIT = `- Choose *Search*, type *split HVNODE03*, and press Enter.
- Choose *Add*, and select *HVNODE04* in the new row, so that both are on one side. Then confirm.`;

/** The simulation never lets both halves run, so each is forced to run in a datacenter where the other one is off. */
const alone = (label: string, host: string, others: string[]): Half => ({
  label,
  orders: [
    ...others.map((other) => ({ at: 0, do: 'injectFault', fault: 'nodePowerLoss', host: other }) as const),
    { at: 90 * SECOND, do: 'forceQuorum', host },
  ],
});

export const whyQuorum: Lesson = {
  think: {
    question:
      'HVNODE01 and HVNODE02 are in room A, HVNODE03 and HVNODE04 in room B. The network between the rooms breaks, and all four servers keep running. What will the two halves of the cluster do?',
    answers: [
      'Both continue. Nothing is wrong with the servers.',
      'Both stop.',
      'Each half starts the virtual machines of the other one.',
    ],
    right: 1,
  },
  steps: [
    {
      task: `Break the network between the rooms.

${HOW_TO_SPLIT}`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault Split HVNODE03, HVNODE04',
      solution: [SPLIT],
      until: [
        { fact: 'quorumLost', count: 2 },
        { cluster: 'HVCLUSTER01', up: false },
        { all: true, hostsOn: 4, unavailable: 4 },
      ],
      seenAt: { view: 'overview', object: 'HVCLUSTER01' },
      watch:
        'Room A is HVNODE01 and HVNODE02, and room B the two others. Each half misses the heartbeats of the other one, and then counts its own votes.',
      result:
        'Within seconds, both halves have stopped, because each has only two of the four votes. The Cluster service has ended on every node, and four healthy hosts run nothing.',
    },
  ],
  whatIf: {
    question: 'What if they had continued?',
    halves: [
      alone('Room A', 'HVNODE01', ['HVNODE03', 'HVNODE04']),
      alone('Room B', 'HVNODE03', ['HVNODE01', 'HVNODE02']),
    ],
    text: 'Each room takes the other one for dead, and starts its machines. Every machine runs twice, and both copies write to the same disk.',
  },
  why: `From inside, a broken cable and a dead room look the same: the other nodes are silent. If each half continued, both would run the same virtual machines on the same disks, and damage them.

So there is one rule, called *quorum*: a cluster runs only with more than half of all votes. Two parts can never both have that.

Each node has one vote, and the total includes nodes that are off. Of four votes, three are needed, and neither room has them. Stopping costs time. Continuing could cost the data.`,
  check: {
    question:
      'Five nodes, three in room A and two in room B. The network between the rooms breaks. What happens?',
    answers: [
      {
        text: 'Room A continues, and takes over the machines of room B.',
        feedback: 'Room A has three of five votes. The two nodes in room B stop, so nothing runs twice.',
      },
      { text: 'Both rooms stop.', feedback: 'Room A has three of five votes. That is more than half.' },
      {
        text: 'Both rooms continue with the machines that they have.',
        feedback: 'Room B has two of five votes, and must stop.',
      },
    ],
  },
};

export const theWitness: Lesson = {
  think: {
    question:
      'Four nodes are in two rooms, and share one array. When the network between the rooms breaks, each half has two of four votes, and both stop. What is the cheapest safe way to let one half continue?',
    answers: [
      'Give a fifth vote to something small that both halves can reach.',
      'Buy a fifth server.',
      'Let half of the votes be enough.',
    ],
    right: 0,
  },
  steps: [
    {
      task: `Give a vote to a small disk on the array. The console calls such a disk a *LUN*.

- Open the search (Ctrl+K), type *configure quorum HVCLUSTER01*, and press Enter.
- Choose the model *Node and Disk Majority* and the LUN *Spare*. Then confirm.`,
      startsAt: { view: 'overview' },
      command: "Get-ClusterAvailableDisk | Add-ClusterDisk\nSet-ClusterQuorum -DiskWitness 'Disk Spare'",
      solution: [{ do: 'changeQuorum', cluster: 'HVCLUSTER01', model: 'NDM', lun: 'Spare' }],
      until: [{ cluster: 'HVCLUSTER01', up: true, votes: 5 }],
      seenAt: { view: 'overview', object: 'HVCLUSTER01' },
      watch: 'Watch the number of votes, beside the name of the cluster.',
      result:
        'The cluster has five votes now: four nodes and the *witness*. It still needs three. In the picture, a witness disk stands below the node that owns it, here under its name Spare.\n\nWithout the search, you find this setting in *Hosts*: select the cluster in the tree, and look in its *Actions*.',
    },
    {
      task: `Now break the network between the rooms.

${HOW_TO_SPLIT}`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault Split HVNODE03, HVNODE04',
      solution: [SPLIT],
      until: [
        { fact: 'quorumLost' },
        { cluster: 'HVCLUSTER01', up: true, votes: 3 },
        { host: 'HVNODE03', machines: 0 },
        { host: 'HVNODE04', machines: 0 },
        { all: true, hostsOn: 4, unavailable: 0 },
      ],
      seenAt: { view: 'overview', object: 'HVCLUSTER01' },
      watch:
        'Watch the number of votes, beside the name of the cluster. Both rooms try to reserve the witness, and only one can own it.',
      result:
        'Room A, with HVNODE01 and HVNODE02, has the witness: three of five votes. Room B has stopped, and room A has restarted its machines. All {available} are available.\n\nThe nodes of room B show *Joining* whenever they try to come back. They fail until the network is repaired.',
    },
  ],
  why: `A *witness* has a vote and no other work. Usually it is a small disk on the array, which one node at a time can reserve. Choose the quorum model by the number of nodes:

- An odd number: *Node Majority*, without a witness.
- An even number that shares one array, as here: *Node and Disk Majority*.
- An even number at two sites, each with its own array: *Node and File Share Majority*, with the share at a third site.

Avoid *No Majority: Disk Only*. Everything stops when that one disk fails.`,
  check: {
    question: 'You have three nodes and add a witness disk. How many nodes can fail now?',
    answers: [
      {
        text: 'One, as before',
        feedback:
          'There are four votes now, and three are needed. With an odd number of nodes, a witness gains nothing.',
      },
      { text: 'Two', feedback: 'One node and the disk would be left: two of four votes. That is only half.' },
      { text: 'None', feedback: 'Two nodes and the disk have three of four votes. That is enough.' },
    ],
  },
};

export const domainControllers: Lesson = {
  think: {
    question:
      'Your only domain controller is a virtual machine on the cluster. The power has failed for both hosts. What happens when it is back?',
    answers: [
      'The hosts start, then the cluster, then the virtual machines.',
      'The hosts start, and then nothing.',
      'The domain controller starts first, and then the cluster.',
    ],
    right: 1,
  },
  steps: [
    {
      task: `Bring the power back.

- Right-click *HVNODE01*, and choose *Restore power*.
- Do the same for *HVNODE02*.`,
      startsAt: { view: 'hosts', object: 'HVNODE01' },
      command: 'Stop-LabFault NodePowerLoss HVNODE01\nStop-LabFault NodePowerLoss HVNODE02',
      solution: [
        { do: 'healFault', fault: 'nodePowerLoss', host: 'HVNODE01' },
        { do: 'healFault', fault: 'nodePowerLoss', host: 'HVNODE02' },
      ],
      until: [
        { fact: 'formUnauthenticated', count: '>=4' },
        { cluster: 'HVCLUSTER01', up: false },
        { all: true, hostsOn: 2, unavailable: 2 },
      ],
      events: [
        ['formUnauthenticated', 'HVNODE01'],
        ['formUnauthenticated', 'HVNODE02'],
      ],
      seenAt: { view: 'hosts', object: 'HVNODE01', tab: 'events' },
      watch: 'The hosts take a few minutes to boot. Watch the events of HVNODE01.',
      result:
        'Both hosts are running, but the cluster is not. The Cluster service tries once a minute, and stops with event 1092: no domain controller responds.',
    },
  ],
  why: `A node must authenticate before it forms or joins a cluster. The domain controller could answer, but the cluster has to start it first. Neither can begin. While everything is running, such a cluster works as well as any other.

- Keep one domain controller outside the cluster: on a physical server, or as a virtual machine that belongs to one host and starts with it.
- Put the others on different nodes, and give them a common *anti-affinity class*, so that they stay apart.
- Let a domain controller shut down instead of being saved. A directory that continues with an old state can disagree with the others.
- Never restore a domain controller from a checkpoint.`,
  check: {
    question: 'A cluster is running. Then all domain controllers fail. What happens to its virtual machines?',
    answers: [
      {
        text: 'They keep running, and can still fail over.',
        feedback: 'Only nodes that start or join need a domain controller.',
      },
      {
        text: 'They stop within a minute.',
        feedback: 'The nodes are already authenticated, and stay together.',
      },
      { text: 'They are saved.', feedback: 'The cluster keeps running, and has no reason to save them.' },
    ],
  },
};
