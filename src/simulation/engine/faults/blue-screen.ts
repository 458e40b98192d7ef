import { crashHost } from '../hardware/host.ts';
import { timingOf } from '../kernel/timing.ts';
import { checkFaultHostOn } from './checks.ts';
import type { FaultRule } from './fault-rule.ts';
import { isInSetup } from '../hardware/host-power.ts';

/** F-01 with a reboot: a driver fails, and the host is back after its dump and its boot. */
export const blueScreen: FaultRule<'blueScreen'> = {
  // Windows runs during Setup, so it can stop with an error, which ends Setup (R-2001).
  check: (world, { host }) => (isInSetup(world.hosts[host]) ? null : checkFaultHostOn(world, host)),
  inject: (ctx, { host }, cause) =>
    crashHost(
      ctx,
      host,
      { code: '0xD1', why: 'a driver failed', dumpMs: timingOf(ctx.world).memoryDump },
      cause,
    ),
  heal: () => {},
};
