/** Refusals that concern hosts, their networks, jobs, faults, domain controllers and DNS servers. */
import type { RefusalInfo } from './refusal-info.ts';

export const hostRefusals = {
  'unknown-host': {
    title: 'No such host',
    reason: 'There is no host {id} in this datacenter.',
    next: 'Choose a host from the Hosts view.',
  },
  'unknown-network': {
    title: 'No such network',
    reason: 'There is no network {id} in this datacenter.',
    next: 'Choose a network that one of the hosts is connected to.',
  },
  'no-such-adapter': {
    title: 'No adapter on this network',
    reason: '{host} has no network adapter on {network}.',
    next: 'Choose a network that {host} is connected to.',
  },
  'no-such-port': {
    title: 'No such adapter',
    reason: '{host} has {count} on {network}.',
    next: 'Choose one of its adapters, or all of them.',
  },
  'same-host': {
    title: 'Node chosen twice',
    reason: '{host} is chosen twice.',
    next: 'Choose each node only once.',
  },
  'nobody-to-part-from': {
    title: 'No nodes on the other side',
    reason: '{host} is the first node of {cluster}, so there are no nodes on the other side of the trunk.',
    next: 'Choose another node. That node and all nodes after it are then cut off from the nodes before it.',
  },
  'nobody-named': {
    title: 'No nodes chosen',
    reason: 'The list of nodes is empty.',
    next: 'Add the nodes on one side of the split.',
  },
  'nobody-left': {
    title: 'No nodes on the other side',
    reason: 'Every node of {cluster} is in the list, so there is no other side.',
    next: 'Remove the nodes of the other side from the list.',
  },
  'unknown-server': {
    title: 'No such server',
    reason: 'There is no domain controller or DNS server {id} in this datacenter.',
    next: 'Choose one of the domain controllers or DNS servers of this datacenter.',
  },
  'server-has-no-role': {
    title: 'The server does not run this service',
    reason: '{server} does not run {role}.',
    next: 'Choose a server that runs this service.',
  },
  'unknown-fault': {
    title: 'No such fault',
    reason: 'Fault {id} is not active. It may already have been healed.',
    next: 'Choose a fault from the list of active faults.',
  },
  'nothing-to-heal': {
    title: 'Nothing to heal',
    reason: 'There are no active faults.',
    next: '',
  },
  'unknown-job': {
    title: 'No such job',
    reason: 'There is no job {job}. Old jobs are deleted automatically.',
    next: 'Choose a job from the Jobs view.',
  },
  'job-has-ended': {
    title: 'The job has finished',
    reason: 'Job {job} has already finished. Its status is {state}.',
    next: 'Check the virtual machine or host that the job changed.',
  },
  'job-not-stoppable': {
    title: 'The job cannot be canceled',
    reason: 'Job {job} ({what}) cannot be canceled.',
    next: 'Wait until it finishes, then reverse the change.',
  },
  'host-already-off': {
    title: 'Already off',
    reason: '{host} is already powered off.',
    next: 'Choose a host that is on.',
  },
  'host-still-on': {
    title: 'The host is on',
    reason: '{host} is on. Another version of Windows Server can be installed only while it is off.',
    next: 'Shut down {host} first.',
  },
  'no-directory': {
    title: 'No domain controller available',
    reason: 'No domain controller{used} responds, so the computer account of {host} cannot be verified.',
    next: 'Start {controller}, then try again.',
  },
  'fault-in-the-way': {
    title: 'An active fault prevents this',
    reason:
      'The fault "{fault}" is active in {cluster}. It splits the cluster by the order of its nodes, so nodes cannot be added or evicted now.',
    next: 'Heal the fault first.',
  },
  'host-going-down': {
    title: 'The host is shutting down',
    reason: '{host} is shutting down.',
    next: 'Wait until it is off, then start it.',
  },
  'host-not-off': {
    title: 'The host is not off',
    reason: '{host} is {state}. Only a host that is off can be started.',
    next: '',
  },
  'host-has-no-power': {
    title: 'No power',
    reason: '{host} has no power because the fault "{fault}" is active.',
    next: 'Restore power to {host}.',
  },
  'host-not-on': {
    title: 'The host is not on',
    reason: '{host} is {state}. This requires a host that is on.',
    next: 'Start {host}, or wait until it has booted.',
  },
  'no-core-parking': {
    title: 'Core Parking is not supported',
    reason:
      '{host} runs {os}, so its power plan has no effect on its processors. Core Parking requires Windows Server 2008 R2 or later.',
    next: 'Choose a node of a cluster with 2008 R2 or later.',
  },
  'same-power-plan': {
    title: 'No changes',
    reason: '{host} already uses the {plan} power plan.',
    next: 'Choose the other power plan.',
  },
  'in-maintenance-mode': {
    title: 'Already in maintenance mode',
    reason: '{host} is already in maintenance mode.',
    next: 'Stop maintenance mode when the work on the host is finished.',
  },
  'not-in-maintenance-mode': {
    title: 'Not in maintenance mode',
    reason: '{host} is not in maintenance mode.',
    next: '',
  },
  'maintenance-mode-starts': {
    title: 'Entering maintenance mode',
    reason: '{host} is entering maintenance mode. Its virtual machines are still being migrated or saved.',
    next: 'Wait until the job has finished. The Jobs view shows its progress.',
  },
  'node-evacuating': {
    title: 'The node is being evacuated',
    reason: 'The virtual machines of {host} are moving to other nodes.',
    next: 'Wait until the job has finished, or resume the node to stop the evacuation.',
  },
  'no-live-migration': {
    title: 'Live migration is not supported',
    reason:
      '{host} is not a node of a cluster with Windows Server 2008 R2 or later, so live migration is not available.',
    next: 'Save the state of its virtual machines instead. Those in a cluster can also be moved with quick migration first.',
  },
  'fault-already-active': {
    title: 'Already active',
    reason: 'This fault is already active on {subject}.',
    next: 'Heal the active fault first.',
  },
} as const satisfies Record<string, RefusalInfo>;
