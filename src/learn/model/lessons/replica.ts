/** The lesson about the three failovers of Hyper-V Replica. */
import type { Lesson, ConsoleLocation } from '../lesson.ts';

const TEST = 'VM-SQL01 - Test';
const AT_REPLICA = '-ComputerName HV-B1';
const tabOf = (vm: string): ConsoleLocation => ({ view: 'virtual-machines', object: vm, tab: 'replication' });

export const hyperVReplica: Lesson = {
  think: {
    question:
      'HVCLUSTER01 in Site A has Windows Server 2025. Every five minutes, Hyper-V Replica sends the changes of its virtual machines to HV-B1 in Site B. Site A loses power for days. What happens to the machines?',
    answers: [
      'They start in Site B within five minutes.',
      'They stay down until someone fails them over.',
      'They keep running in Site B.',
    ],
    right: 1,
    shownIn: 4,
  },
  steps: [
    {
      task: `First find out whether the replica of VM-SQL01 would boot.

- Choose *Test failover* in the tab *Replication*, and confirm.
- Right-click *${TEST}* in the list, and choose *Start*.`,
      startsAt: tabOf('VM-SQL01'),
      command: `Start-VMFailover VM-SQL01 ${AT_REPLICA} -AsTest -Confirm:$false
Start-VM '${TEST}' ${AT_REPLICA}`,
      inManager:
        'Not there. In Hyper-V Manager on HV-B1: right-click the replica, Replication, Test Failover.',
      solution: [
        { do: 'startTestFailover', vm: 'VM-SQL01', point: 0 },
        { do: 'startVm', vm: TEST },
      ],
      preparedBy: ['startVm'],
      until: [
        { vm: TEST, on: 'HV-B1', guest: 'ready' },
        { vm: 'VM-SQL01', available: true, replication: 'Replicating' },
      ],
      seenAt: { view: 'virtual-machines' },
      watch: 'Watch the test machine boot on HV-B1.',
      result: `${TEST} has booted on HV-B1, without a network. Meanwhile, VM-SQL01 kept running and replicating.`,
    },
    {
      task: 'Clean up. Select *VM-SQL01* in the list, and choose *Stop test failover* in the tab *Replication*.',
      startsAt: tabOf('VM-SQL01'),
      command: `Stop-VMFailover VM-SQL01 ${AT_REPLICA}`,
      inManager:
        'Not there. In Hyper-V Manager on HV-B1: right-click the replica, Replication, Stop Test Failover.',
      solution: [{ do: 'stopTestFailover', vm: 'VM-SQL01' }],
      until: [{ vm: TEST, exists: false }, { fact: 'vmDeleted' }],
      seenAt: { view: 'virtual-machines' },
      watch: 'Watch the list.',
      result: `${TEST} was deleted, with everything that was written to it.`,
    },
    {
      task: 'Now move VM-WEB01 to Site B while both sites work. Choose *Planned failover* in its tab *Replication*, and confirm.',
      onlyHere:
        'The dialog predicts the downtime, and shuts the machine down for you. In Hyper-V Manager, you shut it down first, and get no forecast.',
      startsAt: tabOf('VM-WEB01'),
      command: `Stop-VM VM-WEB01 -ComputerName HV-A2
Start-VMFailover VM-WEB01 -ComputerName HV-A2 -Prepare -Confirm:$false
Start-VMFailover VM-WEB01 ${AT_REPLICA} -Confirm:$false
Set-VMReplication VM-WEB01 ${AT_REPLICA} -Reverse
Start-VM VM-WEB01 ${AT_REPLICA}`,
      inManager: 'Roles, right-click the virtual machine, Shut Down. Then Replication, Planned Failover.',
      solution: [{ do: 'plannedFailover', vm: 'VM-WEB01', shutDown: true, reverse: true, start: true }],
      preparedBy: ['shutDownVm', 'prepareFailover', 'failOverVm', 'reverseVmReplication', 'startVm'],
      until: [{ vm: 'VM-WEB01', on: 'HV-B1', available: true, workLost: '<=0s', replication: 'Replicating' }],
      seenAt: { view: 'overview' },
      watch: 'Watch VM-WEB01 shut down in Site A, and boot in Site B.',
      result:
        'VM-WEB01 runs on HV-B1 after {outage of VM-WEB01} of downtime, and has lost no work. Replication was *reversed*, so HVCLUSTER01 now has the replica.',
    },
    {
      task: `Now the power cut.

- Choose *Search*, type *lose site*, and press Enter.
- Choose *Site A*, and confirm.`,
      startsAt: { view: 'overview' },
      command: "Start-LabFault SiteLoss 'Site A'",
      solution: [{ do: 'injectFault', fault: 'siteLoss', site: 'Site A' }],
      until: [
        { fact: 'siteLost' },
        { vm: 'VM-SQL01', available: false },
        { vm: 'VM-FS01', available: false },
        { vm: 'VM-WEB01', available: true },
      ],
      seenAt: { view: 'overview' },
      watch: 'Watch HV-B1.',
      result:
        'VM-SQL01 and VM-FS01 are down. Their replicas on HV-B1 stay off, however long you let the clock run.',
    },
    {
      task: 'Bring the database back. Choose *Unplanned failover* in the tab *Replication* of VM-SQL01, and confirm.',
      onlyHere:
        'The dialog knows how much work is lost, because the simulation sees both sites. On a real replica server, Measure-VMReplication shows only the time of the last copy.',
      startsAt: tabOf('VM-SQL01'),
      command: `Start-VMFailover VM-SQL01 ${AT_REPLICA} -Confirm:$false
Start-VM VM-SQL01 ${AT_REPLICA}`,
      inManager: 'Not there. In Hyper-V Manager on HV-B1: right-click the replica, Replication, Failover.',
      solution: [{ do: 'failOverVm', vm: 'VM-SQL01', point: 0, start: true }],
      preparedBy: ['failOverVm', 'startVm'],
      until: [{ vm: 'VM-SQL01', on: 'HV-B1', available: true, replication: 'FailedOverWaitingCompletion' }],
      seenAt: { view: 'overview' },
      watch: 'Watch VM-SQL01 boot on HV-B1.',
      result:
        'VM-SQL01 is available after {outage of VM-SQL01}, but without its last {workLost of VM-SQL01} of work. That was written after the last copy had been sent to HV-B1.',
    },
  ],
  why: `A *test failover* disturbs nobody, so try one regularly. A *planned failover* needs both sites, and sends the last changes first. An *unplanned failover* needs only the replica, and loses all work since the last copy.

Site B cannot tell a dead site from a cut line, so a person has to decide. The primary is not told of an unplanned failover, and starts again when its site returns. Turn it off, mark it as the replica, and reverse replication. A planned failover then takes the machine home.

One interval is the most that you lose only while replication is healthy. After a host crashes under a machine, nothing is sent until a *resynchronization*, which by default waits until 18:30. Microsoft documents this for Windows Server 2012 R2, and this lab assumes it for later versions. So monitor the health of every replica.`,
  check: {
    question:
      'At 10:00, a node crashes, and its virtual machine restarts on another node. Nobody looks at its replication. At 17:00, the site is lost. How much work does the failover lose?',
    answers: [
      {
        text: 'About seven hours',
        feedback: 'Since the crash, the replica has been waiting for its resynchronization.',
      },
      {
        text: 'Five minutes at most',
        feedback: 'That needs a healthy replication, and this one has been Critical since the crash.',
      },
      { text: 'None', feedback: 'Only a planned failover loses nothing, and it needs the primary.' },
    ],
  },
};
