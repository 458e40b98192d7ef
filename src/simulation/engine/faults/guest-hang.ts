import { endGuestHang, hang } from '../hyperv/inside.ts';
import { checkGuestRuns } from './vm-checks.ts';
import type { FaultRule } from './fault-rule.ts';

/** F-27: lasts until the virtual machine is reset or loses its memory. */
export const guestHang: FaultRule<'guestHang'> = {
  check: (world, { vm }) => checkGuestRuns(world, vm),
  inject: (ctx, { vm }, cause) => hang(ctx, vm, cause),
  heal: (ctx, { vm }, cause) => endGuestHang(ctx, vm, cause),
};
