/** Lessons about restarting one node after another. */
import type { Lesson, LessonStep } from '../lesson.ts';

const HOST = 'HVNODE02';
const NOBODY_RESTARTED = { all: true, unavailable: 0, lostMemory: 0 } as const;

const drain = {
  task: `Empty HVNODE02. Right-click it in the list, choose *Drain roles*, and confirm.`,
  startsAt: { view: 'hosts', object: HOST },
  command: 'Suspend-ClusterNode HVNODE02 -Drain',
  inManager: 'Nodes, right-click the node, Pause, Drain Roles.',
  solution: [{ do: 'evacuateNode', host: HOST }],
  until: [{ host: HOST, node: 'Paused', machines: 0 }, NOBODY_RESTARTED],
  seenAt: { view: 'overview' },
  watch: 'Watch its machines leave by live migration.',
} satisfies Omit<LessonStep, 'result'>;

const restart = {
  task: 'Restart it, as an update would. Right-click *HVNODE02* in the list, choose *Power*, then *Restart host*, and confirm.',
  startsAt: { view: 'hosts', object: HOST },
  command: 'Restart-Computer HVNODE02 -Force',
  inManager: 'Not there. In Server Manager: All Servers, right-click the host, Restart Server.',
  solution: [{ do: 'restartHost', host: HOST }],
  until: [{ host: HOST, node: 'Paused', restarted: '>=1' }, NOBODY_RESTARTED],
  events: [['nodeJoined', HOST]],
  seenAt: { view: 'overview' },
  watch: 'Watch HVNODE02 boot and join the cluster.',
} satisfies Omit<LessonStep, 'result'>;

const resume = {
  task: 'Put it back into service. Right-click *HVNODE02* in the list, and choose *Resume node*, then *Fail roles back*.',
  startsAt: { view: 'hosts', object: HOST },
  command: 'Resume-ClusterNode HVNODE02 -Failback Immediate',
  inManager: 'Nodes, right-click the node, Resume, Fail Roles Back.',
  solution: [{ do: 'resumeNode', host: HOST, failback: true }],
  seenAt: { view: 'overview' },
} satisfies Partial<LessonStep>;

export const drainAndUpdate: Lesson = {
  think: {
    question:
      'Both nodes of HVCLUSTER01, with Windows Server 2025, need updates and a restart during office hours. What is the longest interruption that the users of a virtual machine have to accept?',
    answers: ['About a second.', 'About a minute, while the machine boots.', 'As long as a host restarts.'],
    right: 0,
  },
  steps: [
    { ...drain, result: 'HVNODE02 is empty and Paused after {took}.' },
    { ...restart, result: 'HVNODE02 is back after {took}, but it is still Paused.' },
    {
      ...resume,
      until: [
        { host: HOST, node: 'Up' },
        { vm: 'VM-SQL01', on: HOST },
        { vm: 'VM-WEB01', on: HOST },
        NOBODY_RESTARTED,
      ],
      watch: 'Watch the machines return.',
      result: 'HVNODE02 is Up, and has its two machines again.',
    },
    {
      task: `Now let Windows do this for every node.

- Choose *Update HVCLUSTER01* in the tab *Updates*.
- Read the forecast, and confirm.

In Windows, run the command on a computer outside the cluster.`,
      onlyHere:
        'The dialog predicts the downtime. Windows can list the updates beforehand, but makes no such forecast.',
      startsAt: { view: 'hosts', object: 'HVCLUSTER01', tab: 'updates' },
      command: 'Invoke-CauRun -ClusterName HVCLUSTER01 -Force',
      inManager: 'Right-click the cluster, and under More Actions choose Cluster-Aware Updating.',
      solution: [{ do: 'updateCluster', cluster: 'HVCLUSTER01', updates: 'next', afterward: 'spread' }],
      until: [{ ...NOBODY_RESTARTED, longest: '<=2s' }],
      events: [['clusterUpdated', 'HVCLUSTER01']],
      seenAt: { view: 'overview' },
      watch: 'Watch the nodes take turns. The second begins only when the first is back in service.',
      result:
        'Both nodes have had their turn after {took}. No machine restarted, and the longest interruption was {longest}.',
    },
  ],
  why: `Since Windows Server 2012, a *drain* pauses a node and moves its roles away. A *role* is something that the cluster keeps running, such as a virtual machine. The cluster remembers what it moved, so *failback* can return it.

A paused node stays paused after a restart. Resume it before you drain the next one, or the machines may have nowhere to go.

*Cluster-Aware Updating*, also since 2012, takes these steps for one node at a time: drain, install, restart, resume, fail back. The other nodes need enough free memory for the machines of that node. If a drain fails, the run stops.`,
  check: {
    question:
      'With Windows Server 2025, you resume a drained node, and choose Do not fail roles back. What happens?',
    answers: [
      {
        text: 'The node is Up, and its machines stay where they are',
        feedback: 'It can take over machines again, but none moves now.',
      },
      { text: 'The node stays paused', feedback: 'Resuming ends the pause, with or without failback.' },
      {
        text: 'Its machines return, but boot again',
        feedback: 'Without failback, they do not move. With it, they move by live migration.',
      },
    ],
  },
};

export const storageSpacesDirect: Lesson = {
  think: {
    question:
      'HVCLUSTER01 has Windows Server 2025 and no storage array: each of its three nodes keeps a copy of all data. You update and restart one node. When may you restart the next node?',
    answers: [
      'As soon as the first one is Up.',
      'When the volumes are healthy again.',
      'At any time, because there are three copies.',
    ],
    right: 1,
  },
  steps: [
    {
      task: 'See where the data is. Open *Storage* in the navigation.',
      startsAt: { view: 'overview' },
      command: 'Get-VirtualDisk',
      inManager: 'Storage, Pools, tab Virtual Disks.',
      solution: [],
      until: [{ fact: 'poolVolumeDegraded', count: 0 }],
      seenAt: { view: 'storage' },
      watch: 'Look at Volume1.',
      result:
        'The drives of all nodes of HVCLUSTER01 form one *pool*. Its volume is a *three-way mirror*: every write goes to three nodes.',
    },
    {
      ...drain,
      events: [['poolVolumeDegraded', 'Volume1']],
      result:
        'The drain has emptied HVNODE02, and has put its drives into maintenance mode, as it should. Volume1 is *degraded*: it works, but only two copies get new writes.',
    },
    { ...restart, result: 'HVNODE02 is back, but its copy has missed every write since the drain.' },
    {
      ...resume,
      until: [{ host: HOST, node: 'Up' }, NOBODY_RESTARTED],
      events: [['poolVolumeHealthy', 'Volume1']],
      watch: 'HVNODE02 is Up at once. Watch its drives: they are still catching up.',
      result:
        'HVNODE02 was Up at once, but Volume1 is healthy only now, {took} later. That time is an estimate, and real ones vary widely.',
    },
  ],
  why: `*Storage Spaces Direct*, since Windows Server 2016, makes every node a part of the storage. A node that was away has a stale copy until a *storage job* has brought it up to date. The longer it was away, the longer that takes.

In 2025, a drain is refused while a volume is degraded, and Cluster-Aware Updating waits. But nothing refuses a restart. If the last current copy leaves, the volume goes offline, and all its machines stop.

So before each node, check that *Get-VirtualDisk* shows every volume as Healthy, and that *Get-StorageJob* shows no job at work.`,
  check: {
    question:
      'Two nodes with Windows Server 2025 keep two copies. One has just restarted, and is still catching up. You restart the other. What happens?',
    answers: [
      {
        text: 'The volume goes offline, at least until that node is back',
        feedback: 'The only current copy has left. No data is lost, but all machines stop.',
      },
      {
        text: 'The machines continue on the stale copy',
        feedback: 'A stale copy lacks writes, so it is not used.',
      },
      { text: 'Windows refuses the restart', feedback: 'Windows refuses a drain, but not a restart.' },
    ],
  },
};
