/** Two lessons that trace the same outage to its first cause, in the console and at the prompt. */
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Lesson, LessonStep } from '../lesson.ts';

const HOST = 'HVNODE02';
const OPENS_AT = 25 * MINUTE;

const eventsWith = (filter: string, host = '') =>
  `Get-WinEvent ${host && `-ComputerName ${host} `}-FilterHashtable @{ LogName = 'System'; ${filter} }`;

/** Returns a read-only step. Its result is true as long as the learner has neither broken nor repaired anything. */
const reading = (seenAt: LessonStep['seenAt'], startsAt = seenAt) => ({
  startsAt,
  seenAt,
  solution: [],
  until: [
    { fact: 'nodeRemoved', count: 1 },
    { fact: 'interfaceUp', count: 0 },
    { host: HOST, restarted: 0 },
  ],
  watch: 'Read the newest entry first.',
});

export const readingEvents: Lesson = {
  opensAt: OPENS_AT,
  think: {
    question:
      'Users could not reach VM-SQL01 from 08:14 to 08:19. The System log has the critical event 1135: HVNODE02 was removed from the cluster. What does that tell you about HVNODE02?',
    answers: ['It lost power.', 'Windows crashed on it.', 'Only that its heartbeats stopped.'],
    right: 2,
    shownIn: 2,
  },
  steps: [
    {
      ...reading({ view: 'events', query: '1135' }, { view: 'events' }),
      task: `Begin at the time of the complaint. Type *1135* into the filter of *Events*.`,
      onlyHere:
        'Windows words its messages differently, and logs only the rows that have an event ID. Go by the IDs.',
      command: eventsWith('Id = 1135'),
      inManager: 'Cluster Events, Query, and enter the event IDs.',
      result:
        'The other nodes removed HVNODE02 at 08:14:22. The users of VM-SQL01 were already waiting, so the cause is earlier.',
    },
    {
      ...reading({ view: 'hosts', object: HOST, tab: 'events' }, { view: 'hosts', object: HOST }),
      task: 'Ask the silent node itself. Open the tab *Events* of HVNODE02.',
      command: eventsWith('Level = 1, 2', HOST),
      inManager: 'Not there. Open the System log of that node in Event Viewer.',
      result:
        'Scroll down to just before HVNODE02 was removed. At 08:14:01, HVNODE02 logged event 1554: it had lost all cluster networks. So HVNODE02 was running, and there is no event 6008 of an unexpected shutdown.',
    },
    {
      ...reading({ view: 'events', query: 'interface' }, { view: 'events' }),
      task: 'It has two cluster networks. Did both fail at once? Type *interface* into the filter.',
      command: eventsWith('Id = 1125, 1127'),
      inManager: 'Cluster Events, Query, and enter the event IDs.',
      result:
        'Event 1127: the interface of HVNODE02 on the network *Cluster* failed at 08:02, twelve minutes earlier. No event 1125 says that it works again, so HVNODE02 still depends on one network.',
    },
    {
      task: `Repair the first cause.

- Open the search (Ctrl+K), and type *Replace network adapter*.
- Press Enter, and confirm.`,
      startsAt: { view: 'events', query: 'interface' },
      command: 'Stop-LabFault NicFailure HVNODE02, Cluster',
      solution: [{ do: 'healFault', fault: 'nicFailure', host: HOST, network: 'Cluster' }],
      until: [{ host: HOST, node: 'Up' }],
      events: [['interfaceUp', HOST]],
      seenAt: { view: 'events', query: 'interface' },
      watch: 'Wait for event 1125.',
      result: 'Event 1125: the interface of HVNODE02 is up again.',
    },
  ],
  why: `The loudest event is rarely the cause. Read backward from the complaint, and ask of each event what made it possible. A fault in something redundant interrupts nobody, so it can be much older than the outage.

- *1135*: a node was removed, because its heartbeats stopped.
- *1127*: a network interface failed.
- *1177*: quorum was lost.
- *1069*: a resource, such as a disk, failed.
- *6008*: the host had stopped unexpectedly. It logs this at its next start.
- *1001*: the host has restarted after a stop error, also called a blue screen.

Type any event ID into the search (Ctrl+K) to see what it means.`,
  check: {
    question:
      'Another night: event 1135 for a node at 03:10, and event 6008 on that node at 03:16. What happened first?',
    answers: [
      {
        text: 'The host stopped, shortly before event 1135',
        feedback: 'It could write event 6008 only after it had booted again.',
      },
      {
        text: 'The cluster removed the node, and then turned it off',
        feedback: 'Removing a node does not turn its host off.',
      },
      {
        text: 'An administrator restarted the host',
        feedback: 'An orderly restart logs 6006 and 6005, and no 1135.',
      },
    ],
  },
};

const atPrompt = reading({ view: 'prompt' });

export const theSameInPowerShell: Lesson = {
  opensAt: OPENS_AT,
  think: {
    question:
      'It is the same morning, and VM-SQL01 is available again. Suppose that PowerShell shows every node as Up, and every virtual machine as Online. Is the cluster healthy?',
    answers: ['Yes. A fault would show in one of the two.', 'Not necessarily.'],
    right: 1,
  },
  steps: [
    {
      ...atPrompt,
      task: 'Open *PowerShell* in the bottom bar, and ask for the state of the nodes.',
      startsAt: { view: 'virtual-machines' },
      command: 'Get-ClusterNode',
      inManager: 'Nodes.',
      until: [...atPrompt.until, { cluster: 'HVCLUSTER01', votes: 3 }, { host: HOST, node: 'Up' }],
      result: 'All three nodes of HVCLUSTER01 are Up.',
    },
    {
      ...atPrompt,
      task: 'Now the roles, which PowerShell calls *groups*.',
      command: 'Get-ClusterGroup',
      inManager: 'Roles.',
      until: [
        { all: true, unavailable: 0 },
        { host: HOST, machines: 0 },
      ],
      result:
        'Every virtual machine is Online, but none is on HVNODE02. *Available Storage* is Offline because HVCLUSTER01 has no unused disks.',
    },
    {
      ...atPrompt,
      task: 'So much for the present. Read the past in the System log of HVNODE01, where the prompt is. Level 1 is Critical, and 2 is Error.',
      command: eventsWith('Level = 1, 2'),
      inManager: 'Cluster Events has those of the cluster. The whole System log is in Event Viewer.',
      result:
        'From the bottom: an interface of HVNODE02 failed (1127), the node was removed (1135), and after its return, the interface was still down (1127).',
    },
    {
      ...atPrompt,
      task: 'Each node has its own log. Read that of HVNODE02.',
      command: eventsWith('Level = 1, 2', HOST),
      inManager: 'Not there. Open the System log of that node in Event Viewer.',
      result: 'Only HVNODE02 has event 1554, which says why it was silent: it had lost all cluster networks.',
    },
    {
      ...atPrompt,
      task: 'Is the first cause still there? Ask for the interfaces that are not Up.',
      command: 'Get-ClusterNetworkInterface | Where-Object State -ne Up',
      inManager: 'Networks, select a network, tab Network Connections.',
      result: 'The interface of HVNODE02 on the network *Cluster* is still Failed.',
    },
  ],
  why: `The cmdlets that begin with *Get-* change nothing, so try them freely. Ask in this order:

- The present: *Get-ClusterNode*, *Get-ClusterGroup*, *Get-ClusterResource*.
- The redundancy: *Get-ClusterNetworkInterface*, *Get-ClusterSharedVolumeState*, *Get-ClusterQuorum*.
- The past: *Get-WinEvent* on each node, and *Get-ClusterLog* for more detail.

A node stays Up as long as one of its cluster networks works.

*Get-Command* lists what this prompt knows, and Tab completes a name. The prompt also works in drills.`,
  check: {
    question: 'Get-ClusterGroup shows a virtual machine as Online. Can its users work?',
    answers: [
      {
        text: 'You cannot tell from that',
        feedback: 'Online means that the machine is powered on. Its application may have stopped.',
      },
      { text: 'Yes', feedback: 'A machine is already Online while Windows boots in it.' },
      {
        text: 'Yes, if its node is Up',
        feedback: 'The state of the node says nothing about the application.',
      },
    ],
  },
};
