/** Refusals that concern changes to the memory of a virtual machine. */
import type { RefusalInfo } from './refusal-info.ts';

export const memoryRefusals = {
  'dynamic-memory-needs-r2': {
    title: 'Dynamic Memory is not supported',
    reason: '{where}. Dynamic Memory requires Windows Server 2008 R2 Service Pack 1 or later.',
    next: 'Choose static memory, or choose a virtual machine in a cluster with 2008 R2 or later.',
  },
  'memory-is-dynamic': {
    title: 'The virtual machine has Dynamic Memory',
    reason: '{vm} has Dynamic Memory. This fault is simulated only for static memory.',
    next: 'Choose a virtual machine with static memory, or use up memory on the host of {vm}.',
  },
  'memory-in-use': {
    title: 'The memory is in use',
    reason: '{vm} is {state}. {why}.',
    next: 'Shut down {vm} first. If it has a saved state, discard it, or start {vm} before you shut it down.',
  },
  'memory-does-not-fit': {
    title: 'The memory cannot be changed to this amount',
    reason: '{vm} cannot get {value} MB while it is running, because {why}.',
    next: 'Enter another amount, or shut down {vm} first.',
  },
  'memory-has-checkpoints': {
    title: 'The virtual machine has checkpoints',
    reason:
      '{vm} has {count|checkpoint|checkpoints}. Until all checkpoints are removed, the amount and the type of its memory cannot be changed.',
    next: 'Remove all checkpoints first.',
  },
} as const satisfies Record<string, RefusalInfo>;
