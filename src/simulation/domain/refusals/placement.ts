/** Refusals that concern the settings of placement and money. */
import type { RefusalInfo } from './refusal-info.ts';

export const placementRefusals = {
  'no-placement-weight': {
    title: 'No resource is rated',
    reason: 'The importance of all four resources is 0, so hosts could not be rated.',
    next: 'Enter an importance of 1 or more for at least one resource.',
  },
  'bad-figure': { title: 'Out of range', reason: '{what} must be {needed}.', next: 'Enter another value.' },
} as const satisfies Record<string, RefusalInfo>;
