/** The lesson about forcing quorum: once correctly, and once while the other side is running. */
import { MINUTE } from '../../../simulation/domain/units.ts';
import type { Lesson, LessonStep } from '../lesson.ts';

const ROOM_A = ['HV-A1', 'HV-A2'];

const force = {
  startsAt: { view: 'hosts', object: 'HV-B1' },
  command: 'Start-ClusterNode HV-B1 -ForceQuorum',
  inManager: 'Connect to the node, select the cluster, and choose Force Cluster Start under Actions.',
  solution: [{ do: 'forceQuorum', host: 'HV-B1' }],
  seenAt: { view: 'overview' },
  watch: 'Watch HV-B1 start the cluster alone.',
} satisfies Partial<LessonStep>;

export const forcingQuorum: Lesson = {
  opensAt: 6 * MINUTE,
  think: {
    question:
      'You are in room B, where HV-B1 has one of three votes and has stopped its machines. HV-A1 and HV-A2 in room A are silent. You could force HV-B1 to run without a majority. What do you do first?',
    answers: ['Force it. Every minute counts.', 'Find out whether room A is really off.', 'Restart HV-B1.'],
    right: 1,
  },
  steps: [
    {
      task: 'Get evidence. Open *PowerShell* in the bottom bar, and ping HV-A1.',
      startsAt: { view: 'hosts', object: 'HV-B1' },
      command: 'Test-Connection HV-A1 -Quiet',
      inManager: 'Not there. Ping from a prompt.',
      solution: [],
      until: [{ host: 'HV-A1', power: 'off' }],
      seenAt: { view: 'prompt' },
      watch: 'Read the answer.',
      result: 'False: HV-A1 does not answer. It may be off, or only out of reach.',
    },
    {
      task: `You need better evidence. Try the *management controller* of HV-A1, a small computer in the host with a network of its own. If that proves nothing, call room A.`,
      onlyHere:
        'The console shows the power of every host. A real one in room B would know only that room A is silent.',
      inquiries: {
        seat: { name: 'room B', other: 'room A', hosts: ['HV-B1'] },
        offered: [{ evidence: 'controller', of: 'HV-A1' }, { evidence: 'call' }],
      },
      startsAt: { view: 'hosts', object: 'HV-B1' },
      command: null,
      solution: [],
      until: ROOM_A.map((host) => ({ host, power: 'off' })),
      seenAt: { view: 'hosts', object: 'HV-B1' },
      watch: 'Read the answers.',
      result:
        'Someone in room A has seen that HV-A1 and HV-A2 are off. Only that is proof: a silent controller may just be out of reach.',
    },
    {
      ...force,
      task: 'Right-click *HV-B1* in the list, choose *More actions*, then *Force quorum*, and confirm.',
      until: [{ all: true, unavailable: 0, hostsOn: 1 }],
      events: [['clusterForced', 'HV-B1']],
      result: 'HV-B1 runs the cluster with one of three votes. All machines are available after {took}.',
    },
    {
      task: 'The power is back in room A. Right-click *HV-A1* in the list, and choose *Restore power*. Do the same for *HV-A2*.',
      startsAt: { view: 'hosts', object: 'HV-A1' },
      command: ROOM_A.map((host) => `Stop-LabFault NodePowerLoss ${host}`).join('\n'),
      solution: ROOM_A.map((host) => ({ do: 'healFault', fault: 'nodePowerLoss', host })),
      until: [{ fact: 'forcedEnded' }, ...ROOM_A.map((host) => ({ host, node: 'Up' }))],
      seenAt: { view: 'overview' },
      watch: 'Watch both hosts boot.',
      result: 'Both joined HV-B1. With a majority, the forced state of HVCLUSTER01 ended automatically.',
    },
    {
      task: `Now the other case: only the link fails.

Choose *Search*, type *split HV-B1*, press Enter, and confirm.`,
      startsAt: { view: 'overview' },
      command: 'Start-LabFault Split HV-B1',
      solution: [{ do: 'injectFault', fault: 'split', hosts: ['HV-B1'] }],
      until: [
        { fact: 'quorumLost', count: 2 },
        { host: 'HV-B1', machines: 0 },
        { all: true, unavailable: 0, hostsOn: 3 },
      ],
      seenAt: { view: 'overview' },
      watch: 'Room A has the majority. It waits for four minutes, and then takes over.',
      result: 'To HV-B1, this looks as before: room A is silent. But room A runs all {available} machines.',
    },
    {
      ...force,
      task: 'Make the mistake here, where it costs nothing: force quorum again, this time with the command below.',
      onlyHere:
        'The menu refuses *Force quorum* now, because the simulation knows that room A is running. Windows in room B cannot know that, and accepts the command.',
      startsAt: { view: 'prompt' },
      until: [{ fact: 'forcedDiskDefended' }],
      seenAt: { view: 'events' },
      result:
        'Now two clusters call themselves HVCLUSTER01: a *split brain*. HV-B1 tried to take the disks, and failed only because room A defended them (event 1069).',
    },
  ],
  why: `A node cannot tell a dead room from a dead link. A ping without an answer cannot either. Force quorum only when you know that the other nodes are off, and only on one node.

If each room has its own copy of the storage, nothing defends it. The same machine can then run twice, and the work of one side is lost.

Since Windows Server 2012 R2, the forced side wins when the two meet. The healthy majority stops its cluster service, logs event 5396, and rejoins.`,
  check: {
    question:
      'Room A lost its power and its link, and you forced quorum in room B. The power will return before the link. What do you ask for?',
    answers: [
      {
        text: 'Keep the hosts of room A off until the link works',
        feedback: 'Then they find the running cluster, and join it.',
      },
      {
        text: 'Start them at once',
        feedback: 'They have a majority, so they would form a second cluster, and take the disks.',
      },
      { text: 'Force quorum there, too', feedback: 'That would be a second cluster as well.' },
    ],
  },
};
