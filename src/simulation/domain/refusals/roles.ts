/** Refusals that concern sets and affinity. */
import type { RefusalInfo } from './refusal-info.ts';

export const roleRefusals = {
  'set-needs-itself': {
    title: 'Sets would wait for each other',
    reason: 'The set {set} would have to start before itself.',
    next: 'Remove one of the sets that start first.',
  },
  'target-breaks-affinity': {
    title: 'Roles must stay apart',
    reason: '{group} must be kept apart from {other}, so it cannot run on {host}.',
    next: 'Choose another node.',
  },
} as const satisfies Record<string, RefusalInfo>;
