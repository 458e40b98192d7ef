/** Refusals of the actions that set up hosts, host groups and clusters. */
import type { RefusalInfo } from './refusal-info.ts';

export const infrastructureRefusals = {
  'same-heartbeat': {
    title: 'No changes',
    reason: '{cluster} already has these heartbeat settings.',
    next: 'Enter another delay or threshold.',
  },
  'same-network-role': {
    title: 'No changes',
    reason: 'The role of {network} is already "{role}".',
    next: 'Choose another role.',
  },
  'network-for-guests': {
    title: 'A network for virtual machines',
    reason:
      '{network} is dedicated to virtual machines. The hosts have no IP address on it, so a cluster cannot use it.',
    next: 'Choose another network.',
  },
  'network-has-address': {
    title: 'The cluster IP address needs this network',
    reason: 'The IP address of {cluster} is on {network}, so clients must be allowed to use this network.',
    next: 'Choose another network.',
  },
  'last-cluster-network': {
    title: 'The last cluster network',
    reason: '{network} is the last working network over which {host} can exchange heartbeats with {other}.',
    next: 'Restore another cluster network, or change the role of one that is not used, then try again.',
  },
} as const satisfies Record<string, RefusalInfo>;
