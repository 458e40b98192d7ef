/** Refusals of actions on PRO tips. */
import type { RefusalInfo } from './refusal-info.ts';

export const proRefusals = {
  'no-such-tip': {
    title: 'There is no such PRO tip',
    reason:
      'No open PRO tip matches. A tip appears once its condition has lasted for some minutes, and ends with it.',
    next: 'Check the list of PRO tips.',
  },
  'tip-in-progress': {
    title: 'The PRO tip is being implemented',
    reason: 'Job {job} is already implementing this PRO tip.',
    next: 'Wait until the job has finished.',
  },
  'tip-without-action': {
    title: 'The PRO tip cannot be implemented',
    reason: 'VMM has no action for this PRO tip. {advice}.',
    next: '',
  },
} as const satisfies Record<string, RefusalInfo>;
