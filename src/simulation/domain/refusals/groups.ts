/** Refusals that concern services and applications, and their resources. */
import type { RefusalInfo } from './refusal-info.ts';

export const groupRefusals = {
  'no-quorum': {
    title: 'The cluster is down',
    reason: '{cluster} {why}.',
    next: 'Use the recovery plan on the Overview to start the cluster, then try again.',
  },
  'no-directory-to-form': {
    title: 'No domain controller responds',
    reason:
      'Enough nodes of {cluster} are on, but they cannot form the cluster because no domain controller responds (event 1092).',
    next: 'Start a domain controller outside {cluster}, or start the directory service on one that is running. The nodes try again every minute.',
  },
  'unknown-group': {
    title: 'No such service or application',
    reason: 'There is no service or application {id} in this datacenter.',
    next: 'Choose one of the services and applications of a cluster.',
  },
  'unknown-resource': {
    title: 'No such resource',
    reason: 'There is no resource {id} in this datacenter.',
    next: 'Choose one of the resources of a service or application.',
  },
  'resource-not-online': {
    title: 'Not Online',
    reason:
      '{resource} is {state}, and the cluster checks the health of resources only while they are Online.',
    next: 'Bring {resource} online first.',
  },
  'not-a-vm-group': {
    title: 'Managed by the cluster',
    reason: '{group} belongs to the cluster itself and cannot be configured.',
    next: 'Choose the service or application of a virtual machine, or one of its resources.',
  },
  'owner-twice': {
    title: 'Node listed twice',
    reason: '{host} is in the list twice.',
    next: 'Remove one of the two entries.',
  },
  'no-possible-owner': {
    title: 'No possible owner',
    reason: '{resource} needs at least one possible owner, or it cannot come online on any node.',
    next: 'Add at least one node, or choose all nodes.',
  },
  'owner-must-stay-possible': {
    title: 'The owner node is not in the list',
    reason: '{resource} is {state} on {host}, which is not in the new list of possible owners.',
    next: 'Move {group} to a node in the list, take {group} offline, or add {host} to the list.',
  },
  'nothing-to-change': {
    title: 'No changes',
    reason: '{what} already has these settings.',
    next: 'Change at least one setting.',
  },
  'operation-pending': {
    title: 'Another operation is in progress',
    reason: '{group} is {state}. That operation must finish first.',
    next: 'Wait until the operation has finished, then try again.',
  },
  'group-not-online': {
    title: 'Not Online',
    reason: '{group} is {state}. Only a service or application that is completely Online can be migrated.',
    next: 'Bring {group} online first, or move it instead. Resources that are Offline will stay Offline.',
  },
  'already-there': {
    title: 'Already on this node',
    reason: '{vm} is already on {host}.',
    next: 'Choose another node.',
  },
  'target-not-in-cluster': {
    title: 'Not a node of this cluster',
    reason: '{host} is not a node of {cluster}.',
    next: 'Choose a node of {cluster}.',
  },
  'target-down': {
    title: 'The node is not Up',
    reason: '{host} is {state}.',
    next: 'Choose a node that is Up.',
  },
  'target-in-maintenance': {
    title: 'The host is in maintenance mode',
    reason: '{host} is in maintenance mode or entering it, so no virtual machine can be placed on it.',
    next: 'Choose another node, or stop maintenance mode on {host}.',
  },
  'target-paused': {
    title: 'The node is paused',
    reason: '{host} is Paused, so nothing can be moved to it or started on it.',
    next: 'Resume {host}, or choose another node.',
  },
  'target-not-possible-owner': {
    title: 'Not a possible owner',
    reason: '{host} is not a possible owner of {group}.',
    next: 'Choose a possible owner of {group}.',
  },
  'target-leaving': {
    title: 'The cluster service is stopping',
    reason:
      'The cluster service on {host} is stopping, so nothing can be moved to this node or started on it.',
    next: 'Choose another node, or wait until the cluster service on {host} has stopped and start it again.',
  },
  'no-eligible-node': {
    title: 'No suitable node',
    reason: 'No other node can take {group}: {reasons}.',
    next: 'Start, resume or repair one of its possible owners, or add a possible owner, then try again.',
  },
  'group-is-online': {
    title: 'Already Online',
    reason: '{group} is already Online.',
    next: '',
  },
  'group-is-offline': {
    title: 'Already Offline',
    reason: '{group} is already Offline.',
    next: '',
  },
  'volume-serves': {
    title: 'The volume is in use',
    reason:
      '{count|virtual machine is|virtual machines are} running from {group} on the nodes of the cluster. Taking the volume offline would make all files on it unavailable.',
    next: 'Shut down or save every virtual machine on the volume first, or move the volume to another coordinator node.',
  },
  'owner-cannot-start': {
    title: 'The owner node cannot start the group',
    reason: '{group} is owned by {host}, which is {state} and cannot start it.',
    next: 'Move {group} to a possible owner that is Up. If {host} is Paused, you can resume it instead.',
  },
} as const satisfies Record<string, RefusalInfo>;
