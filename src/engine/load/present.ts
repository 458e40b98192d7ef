/** The load of virtual machines and hosts in their present state. */
import type { HostId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import { hostLoad, momentsOf, type Load, type Moment } from '../../domain/utilisation.ts';
import type { ReadWorld } from '../kernel/context.ts';

export const momentsIn = ({ datacenter, seed, timing }: ReadWorld): ((at: SimMs) => Moment) =>
  momentsOf({ startsAt: datacenter.startsAt, seed, timing });

export const momentNow = (world: ReadWorld): Moment => momentsIn(world)(world.now);

export const loadOfHost = (world: ReadWorld, id: HostId, moment: Moment): Load => {
  const host = world.hosts[id];
  const machines = host.vms.map((vm) => world.vms[vm]);
  return hostLoad(host, machines, moment);
};
