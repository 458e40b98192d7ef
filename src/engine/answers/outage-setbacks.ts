/** The other faults that hit a virtual machine while it was unavailable. They can cost its memory, and most of the time. */
import type { Fact, FactName } from '../../domain/facts.ts';
import type { LunId, VmId } from '../../domain/ids.ts';
import { faultOf } from '../../domain/outages/outage-cause.ts';
import type { Outage } from '../../domain/records/virtual-machines.ts';
import type { SimMs } from '../../domain/units.ts';
import { allFacts, chainOf } from '../kernel/history.ts';
import type { World } from '../kernel/world.ts';

/** Each of these would have begun an outage. */
const BLOWS: ReadonlySet<FactName> = new Set([
  'vmDied',
  'vmTerminated',
  'vmWorkerCrashed',
  'vmPausedCritical',
  'vmPausedWithoutStorage',
  'vmWithoutLink',
  'guestStopped',
  'guestHung',
  'applicationCrashed',
]);

/** Before a failover to its replica, it was on the LUNs of what is now the other copy. */
const lunsAt = ({ vms }: World, vm: VmId, at: SimMs): readonly LunId[] => {
  if (!Object.hasOwn(vms, vm)) return [];
  const { luns, replica } = vms[vm];
  return replica?.lastFailover && replica.lastFailover.at > at ? replica.machine.luns : luns;
};

/** A virtual machine that is off has no event when it loses these, but cannot start without them. */
export const takesGround = (world: World, fact: Fact, vm: VmId, at: SimMs): boolean => {
  const [{ luns }, own] = [world, lunsAt(world, vm, at)];
  if (faultOf(fact) === 'lunLost') return own.includes(fact.ids.lun!);
  return faultOf(fact) === 'sitePowerLoss' || own.some((id) => luns[id].array === fact.ids.array);
};

const readHistory = ({ history }: World) => {
  const facts = allFacts(history);
  return {
    blows: Map.groupBy(
      facts.filter(({ kind }) => BLOWS.has(kind)),
      ({ ids }) => ids.vm,
    ),
    losses: facts.filter((fact) => ['lunLost', 'arrayDown', 'sitePowerLoss'].includes(faultOf(fact) ?? '')),
  };
};

/** Returns a function that finds the events that injected them, in order, without those that are `named` already. */
export const setbacksIn = (world: World) => {
  let known: ReturnType<typeof readHistory> | undefined;
  return ({ vm, because, endedBy, planned }: Outage & { vm: VmId }, named: readonly Fact[]): Fact[] => {
    if (planned) return [];
    const { blows, losses } = (known ??= readHistory(world));
    const isDuring = ({ id }: Fact) => because < id && id < (endedBy ?? Infinity);
    const faults = [
      ...(blows.get(vm) ?? []).filter(isDuring).map(({ id }) => chainOf(world.history, id)[0]),
      ...named
        .filter((it) => it.kind === 'quorumLost')
        .map(({ id }) => chainOf(world.history, id)[0])
        .filter(isDuring),
      ...losses.filter((fact) => isDuring(fact) && takesGround(world, fact, vm, fact.at)),
    ].filter((fact) => faultOf(fact) && !named.includes(fact));
    return [...new Set(faults)].sort((a, b) => a.id - b.id);
  };
};
