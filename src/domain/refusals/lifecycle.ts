/** Refusals to change or delete a virtual machine. */
import type { RefusalInfo } from './refusal-info.ts';

export const lifecycleRefusals = {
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
