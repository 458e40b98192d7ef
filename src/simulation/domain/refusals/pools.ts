/** Refusals that concern Storage Spaces Direct. */
import type { RefusalInfo } from './refusal-info.ts';

export const poolRefusals = {
  'space-repairing': {
    title: 'The storage is still being repaired',
    reason: 'No server can be taken out of service, because {why} (error 5987).',
    next: 'Wait until the storage jobs have finished.',
  },
  'space-degraded': {
    title: 'A volume is degraded',
    reason: 'No server can be taken out of service, because {why} (error 5987).',
    next: 'Bring back the missing server or drive, and wait until the storage jobs have finished.',
  },
  'host-without-pool': {
    title: 'No storage pool',
    reason: '{host} has no drives in a storage pool.',
    next: 'Choose a node of a cluster with Storage Spaces Direct.',
  },
  'array-is-no-pool': {
    title: 'Not a storage pool',
    reason: '{array} is a storage array, not a pool of Storage Spaces Direct.',
    next: '',
  },
  'pool-server-away': {
    title: 'The pool cannot reach the server',
    reason: '{host} is not a member of a running cluster.',
    next: 'Start the host and its cluster service.',
  },
  'no-working-drive': {
    title: 'No such drive',
    reason: '{host} has no working {what} drive.',
    next: '',
  },
  'no-drive-bay': {
    title: 'No free drive bay',
    reason: '{host} already has {drives} capacity drives, the most that can be simulated.',
    next: 'Add a node to the cluster instead.',
  },
  'in-storage-maintenance': {
    title: 'Already in storage maintenance mode',
    reason: 'The drives of {host} are already in storage maintenance mode.',
    next: '',
  },
  'not-in-storage-maintenance': {
    title: 'Not in storage maintenance mode',
    reason: 'The drives of {host} are not in storage maintenance mode.',
    next: '',
  },
  'drained-with-storage': {
    title: 'The node is being drained',
    reason:
      'The drives of {host} are in storage maintenance mode because the node is being drained or updated.',
    next: 'Wait until that job has finished.',
  },
  'drives-in-pool': {
    title: 'The drives belong to a pool',
    reason: '{host} was evicted, but its drives still belong to {pool}.',
    next: 'Add the host to {cluster} again.',
  },
  'not-for-pool': {
    title: 'Not possible with Storage Spaces Direct',
    reason: 'The storage pool {pool} cannot {what}.',
    next: '',
  },
  'fault-not-of-pool': {
    title: 'Not a fault of a storage pool',
    reason: '{pool} consists of the drives in its servers. It has no array, controllers or storage paths.',
    next: 'Fail a drive, a server or a cluster network instead.',
  },
  'pool-is-full': {
    title: 'The pool is full',
    reason: '{pool} has no unallocated space.',
    next: '',
  },
  'pool-without-quorum': {
    title: 'The pool is offline',
    reason: '{pool} has no quorum, so it cannot be changed.',
    next: 'Start the servers that are missing.',
  },
  'pool-lacks-space': {
    title: 'Not enough space in the pool',
    reason: '{pool} has room for {freeGB} GB with this resiliency, but {needGB} GB are needed.',
    next: 'Choose a smaller size, or add drives or a node.',
  },
  'pool-volume-is-shared': {
    title: 'Volumes of a pool are shared volumes',
    reason: 'A volume of {pool} can only be a Cluster Shared Volume of {cluster}.',
    next: 'Create the volume for that cluster, as a Cluster Shared Volume.',
  },
  'cluster-has-pool': {
    title: 'The cluster uses Storage Spaces Direct',
    reason: '{name} keeps its data in {pool}, and is not connected to an array.',
    next: 'Create a volume in the pool instead.',
  },
  'resiliency-not-offered': {
    title: 'This resiliency is not possible',
    reason: '{resiliency} {why}.',
    next: 'Choose another resiliency.',
  },
} as const satisfies Record<string, RefusalInfo>;

const REACH = 'Check that {host} is a running node, and that the volume is online in the Storage view.';

/** The next steps for a storage pool, which replace those that apply only to an array. */
export const NEXT_IN_POOL: Partial<Record<string, string>> = {
  'array-not-reached': REACH,
  'disk-not-mounted': REACH,
  'files-not-reached': REACH,
  'too-many-luns': 'Choose an existing volume, or delete one that is no longer needed.',
};
