/** The lesson about a rolling upgrade. */
import { HOUR } from '../../../simulation/domain/units.ts';
import type { Lesson } from '../lesson.ts';

const [CLUSTER, HOST] = ['HVCLUSTER01', 'HVNODE02'];
const NOBODY_RESTARTED = { all: true, unavailable: 0, lostMemory: 0 } as const;
/** Covers the longest time for Setup that a learner can enter, on two nodes. */
const horizonMs = 9 * HOUR;

export const upgradingACluster: Lesson = {
  think: {
    question:
      'All three nodes of HVCLUSTER01 go from Windows Server 2016 to 2019, one after another. From when on can no node with 2016 join?',
    answers: [
      'When the first node runs 2019.',
      'When the last node runs 2019.',
      'When an administrator updates the functional level.',
    ],
    right: 2,
  },
  steps: [
    {
      task: 'Empty HVNODE02. Right-click it in the list, choose *Drain roles*, and confirm.',
      startsAt: { view: 'hosts', object: HOST },
      command: 'Suspend-ClusterNode HVNODE02 -Drain',
      inManager: 'Nodes, right-click the node, Pause, Drain Roles.',
      solution: [{ do: 'evacuateNode', host: HOST }],
      until: [{ host: HOST, node: 'Paused', machines: 0 }, NOBODY_RESTARTED],
      events: [['nodeEvacuated', HOST]],
      seenAt: { view: 'overview' },
      watch: 'Watch its machines leave by live migration.',
      result: 'HVNODE02 is empty and Paused after {took}.',
    },
    {
      task: 'Install the next version. Right-click *HVNODE02* in the list, choose *More actions*, then *Upgrade Windows*, and confirm.',
      onlyHere: 'On a real host, run setup.exe from the installation media.',
      startsAt: { view: 'hosts', object: HOST },
      command: 'Start-LabSetup HVNODE02',
      solution: [{ do: 'upgradeHost', host: HOST, installMinutes: 60 }],
      until: [{ host: HOST, node: 'Paused', os: '2019' }, NOBODY_RESTARTED],
      events: [['mixedModeBegan', CLUSTER]],
      horizonMs,
      seenAt: { view: 'overview' },
      watch: 'The node is Down during Setup. Watch it join again.',
      result: 'HVNODE02 is back with 2019 after {took}. HVCLUSTER01 is now in *mixed mode*.',
    },
    {
      task: 'Put it back into service. Right-click *HVNODE02* in the list, and choose *Resume node*, then *Fail roles back*.',
      startsAt: { view: 'hosts', object: HOST },
      command: 'Resume-ClusterNode HVNODE02 -Failback Immediate',
      inManager: 'Nodes, right-click the node, Resume, Fail Roles Back.',
      solution: [{ do: 'resumeNode', host: HOST, failback: true }],
      until: [
        { host: HOST, node: 'Up' },
        { vm: 'VM-SQL01', on: HOST },
        { vm: 'VM-WEB01', on: HOST },
        NOBODY_RESTARTED,
      ],
      seenAt: { view: 'overview' },
      watch: 'Watch the machines return.',
      result: 'VM-SQL01 and VM-WEB01 moved live from 2016 to 2019.',
    },
    {
      task: 'Let a job do the same for the other nodes. Choose *Continue the upgrade* in the tab *Updates*, read the rehearsal, and confirm. There is no command for this job.',
      onlyHere: 'Windows has no rehearsal. Repeat the three steps for each node.',
      startsAt: { view: 'hosts', object: CLUSTER, tab: 'updates' },
      command: null,
      solution: [{ do: 'upgradeCluster', cluster: CLUSTER, installMinutes: 60 }],
      until: [{ cluster: CLUSTER, functionalLevel: 9 }, NOBODY_RESTARTED],
      events: [['clusterUpgraded', CLUSTER]],
      horizonMs,
      seenAt: { view: 'overview' },
      watch: 'Watch the nodes take turns.',
      result:
        'All nodes run 2019 after {took}, but HVCLUSTER01 is still at functional level 9, that of 2016.',
    },
    {
      task: 'End mixed mode. Choose *Continue the upgrade* again, and confirm *Update functional level*.',
      startsAt: { view: 'hosts', object: CLUSTER, tab: 'updates' },
      command: 'Update-ClusterFunctionalLevel -Force',
      inManager: 'Not there. Use PowerShell.',
      solution: [{ do: 'updateFunctionalLevel', cluster: CLUSTER }],
      until: [{ cluster: CLUSTER, functionalLevel: 10 }],
      seenAt: { view: 'overview' },
      watch: 'The versions disappear from the nodes.',
      result: 'HVCLUSTER01 is at functional level 10, and no node with 2016 can join it again.',
    },
  ],
  why: `From Windows Server 2012 R2 on, a cluster accepts nodes with the version of its *functional level*, and with the next one. So 2016 to 2025 takes three rounds.

Until you update the level of a 2016 cluster, you can still add older nodes. The update needs every node upgraded and Up.

After an upgrade from 2016, virtual machines keep their *configuration version*. Upgrading that is optional, and needs a shutdown.`,
  check: {
    question:
      'All nodes of a 2016 cluster run 2019, and its functional level is still 9. You add a host with 2022. What happens?',
    answers: [
      { text: 'The cluster refuses it', feedback: 'The level decides: it accepts only 2016 and 2019.' },
      { text: 'It joins, because 2022 follows 2019', feedback: 'It joins only after the level is updated.' },
      {
        text: 'It joins, and the level rises automatically',
        feedback: 'A cluster never updates its level automatically.',
      },
    ],
  },
};
