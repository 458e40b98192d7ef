/**
 * F-44: a host is installed with a different version of Windows Server. This has no effect until its cluster service
 * starts.
 */
import { refuseFault, type FaultRule } from './fault-rule.ts';

export const mixedVersionJoin: FaultRule<'mixedVersionJoin'> = {
  check: (world, { host }) => {
    const { name, power } = world.hosts[host];
    return power.kind === 'on' ? refuseFault('host-still-on', 'host', { host: name }) : null;
  },
  inject: (ctx, { host }) => {
    ctx.edit('hosts', host).otherOs = true;
  },
  heal: (ctx, { host }) => {
    ctx.edit('hosts', host).otherOs = false;
  },
};
