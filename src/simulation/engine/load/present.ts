/** The load of virtual machines and hosts in their present state. */
import type { HostId } from '../../domain/ids.ts';
import type { SimMs } from '../../domain/units.ts';
import { hostLoad, loadMomentsOf, type Load, type LoadMoment } from '../../domain/load/utilization.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { growthAt } from './growth.ts';

export const momentsIn = (world: ReadWorld): ((at: SimMs) => LoadMoment) => {
  const momentAt = loadMomentsOf({
    startsAt: world.datacenter.startsAt,
    seed: world.seed,
    timing: world.timing,
  });
  return world.customers ? (at) => ({ ...momentAt(at), growth: growthAt(world, at) }) : momentAt;
};

export const momentNow = (world: ReadWorld): LoadMoment => momentsIn(world)(world.now);

export const loadOfHost = (world: ReadWorld, id: HostId, moment: LoadMoment): Load => {
  const host = world.hosts[id];
  const machines = host.vms.map((vm) => world.vms[vm]);
  return hostLoad(host, machines, moment);
};
