/** A plan must not race with the cluster: a periodic retry helps only if the repair finished before it. */
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import type { World } from '../../kernel/world.ts';

/**
 * Returns the delay with which steps miss all retries that are due until a minute after `backAt`, or 0 if there are
 * none.
 */
export const delayPastRetries = ({ groups, resources, now }: World, backAt: SimMs): SimMs =>
  [...Object.values(groups), ...Object.values(resources)].reduce(
    (longest, { retryAt }) =>
      retryAt !== null && retryAt <= backAt + MINUTE
        ? Math.max(longest, retryAt + 2 * MINUTE - now)
        : longest,
    0,
  );

export const delayedBy = <Step extends { at: SimMs }>(steps: readonly Step[], ms: SimMs): Step[] =>
  steps.map((step) => ({ ...step, at: step.at + ms }));
