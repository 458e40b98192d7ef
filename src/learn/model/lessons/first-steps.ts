/** The first lesson for a newcomer. */
import type { Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

export const whatAClusterIs: Lesson = {
  think: {
    question:
      'The servers HVNODE01 and HVNODE02 form a cluster with Windows Server 2025. You shut down HVNODE02, which runs two virtual machines. What happens to them?',
    answers: [
      'They stop until their server is back.',
      'They move to HVNODE01, and keep running.',
      'Copies that were already running on HVNODE01 take over.',
    ],
    right: 1,
    shownIn: 2,
  },
  steps: [
    {
      task: 'Look at the cluster. Open *Hosts* in the navigation.',
      startsAt: { view: 'overview' },
      command: 'Get-ClusterNode',
      inManager: 'Nodes.',
      solution: [],
      until: [{ cluster: 'HVCLUSTER01', up: true, votes: 3 }],
      seenAt: { view: 'hosts' },
      watch: 'Look at the list of hosts.',
      result:
        'A *host* is a server that runs virtual machines. A host that belongs to a cluster is a *node*. HVCLUSTER01 has two nodes, and both are OK.',
    },
    {
      task: `Shut down HVNODE02.

- Right-click *HVNODE02* in the list, and choose *Power*, then *Shut down host*.
- Confirm.`,
      startsAt: { view: 'hosts', object: 'HVNODE02' },
      command: 'Stop-Computer HVNODE02 -Force',
      inManager: 'Not there. Shut down Windows on the host itself.',
      solution: [{ do: 'shutDownHost', host: 'HVNODE02' }],
      until: [
        { host: 'HVNODE02', power: 'off' },
        { host: 'HVNODE01', machines: 4 },
        { cluster: 'HVCLUSTER01', up: true, votes: 2 },
        { all: true, unavailable: 0, lostMemory: 0 },
      ],
      seenAt: { view: 'overview' },
      watch: 'Watch the picture. The machines leave HVNODE02 before it turns off.',
      result: `HVNODE02 is off, and HVNODE01 runs all four machines. Their users waited for {longest} at most.

HVCLUSTER01 has two of its three *votes* left: that of HVNODE01, and that of a small disk, the *witness*.`,
    },
    {
      task: `Bring the host back. Right-click *HVNODE02* in the list, and choose *Power*, then *Start host*.

A host that is off runs no commands, so in real life you press its power button, or use its management controller.`,
      startsAt: { view: 'hosts', object: 'HVNODE02' },
      command: null,
      solution: [{ do: 'startHost', host: 'HVNODE02' }],
      until: [
        { host: 'HVNODE02', node: 'Up', machines: 0 },
        { cluster: 'HVCLUSTER01', up: true, votes: 3 },
      ],
      seenAt: { view: 'overview' },
      watch: 'Watch HVNODE02 boot. Then it joins the cluster automatically.',
      result: 'After {took}, HVNODE02 is Up, and all three votes are back. It runs no machines yet.',
    },
    {
      task: `Now let a host die without warning. Cut the power to HVNODE01.

${howToKill('HVNODE01')}`,
      startsAt: { view: 'overview' },
      command: killCommand('HVNODE01'),
      solution: [kill('HVNODE01')],
      until: [
        { vm: 'VM-FS01', available: true, lostMemory: '>=1', outage: '>=4m' },
        { host: 'HVNODE02', machines: 4 },
        { cluster: 'HVCLUSTER01', up: true, votes: 2 },
        { all: true, unavailable: 0 },
      ],
      events: [['hostPowerLost', 'HVNODE01']],
      seenAt: { view: 'overview' },
      watch: 'Watch the picture. This time, the machines cannot leave first.',
      result: `The machines of HVNODE01 stopped at once. HVCLUSTER01 waited four minutes for the host, and then started them again on HVNODE02. VM-FS01 was down for {outage of VM-FS01}.

HVNODE02 and the witness still have two of three votes, so the cluster kept running.`,
    },
  ],
  why: `A *failover cluster* is a group of hosts that stand in for each other. Each virtual machine runs on one node at a time. Its disks are on storage that all nodes can reach, so another node can run it, too.

A host that you shut down hands its machines over first. A host that dies cannot: its machines lose their memory, and boot again on another node.

The nodes keep asking each other whether they are alive. To decide who may continue, they count votes. A cluster runs only while it has more than half of them, which is called *quorum*.

A machine does not return just because its node is back, unless you have set up *failback* for it. Since Windows Server 2016, the cluster also moves machines off a node that is too busy.

To move machines back yourself, open *Hosts*, right-click the host in the list, and choose *Bring machines back*. Only this lab has that shortcut: in Windows, you live migrate each machine.`,
  check: {
    question: 'HVNODE01 is still off. Can you shut down HVNODE02, too, without users noticing?',
    answers: [
      {
        text: 'No. Bring HVNODE01 back first',
        feedback: 'The machines need a node that is Up to move to.',
      },
      {
        text: 'Yes. The witness runs the machines',
        feedback: 'The witness only votes. It runs nothing.',
      },
      {
        text: 'Yes. The machines keep running on the storage',
        feedback: 'The storage holds only their disks. Processors and memory are in the hosts.',
      },
    ],
  },
};
