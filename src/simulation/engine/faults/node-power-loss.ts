import type { CauseId, HostId } from '../../domain/ids.ts';
import { losePower, powerOn } from '../hardware/host.ts';
import { isSiteDark } from '../hardware/site-power.ts';
import type { Ctx } from '../kernel/context.ts';
import { refuseFault, type FaultRule } from './fault-rule.ts';

export const returnPower = (ctx: Ctx, host: HostId, cause: CauseId): void => {
  if (ctx.world.hosts[host].damage === 'attacked') return;
  if (!isSiteDark(ctx.world, ctx.world.hosts[host].site)) return powerOn(ctx, host, cause);
  // From here on only the site's outage keeps the host off. When its power returns, the site starts the hosts that went
  // off during the outage.
  ctx.edit('hosts', host).power.since = ctx.world.now;
};

/** F-01 without an automatic reboot: the host stays off until its power is restored. */
export const nodePowerLoss: FaultRule<'nodePowerLoss'> = {
  check: (world, { host: id }) => {
    const host = world.hosts[id];
    return host.power.kind === 'off' ? refuseFault('host-already-off', 'host', { host: host.name }) : null;
  },
  inject: (ctx, fault, cause) => losePower(ctx, fault.host, cause),
  heal: (ctx, fault, cause) => returnPower(ctx, fault.host, cause),
};
