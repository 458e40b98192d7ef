/** Refusals to change or delete a virtual machine. */
import type { RefusalInfo } from './refusal-info.ts';

export const lifecycleRefusals = {
  'already-highly-available': {
    title: 'The virtual machine is already highly available',
    reason: '{vm} is already highly available.',
    next: '',
  },
  'host-not-clustered': {
    title: 'The host is not in a cluster',
    reason: '{vm} is on {host}, which is not a node of a cluster.',
    next: 'Add {host} to a cluster, or move {vm} to a cluster.',
  },
  'node-takes-no-group': {
    title: 'The node cannot take the virtual machine',
    reason: '{vm} is on {host}, which is {state} in its cluster.',
    next: 'Resume {host}, or wait until it is Up.',
  },
  'availability-needs-stop': {
    title: 'The virtual machine is in use',
    reason: '{vm} is {state}. High availability can be changed only while it is stopped or saved.',
    next: 'Save the state of {vm}, or shut it down.',
  },
  'companion-must-stop': {
    title: 'Another virtual machine uses the same LUN',
    reason: '{other} shares a LUN with {vm}, so both change together, but {other} is {state}.',
    next: 'Save the state of {other}, or shut it down.',
  },
  'vm-on-shared-volume': {
    title: 'The virtual machine is on a shared volume',
    reason: '{vm} has files on {lun}, which belongs to the cluster.',
    next: 'Move {vm} to its own LUN first.',
  },
  'vm-configuration-corrupt': {
    title: 'The configuration cannot be read',
    reason: 'The configuration file of {vm} is corrupt.',
    next: 'Heal that fault first.',
  },
  'vm-must-stop': {
    title: 'The virtual machine is in use',
    reason: '{vm} is {state}. Only a virtual machine that is stopped or saved can be deleted.',
    next: 'Shut down {vm} or turn it off first.',
  },
  'vm-is-guest-node': {
    title: 'The virtual machine is a node of a guest cluster',
    reason: '{vm} is a node of the guest cluster {guestCluster}, whose nodes are set by the datacenter file.',
    next: 'Remove {vm} from {guestCluster} in the datacenter file.',
  },
  'vm-is-last-server': {
    title: 'The clusters need this virtual machine',
    reason: '{vm} is the only {role} that the hosts use.',
    next: 'Add another server with this role to the datacenter file first.',
  },
} as const satisfies Record<string, RefusalInfo>;
