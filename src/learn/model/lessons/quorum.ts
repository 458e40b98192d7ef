/** Lessons about the conditions under which a cluster runs at all. */
import { SECOND } from '../../../simulation/domain/units.ts';
import type { ComparisonHalf, Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

const SPLIT = { do: 'injectFault', fault: 'split', hosts: ['HVNODE03', 'HVNODE04'] } as const;

/**
 * Returns a run of one half, with the other half off and quorum forced if necessary. The simulation never lets both
 * halves run at once.
 */
const alone = (label: string, host: string, others: string[]): ComparisonHalf => ({
  label,
  orders: [
    ...others.map((other) => ({ at: 0, ...kill(other) })),
    { at: 90 * SECOND, do: 'forceQuorum', host },
  ],
});

export const whyQuorum: Lesson = {
  think: {
    question:
      'HVNODE01 and HVNODE02 are in room A, HVNODE03 and HVNODE04 in room B. What will the two halves of the cluster do if the network between the rooms breaks?',
    answers: [
      'Both continue. Nothing is wrong with the servers.',
      'Both stop.',
      'One continues, and the other one stops.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `Break the network between room A (HVNODE01 and HVNODE02) and room B (HVNODE03 and HVNODE04).

- Choose *Search*, type *split HVNODE03*, and press Enter.
- Choose *Add*, and select *HVNODE04* in the new row, so that both are on one side. Then confirm.`,
      command: 'Start-LabFault Split HVNODE03, HVNODE04',
      startsAt: { view: 'overview' },
      solution: [SPLIT],
      until: [
        { fact: 'quorumLost', count: 1 },
        { fact: 'quorumChanged', count: 0 },
        { cluster: 'HVCLUSTER01', up: true },
        { host: 'HVNODE03', machines: 0 },
        { host: 'HVNODE04', machines: 0 },
        { all: true, hostsOn: 4, unavailable: 0 },
      ],
      seenAt: { view: 'overview', object: 'HVCLUSTER01' },
      watch: 'Each half misses the heartbeats of the other one, and then counts its own votes.',
      result:
        'The cluster had three votes, because it had taken that of HVNODE04 away to prevent a tie. Room A (HVNODE01 and HVNODE02) had two of them, and continued. Room B (HVNODE03 and HVNODE04) had one, and stopped. After the resiliency period, room A restarted VM-FS01 and VM-WEB01.',
    },
  ],
  whatIf: {
    question: 'What if both had continued?',
    halves: [
      alone('Room A (HVNODE01 and HVNODE02)', 'HVNODE01', ['HVNODE03', 'HVNODE04']),
      alone('Room B (HVNODE03 and HVNODE04)', 'HVNODE03', ['HVNODE01', 'HVNODE02']),
    ],
    text: 'Each room takes the other one for dead, and starts its machines. Every machine runs twice, and both copies write to the same disk.',
  },
  on2008: {
    orders: [{ at: 0, ...SPLIT }],
    until: [
      { fact: 'quorumLost', count: 2 },
      { all: true, hostsOn: 4, unavailable: 4 },
    ],
    result:
      'In Windows Server 2008, each room has two of four votes. Both stop, and four healthy hosts run nothing.',
  },
  why: `From inside, a broken cable and a dead room look the same: the other nodes are silent. If each half continued, both would run the same virtual machines on the same disks, and damage them.

So there is one rule, called *quorum*: a cluster runs only with more than half of its votes. Two parts can never both have that.

Since Windows Server 2012 R2, a cluster without a witness keeps the total odd by taking the vote of one node away. That settles a tie, but in advance: if room A loses power, the healthy room B stops, too.

In 2008, every node has a vote, even while it is off.`,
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
      'Of two nodes, only HVNODE01 has a vote, so that there is no tie. If HVNODE01 fails, the healthy HVNODE02 stops, too. What is the cheapest safe way to survive the loss of either node?',
    answers: [
      'Give a third vote to something small that both nodes can reach.',
      'Buy a third server.',
      'Let each node continue without a majority.',
    ],
    right: 0,
  },
  steps: [
    {
      task: `Give a vote to a small disk on the array. The console calls such a disk a *LUN*.

- Choose *Search*, type *configure quorum HVCLUSTER01*, and press Enter.
- Choose the model *Node and Disk Majority* and the LUN *Spare*. Then confirm.`,
      command: "Get-ClusterAvailableDisk | Add-ClusterDisk\nSet-ClusterQuorum -DiskWitness 'Disk Spare'",
      inManager:
        'Storage, Disks, Add Disk. Then right-click the cluster, and under More Actions choose Configure Cluster Quorum Settings.',
      startsAt: { view: 'overview' },
      solution: [{ do: 'changeQuorum', cluster: 'HVCLUSTER01', model: 'NDM', lun: 'Spare' }],
      preparedBy: ['presentLun'],
      until: [{ cluster: 'HVCLUSTER01', up: true, votes: 3 }],
      seenAt: { view: 'overview', object: 'HVCLUSTER01' },
      watch: 'Watch the number of votes, beside the name of the cluster.',
      result:
        'HVCLUSTER01 has three votes now: both nodes and the *witness*. Any two of them are a majority.',
    },
    {
      task: `Now cut the power to HVNODE01.

${howToKill('HVNODE01')}`,
      command: killCommand('HVNODE01'),
      startsAt: { view: 'overview' },
      solution: [kill('HVNODE01')],
      until: [
        { cluster: 'HVCLUSTER01', up: true, votes: 2 },
        { host: 'HVNODE01', machines: 0 },
        { all: true, unavailable: 0 },
      ],
      events: [['hostPowerLost', 'HVNODE01']],
      seenAt: { view: 'overview', object: 'HVCLUSTER01' },
      watch: 'Watch the votes. HVNODE02 claims the witness, and then waits for the resiliency period.',
      result:
        'HVNODE02 and the witness have two of three votes. The cluster kept running, and all {available} machines are available again.',
    },
  ],
  why: `A *witness* has a vote and no other work. If the nodes lose contact, only one side can claim it. Choose its kind by what the nodes share:

- One array, as here: a witness disk.
- Two sites, or no array: a file share somewhere else.
- Since Windows Server 2016, also a *cloud witness* in Azure.

Since 2012 R2, always configure a witness. The cluster counts its vote only when that makes the total odd.

In 2008, the vote always counts, so only an even number of nodes gains from it.

Avoid *No Majority: Disk Only*. Everything stops when that one disk fails.`,
  check: {
    question: 'A cluster with Windows Server 2025 has three nodes. Should it have a witness?',
    answers: [
      {
        text: 'Yes',
        feedback:
          'After one node has failed, the witness gets its vote. Either of the other two may then fail, too.',
      },
      {
        text: 'No, four votes could end in a tie',
        feedback: 'While three nodes are up, the witness has no vote.',
      },
      {
        text: 'No, the cluster would stop with the witness',
        feedback: 'Three nodes keep running when their witness fails.',
      },
    ],
  },
};

const restore = (host: string) => ({ do: 'healFault', fault: 'nodePowerLoss', host }) as const;
const RESTORE = [restore('HVNODE01'), restore('HVNODE02')];

export const domainControllers: Lesson = {
  think: {
    question:
      'Your only domain controller, VM-DC01, is a virtual machine on the cluster. HVNODE01 and HVNODE02 have lost power. What happens when it is back?',
    answers: [
      'The hosts start, then the cluster, then the virtual machines.',
      'The hosts start, and then nothing.',
      'The domain controller starts first, and then the cluster.',
    ],
    right: 0,
  },
  steps: [
    {
      task: `Bring the power back.

- Right-click *HVNODE01* in the list, and choose *Restore power*.
- Do the same for *HVNODE02*.`,
      command: 'Stop-LabFault NodePowerLoss HVNODE01\nStop-LabFault NodePowerLoss HVNODE02',
      startsAt: { view: 'hosts', object: 'HVNODE01' },
      solution: RESTORE,
      until: [
        { cluster: 'HVCLUSTER01', up: true, votes: 3 },
        { all: true, hostsOn: 2, unavailable: 0 },
      ],
      events: [['clusterFormed', 'HVCLUSTER01']],
      seenAt: { view: 'overview' },
      watch: 'The hosts take a few minutes to boot. Watch the picture.',
      result: 'HVCLUSTER01 formed without a domain controller, and then started VM-DC01 and VM-SQL01.',
    },
  ],
  on2008: {
    orders: RESTORE.map((action) => ({ at: SECOND, ...action })),
    until: [
      { fact: 'formUnauthenticated', count: '>=4' },
      { cluster: 'HVCLUSTER01', up: false },
      { all: true, hostsOn: 2, unavailable: 2 },
    ],
    result:
      'With Windows Server 2008, both hosts run, but the cluster does not. The Cluster service tries once a minute, and stops with event 1092: no domain controller responds.',
  },
  why: `A *domain controller* checks the accounts of users and computers, and the nodes of a cluster have such accounts, too.

In Windows Server 2008 and 2008 R2, a node needs a domain controller to form a cluster. If the cluster has to start that domain controller first, neither can begin.

Since 2012, a cluster starts without one. Your users and applications still need it, so these habits remain:

- Keep one domain controller outside the cluster: on a physical server, or as a virtual machine that belongs to one host and starts with it.
- Put the others on different nodes, and give them a common *anti-affinity class*.
- Let a domain controller shut down instead of being saved.
- Restore it from a backup, not from a checkpoint.`,
  check: {
    question: 'A cluster is running. Then all domain controllers fail. What happens to its virtual machines?',
    answers: [
      {
        text: 'They keep running, and can still fail over.',
        feedback: 'Nodes that are already in the cluster need no domain controller for a failover.',
      },
      { text: 'They stop within a minute.', feedback: 'The nodes stay together, and stop nothing.' },
      { text: 'They are saved.', feedback: 'The cluster keeps running, and has no reason to save them.' },
    ],
  },
};
