/** Refusals of replication between arrays. */
import type { RefusalInfo } from './refusal-info.ts';

export const dataProtectionRefusals = {
  'not-replicated': {
    title: 'The array is not replicated',
    reason: '{array} takes part in no replication.',
    next: 'Choose another array, or add "replication" to this one in the datacenter file.',
  },
  'replication-not-suspended': {
    title: 'The replication is not suspended',
    reason: '{array} already replicates to {target}, and catches up automatically.',
    next: '',
  },
  'replication-cannot-send': {
    title: 'The arrays cannot reach each other',
    reason: '{array} cannot send to {target}, because {why}.',
    next: 'Heal the fault, then resynchronize.',
  },
} as const satisfies Record<string, RefusalInfo>;
