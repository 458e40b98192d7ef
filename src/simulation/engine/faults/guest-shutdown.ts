import { beginShutdownInside } from '../hyperv/inside.ts';
import { checkGuestAnswers } from './vm-checks.ts';
import type { FaultRule } from './fault-rule.ts';

/** F-28: a user shuts the guest down from inside, which the cluster treats as a failure. */
export const guestShutdown: FaultRule<'guestShutdown'> = {
  check: (world, { vm }) => checkGuestAnswers(world, vm),
  inject: (ctx, { vm }, cause) => beginShutdownInside(ctx, vm, cause),
  heal: () => {},
};
