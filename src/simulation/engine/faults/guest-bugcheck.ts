import { hang, crashGuest } from '../hyperv/inside.ts';
import { checkGuestRuns } from './vm-checks.ts';
import type { FaultRule } from './fault-rule.ts';

/**
 * F-26: a stop error in a guest. With automatic restart, as servers are configured, the guest reboots; otherwise it
 * hangs until reset, like F-27.
 */
export const guestBugcheck: FaultRule<'guestBugcheck'> = {
  check: (world, { vm }) => checkGuestRuns(world, vm),
  inject: (ctx, { vm, autoReboot }, cause) => {
    ctx.edit('vms', vm).stopErrorAt = ctx.world.now;
    if (autoReboot) crashGuest(ctx, vm, cause);
    else hang(ctx, vm, cause, 'guestStopped');
  },
  heal: () => {},
};
