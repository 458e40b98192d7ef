/** Refusals of rolling updates. */
import type { RefusalInfo } from './refusal-info.ts';

export const updateRefusals = {
  'update-in-progress': {
    title: 'The cluster is being updated',
    reason: 'An update of {cluster} is in progress.',
    next: 'Wait until the update has finished.',
  },
  'no-updates': {
    title: 'No updates are needed',
    reason:
      'The nodes of {cluster} have all updates that WSUS offers. The next ones are published in {days|day|days}.',
    next: '',
  },
  'cluster-not-whole': {
    title: 'The cluster cannot spare a node',
    reason: 'No node of {cluster} can be taken out for updates, because {why}.',
    next: 'Bring all nodes into service, with a vote to spare. Then update the cluster.',
  },
  'node-cannot-be-emptied': {
    title: 'A node cannot be emptied',
    reason: '{host} cannot be emptied for its updates. {why}.',
    next: 'Shut down {vm} or remove what keeps it on {host}, then update the cluster.',
  },
} as const satisfies Record<string, RefusalInfo>;
