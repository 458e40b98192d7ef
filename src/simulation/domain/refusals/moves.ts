/** Refusals of moving a virtual machine with its files. */
import type { RefusalInfo } from './refusal-info.ts';

export const moveRefusals = {
  'move-within-cluster': {
    title: 'No files need to move',
    reason: '{host} is a node of {cluster}, which already has the storage of {vm}.',
    next: 'Use quick migration or live migration instead.',
  },
  'move-lacks-memory': {
    title: 'Not enough memory',
    reason: '{vm} needs {needMB} MB, but {host} has only {freeMB} MB free.',
    next: 'Choose another host, or stop a virtual machine on {host}.',
  },
  'move-target-unfit': {
    title: 'The host cannot run the virtual machine',
    reason: '{vm} cannot move there: {why}.',
    next: 'Choose another host.',
  },
  'move-needs-network': {
    title: 'The hosts cannot communicate',
    reason: '{from} and {host} have no working network in common.',
    next: 'Choose another host, or heal the fault of the network.',
  },
  'move-pass-through': {
    title: 'A pass-through disk cannot be copied',
    reason: '{vm} uses {lun} as a pass-through disk, which has no file to copy.',
    next: 'Choose a SAN transfer to another host.',
  },
  'move-no-san': {
    title: 'A SAN transfer is not possible',
    reason: 'The storage of {vm} cannot move over the SAN: {why}.',
    next: 'Choose a network transfer.',
  },
  'move-two-luns': {
    title: 'Two {LUN}s were chosen',
    reason: 'The files of {vm} go either to an existing {LUN} or to a new one.',
    next: 'Choose one of the two.',
  },
  'move-lun-unfit': {
    title: 'The {LUN} cannot be used',
    reason: '{lun} cannot receive the files of {vm}: {why}.',
    next: 'Choose another {LUN}, or create a new one.',
  },
  'move-lacks-space': {
    title: 'Not enough space',
    reason: '{vm} needs {needGB} GB, but {lun} has only {freeGB} GB free.',
    next: 'Choose a larger {LUN}.',
  },
} as const satisfies Record<string, RefusalInfo>;
