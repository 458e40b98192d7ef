/** Refusals of creating, presenting, extending and deleting LUNs. */
import type { RefusalInfo } from './refusal-info.ts';

export const lunRefusals = {
  'no-array': {
    title: 'No storage array',
    reason: 'This datacenter has no storage array on which a LUN could be created.',
    next: 'Add an array to the datacenter file.',
  },
  'lun-name-taken': {
    title: 'The name is in use',
    reason: 'There is already a {LUN} named {lun}.',
    next: 'Enter another name, such as {free}.',
  },
  'array-full': {
    title: 'Not enough space on the array',
    reason: '{array} has {freeGB} GB that no {LUN} uses, but {needGB} GB are needed.',
    next: 'Enter a smaller size, or delete a {LUN} that is no longer needed.',
  },
  'too-many-luns': {
    title: 'Too many {LUN}s',
    reason: '{array} already has {most} {LUN}s, the maximum for an array.',
    next: 'Choose another array, or delete a {LUN} that is no longer needed.',
  },
  'volume-needs-r2': {
    title: 'Cluster Shared Volumes need 2008 R2 or later',
    reason: '{cluster} runs Windows Server 2008, which has no Cluster Shared Volumes.',
    next: 'Use a plain {LUN} for each virtual machine.',
  },
  'volume-needs-cluster': {
    title: 'A shared volume needs a cluster',
    reason: 'A shared volume is mounted by all nodes of a cluster, but no cluster was chosen.',
    next: 'Choose a cluster, or use a plain {LUN}.',
  },
  'array-without-reservations': {
    title: 'The array cannot be used by a cluster',
    reason:
      '{array} does not support SCSI-3 persistent reservations, which {cluster} needs to protect its disks.',
    next: 'Choose another array, or update the firmware of {array}.',
  },
  'array-not-reached': {
    title: 'The storage cannot be reached',
    reason: '{host} cannot reach {what}.',
    next: 'Check that {host} is on and that its storage paths work. A host reaches only the arrays of its own site.',
  },
  'no-sas-port': {
    title: 'No SAS port is left',
    reason: '{array} has four SAS ports, and none is left for {host}.',
    next: 'Choose another array, or a host that is already connected to {array}.',
  },
  'no-node-for-disk': {
    title: 'No node can own the disk',
    reason: 'No node of {cluster} is Up and staying in the cluster.',
    next: 'Resume or start a node of {cluster} first.',
  },
  'two-owners': {
    title: 'A cluster and a host',
    reason:
      'A {LUN} is presented either to a cluster or to a single host, because two owners would corrupt its volume.',
    next: 'Choose one of the two.',
  },
  'already-presented': {
    title: 'No changes',
    reason: '{lun} is already presented to {to}.',
    next: 'Choose another cluster or host.',
  },
  'lun-not-empty': {
    title: 'The {LUN} is in use',
    reason: '{lun} is used by {user}.',
    next: 'Choose an unused {LUN}, or move the virtual machines on {lun} to another {LUN} first.',
  },
  'lun-has-fault': {
    title: 'The {LUN} has a fault',
    reason: 'The fault "{fault}" is active on {lun}.',
    next: 'Heal the fault first.',
  },
  'letters-used-up': {
    title: 'No drive letter is left',
    reason: 'All {most} drive letters are in use.',
    next: 'Choose a mount point or the GUID path.',
  },
  'letter-needs-owner': {
    title: 'The {LUN} cannot have a drive letter',
    reason: 'A drive letter needs a cluster or host, and a Cluster Shared Volume has a folder instead.',
    next: 'Choose the GUID path, or present the {LUN} as a plain disk.',
  },
  'two-paths': {
    title: 'A drive letter and a mount point',
    reason: 'A {LUN} gets either a drive letter or a mount point.',
    next: 'Choose one of the two.',
  },
  'not-a-root-disk': {
    title: 'The disk cannot hold a mount point',
    reason: '{root} is not a plain disk with the files of a highly available virtual machine.',
    next: 'Choose another disk, or the GUID path.',
  },
  'root-of-other-owner': {
    title: 'The mount point is in another group',
    reason:
      'A disk that is mounted on {root} joins its group, so it must be a plain, clustered disk of {cluster}.',
    next: 'Choose another disk, or the GUID path.',
  },
  'root-on-other-node': {
    title: 'The mount point is on another node',
    reason: '{vm} would join the group of {root}, which {host} does not own.',
    next: 'Choose the node that owns {root}, or another disk.',
  },
  'choice-needs-new-lun': {
    title: 'The {LUN} already exists',
    reason: 'A path or a kind of volume can be chosen only for a new {LUN}.',
    next: 'Choose a new {LUN}, or leave this choice out.',
  },
  'not-for-pass-through': {
    title: 'The {LUN} cannot be passed through',
    reason: '{vm} cannot boot from {lun}: {why}.',
    next: 'Choose a blank disk as the source, and an empty {LUN} that nothing uses.',
  },
  'not-a-shared-volume': {
    title: 'Not a Cluster Shared Volume',
    reason: 'No cluster uses {lun} as a Cluster Shared Volume.',
    next: 'Choose a Cluster Shared Volume.',
  },
  'volume-in-maintenance': {
    title: 'The volume is in maintenance mode',
    reason: '{lun} is in maintenance mode, or is entering it.',
    next: 'Turn off maintenance for {lun} first.',
  },
  'volume-not-in-maintenance': {
    title: 'No changes',
    reason: '{lun} is not in maintenance mode.',
    next: 'Choose a volume that is in maintenance mode.',
  },
  'lun-not-larger': {
    title: 'A {LUN} can only grow',
    reason: '{lun} already has {sizeMB} MB.',
    next: 'Enter a larger size.',
  },
} as const satisfies Record<string, RefusalInfo>;
