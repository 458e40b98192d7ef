/** Lessons about what an administrator does while nothing has failed. */
import { NEW_CLUSTER, NEW_VM, type Lesson } from '../lesson.ts';
import { howToKill, kill, killCommand } from './how-to.ts';

export const maintenanceAndPatching: Lesson = {
  think: {
    question:
      'HVNODE03 runs four virtual machines, and needs updates and a restart. What will their users notice if you empty it during working hours?',
    answers: [
      'Each machine restarts.',
      'Each machine pauses for about a second.',
      'The machines are down until the host is back.',
    ],
    right: 1,
  },
  steps: [
    {
      task: `Empty the host. This is called draining it. To the cluster, each virtual machine is a *role*.

- Right-click *HVNODE03* in the list of hosts, and choose *Drain roles*.
- Read where each machine will go, and confirm.`,
      command: 'Suspend-ClusterNode HVNODE03 -Drain',
      inManager: 'Nodes, right-click the node, Pause, Drain Roles.',
      startsAt: { view: 'hosts', object: 'HVNODE03', tab: 'vms' },
      solution: [{ do: 'evacuateNode', host: 'HVNODE03' }],
      until: [
        { host: 'HVNODE03', node: 'Paused', machines: 0 },
        { all: true, unavailable: 0, lostMemory: 0 },
      ],
      seenAt: { view: 'hosts', object: 'HVNODE03', tab: 'vms' },
      watch: 'Watch the virtual machines leave HVNODE03.',
      result:
        'HVNODE03 is empty and paused, so it can be restarted at any time. No machine lost its memory, and the longest downtime was {longest}.',
    },
  ],
  on2008: {
    orders: [{ at: 0, do: 'evacuateNode', host: 'HVNODE03' }],
    until: [
      { host: 'HVNODE03', node: 'Paused', machines: 0 },
      { all: true, unavailable: 0, lostMemory: 0 },
    ],
    result:
      'Windows Server 2008 moves each machine by quick migration, and the longest downtime is {longest}.',
  },
  why: `Three actions sound alike:

- *Pause node* lets the machines of a node keep running, but no other machine can fail over to it.
- *Drain roles* pauses the node and moves its machines away. This console also calls that *Evacuate node*: in jobs and Search, and in the menus of 2008 and 2008 R2.
- *Start maintenance mode* belongs to Virtual Machine Manager. Since 2008 R2, it moves the machines by live migration, or saves them. Since 2012 R2, it also pauses the node. In 2008, it can only save the machines, so they are unavailable.

To patch a cluster, take one host at a time: drain, install, restart, check the event log, resume. Continue only when the node is Up again. A paused node keeps its vote.

Since Windows Server 2012 R2, a host that is shut down drains itself first. Drain it yourself anyway, so that you see whether every machine has left.`,
  check: {
    question: 'HVNODE03 has restarted, and its status is Paused. What do you have to do?',
    answers: [
      {
        text: 'Resume the node',
        feedback: 'A node stays paused until you resume it. Until then, it cannot take over any machine.',
      },
      { text: 'Nothing. It is resumed automatically', feedback: 'A node is still paused after a restart.' },
      { text: 'Drain it again', feedback: 'It is empty already, and would stay paused.' },
    ],
  },
};

export const aNewVirtualMachine: Lesson = {
  think: {
    question:
      'HVNODE01 has the most free memory, but its processors are busy. HVNODE02 is idle, but its memory is full. HVNODE03 has some of both to spare. Which host gets the best rating for a new server with 4 GB of memory?',
    answers: [
      'HVNODE01. Only memory counts.',
      'HVNODE02. Only the processors count.',
      'HVNODE03. All resources count.',
    ],
    right: 2,
  },
  steps: [
    {
      task: `Create the server from a template.

- Choose *Search*, type *new virtual machine*, and press Enter.
- Keep the source and the hardware.
- On the page *Host*, choose the host with the most stars.
- On the last page, create the machine.`,
      startsAt: { view: 'hosts' },
      command:
        "New-SCVirtualMachine VM-WEB02 -Template 'Windows Server 2025' -VMHost HVNODE03 -HighlyAvailable $true -StartVM",
      inManager:
        'Right-click Roles, Virtual Machines, New Virtual Machine. Templates and ratings need Virtual Machine Manager.',
      solution: [{ do: 'createVm', name: 'VM-WEB02', source: 'Windows Server 2025', start: true }],
      until: [
        { vm: NEW_VM, available: true, on: 'HVNODE03' },
        { group: NEW_VM, state: 'Online' },
      ],
      seenAt: { view: 'overview', object: 'HVNODE03' },
      watch:
        'Watch HVNODE03 in the picture. The disk of the new machine is prepared, and then Windows is set up.',
      result: `${NEW_VM} is available on HVNODE03. The job took {job of ${NEW_VM}}, and then its guest booted. It is highly available: it is a role of the cluster, and can fail over.`,
    },
  ],
  why: `A *template* in the library is a disk with Windows already installed, together with settings for the hardware. Virtual Machine Manager copies it, and gives the copy its own name and identity. That is much faster than an installation.

*Intelligent Placement* rates each host with up to five stars, by the processor, memory, disk and network that it would have left. A host that cannot run the machine gets none, and the list says why.

The rating is only advice, and moves nothing later. Since Windows Server 2016, the cluster itself moves machines off a node that is too busy. That is turned off here.

After you add machines, check that the cluster still has room for the loss of a node. Validation tests that only in this lab, not in Windows.`,
  check: {
    question:
      'You create a virtual machine on a node of a cluster, but not as highly available. The node fails. What happens?',
    answers: [
      {
        text: 'The machine stays down until its host is back.',
        feedback: 'The cluster restarts only the machines that are its roles.',
      },
      {
        text: 'The machine fails over like the others.',
        feedback: 'Running on a node is not enough. The cluster does not know this machine.',
      },
      {
        text: 'The machine restarts on the host with the most stars.',
        feedback: 'Ratings help you to choose a host. They restart nothing.',
      },
    ],
  },
};

export const buildingACluster: Lesson = {
  think: {
    question:
      'HVNODE01, HVNODE02 and HVNODE03 are new, run Hyper-V and respond on the network. Are they ready to become a cluster?',
    answers: [
      'Not before their networks and storage have been tested together.',
      'Yes. Hosts that reach each other can form a cluster.',
      'No. A cluster needs an even number of nodes.',
    ],
    right: 0,
    shownIn: 1,
  },
  steps: [
    {
      task: `Validate the hosts, and make a cluster of those that pass.

- Above the list of hosts, choose *New*, then *Create cluster*.
- Read the validation: one host fails it. Clear the check box of that host.
- Keep the witness that is proposed, and create the cluster.`,
      startsAt: { view: 'hosts' },
      command:
        'Test-Cluster -Node HVNODE01, HVNODE02, HVNODE03\nNew-Cluster HVCLUSTER01 -Node HVNODE01, HVNODE02',
      inManager: 'Validate Configuration, then Create Cluster, both under Actions.',
      solution: [
        {
          do: 'createCluster',
          name: 'HVCLUSTER01',
          nodes: ['HVNODE01', 'HVNODE02'],
          ignoreFailedTests: false,
        },
      ],
      until: [
        { cluster: NEW_CLUSTER, up: true, nodes: 2, votes: 3 },
        { host: 'HVNODE01', node: 'Up' },
        { host: 'HVNODE02', node: 'Up' },
      ],
      seenAt: { view: 'overview' },
      watch: 'The job validates the two hosts, and forms the cluster. It then appears in the picture.',
      result: `${NEW_CLUSTER} is running with three votes: two nodes and a witness. HVNODE03 stays outside, because it cannot reach the array. As a node, it could not have started any machine of the others.`,
    },
    {
      task: `Test the cluster before users depend on it.

${howToKill('HVNODE01')}`,
      startsAt: { view: 'overview' },
      command: killCommand('HVNODE01'),
      solution: [kill('HVNODE01')],
      until: [{ cluster: NEW_CLUSTER, up: true, nodes: 2, votes: 2 }, { fact: 'quorumKept' }],
      events: [['hostPowerLost', 'HVNODE01']],
      seenAt: { view: 'overview' },
      watch: 'Watch the votes of the cluster in the picture.',
      result: 'HVNODE02 and the witness have two of three votes, so the cluster keeps running.',
    },
  ],
  why: `A host can look healthy and still be of no use in a failover. *Validation* tests what a failover needs: every node reaches every disk, reservations work, the nodes have two networks between them, and their software is the same.

- *Failed* means that the cluster will not work as it should. Repair the cause, and validate again.
- *Warning* means that it works, but has a weakness that you should know.

A host that was left out can join later, with *Add node*. Validate again after every change of hardware.

A new cluster does not protect the virtual machines that its hosts already have. Open *Virtual Machines*, right-click each one in the list, and choose *Settings*, then *Make highly available*. From then on, it is a role of the cluster, and can fail over.`,
  check: {
    question: 'HVNODE03 is repaired, and you add it as the third node. What should you do next?',
    answers: [
      {
        text: 'Validate the cluster, and keep the witness',
        feedback:
          'Since Windows Server 2012 R2, the cluster counts the vote of the witness only when it is needed.',
      },
      { text: 'Add a second witness', feedback: 'A cluster has one witness at most.' },
      {
        text: 'Remove the witness, because three is an odd number',
        feedback:
          'That was the advice for 2008. With 2025, the witness lets three nodes survive any two losses, one after the other.',
      },
    ],
  },
};
