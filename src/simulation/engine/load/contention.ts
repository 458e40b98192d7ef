/**
 * Calculates how much slower each virtual machine responds, now or in the past, and why. Slowdowns never delay
 * a rule.
 */
import type { ArrayId, HostId, VmId } from '../../domain/ids.ts';
import type { AppKey } from '../../domain/machines/guests.ts';
import { EMULATED_MBPS } from '../../domain/machines/integration.ts';
import { AT_REST, processorFactor, queueFactor, slowdownOf } from '../../domain/load/contention.ts';
import type { Slowdown, ResourceWait } from '../../domain/load/contention.ts';
import type { SimMs } from '../../domain/units.ts';
import { PARENT_LOAD } from '../../domain/load/utilization.ts';
import { runToCompletion, type Sliced } from '../../../lib/slices.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { mirrorOf, type MirrorLatency } from './mirror-latency.ts';
import {
  speedHistory,
  capacityOfArray,
  capacityOfPorts,
  type CapacityHistory,
  arraySpeedHistory,
} from './capacity.ts';
import { covers, demandAt, loadsAt, peakDemand, type Demand, type ResourceUser } from './demand.ts';
import { arrayAt, hasWorkload, cpuIntervalsOn, surgedIn, workloadOf } from './past.ts';
import { momentsIn } from './present.ts';
import { FULL_SPEED } from '../../domain/load/speed.ts';

export type Contention = {
  /** The slowdowns at an instant of the period. Hosts and arrays are calculated on demand. */
  at: (at: SimMs) => (vm: VmId) => Slowdown;
  /** How many times longer an I/O of an array takes than when it is idle. */
  diskFactorAt: (at: SimMs, array: ArrayId) => number;
  /** False only if the machine stays at or below this factor during the whole period, whatever the time of day. */
  canSlow: (vm: VmId, factor: number) => boolean;
};

/** A host, an array, or the emulated network adapter of a guest. */
type Resource = {
  users: ResourceUser[];
  capacity: CapacityHistory;
  speed: CapacityHistory;
  mirror?: MirrorLatency | null;
  waits: (demand: Demand, capacity: number, speedPercent: number, added?: number) => ResourceWait[];
};
/** An interval of activity (`spell`), with the resources that the machine waits for during it. */
type Stay = {
  spell: ResourceUser['spell'];
  app: AppKey;
  host: Resource;
  arrays: Resource[];
  adapter: Resource | null;
};

/** On a slowed component, a request takes longer even without a queue. */
const slowedTo = (speedPercent: number, wait: ResourceWait): ResourceWait =>
  speedPercent === FULL_SPEED
    ? wait
    : { factor: (wait.factor * FULL_SPEED) / speedPercent, by: { ...wait.by, speedPercent } };

const hostResource = (world: ReadWorld, host: HostId): Resource => ({
  users: [],
  capacity: capacityOfPorts(world, host),
  speed: speedHistory(world, world.hosts[host]),
  waits: ({ processors, networkMbps }, mbps, speedPercent) => {
    const { logicalCpus } = world.hosts[host];
    const delivered = logicalCpus * (speedPercent / FULL_SPEED);
    const [busy, sent] = [(processors + PARENT_LOAD.processors) / delivered, networkMbps / mbps];
    return [
      slowedTo(speedPercent, {
        factor: processorFactor(busy, logicalCpus),
        by: { kind: 'processors', host, percent: 100 * busy },
      }),
      { factor: queueFactor(sent), by: { kind: 'network', host, percent: 100 * sent } },
    ];
  },
});

const arrayResource = (world: ReadWorld, array: ArrayId): Resource => ({
  users: [],
  capacity: capacityOfArray(world, array),
  mirror: mirrorOf(world, array),
  speed: arraySpeedHistory(world, array),
  waits: ({ iops, bootIops }, limit, speedPercent, added = 0) => {
    const use = Math.max(iops, Math.min(limit, iops + bootIops)) / limit;
    const own = { kind: 'storage', array, percent: 100 * use } as const;
    const { factor, by } = slowedTo(speedPercent, { factor: queueFactor(use), by: own });
    return [{ factor: factor + added, by: added > factor - 1 ? { ...own, waitsForCopy: true } : by }];
  },
});

/**
 * Without the synthetic network driver, a guest's own adapter becomes the bottleneck long before its host's ports
 * (R-540).
 */
const emulatedAdapter = (interval: ResourceUser['spell'], host: HostId): Resource => ({
  users: [{ spell: interval, share: 0 }],
  capacity: { at: () => EMULATED_MBPS, changes: [] },
  speed: { at: () => FULL_SPEED, changes: [] },
  waits: ({ networkMbps }, mbps) => {
    const sent = networkMbps / mbps;
    return [
      { factor: queueFactor(sent), by: { kind: 'network', host, percent: 100 * sent, isEmulated: true } },
    ];
  },
});

const cached = <K, V>(make: (key: K) => V, known = new Map<K, V>()) => {
  return (key: K): V => known.get(key) ?? known.set(key, make(key)).get(key)!;
};

/** The I/O of a virtual machine is divided evenly among its disks. */
function* staysSince(
  world: ReadWorld,
  since: SimMs,
  arrayOf: (id: ArrayId) => Resource,
): Sliced<Map<VmId, Stay[]>> {
  const stays = new Map<VmId, Stay[]>();
  const staysOf = cached((): Stay[] => [], stays);
  for (const id of Object.keys(world.hosts) as HostId[]) {
    yield;
    const host = hostResource(world, id);
    for (const interval of cpuIntervalsOn(
      world,
      id,
      since,
      (vm) => vm !== null && hasWorkload(world, vm),
    ) as ResourceUser['spell'][]) {
      if (interval.from === interval.to) continue;
      const vm = workloadOf(world, interval.vm);
      const { app, integrationServices } = vm;
      const arrays: Resource[] = [];
      if ('arrays' in vm) arrays.push(...vm.arrays.map(arrayOf));
      else
        for (const { lun } of vm.disks)
          if (lun !== null) arrays.push(arrayOf(arrayAt(world, lun, interval.to - 1)));
      host.users.push({ spell: interval, share: 0 });
      for (const { users } of arrays) users.push({ spell: interval, share: 1 / arrays.length });
      const adapter = integrationServices ? null : emulatedAdapter(interval, id);
      staysOf(interval.vm).push({ spell: interval, app, host, arrays, adapter });
    }
  }
  return stays;
}

const longer = (a: ResourceWait, b: ResourceWait): ResourceWait => (b.factor > a.factor ? b : a);

/** A machine on several arrays waits for the slowest. */
const slowdown = (
  { app, host, arrays, adapter }: Stay,
  waitsAt: (resource: Resource) => ResourceWait[],
): Slowdown => {
  const [processors, ports] = waitsAt(host);
  const network = adapter ? longer(ports, waitsAt(adapter)[0]) : ports;
  if (arrays.length === 0) return slowdownOf(app, [processors, network]);
  let [storage] = waitsAt(arrays[0]);
  for (let i = 1; i < arrays.length; i += 1) storage = longer(storage, waitsAt(arrays[i])[0]);
  return slowdownOf(app, [processors, network, storage]);
};

/** The contention from an instant until now. */
export function* contentionSince(world: ReadWorld, since: SimMs): Sliced<Contention> {
  const arrayOf = cached((id: ArrayId) => arrayResource(world, id));
  const stays = yield* staysSince(world, since, arrayOf);
  const [momentAt, surged] = [momentsIn(world), surgedIn(world)];
  const minOf = ({ changes, at }: CapacityHistory) =>
    Math.min(...[since, ...changes.filter((it) => it > since)].map(at));
  const worstWaits = cached(({ users, capacity, speed, mirror, waits }: Resource) => {
    const peak = peakDemand(world, users, since);
    const added = mirror
      ? Math.max(...[since, ...mirror.changes].map((at) => mirror.addedAt(at, peak.iops)))
      : 0;
    return waits(peak, minOf(capacity), minOf(speed), added);
  });
  const waitsIn = (at: SimMs) => {
    const loadOf = loadsAt(world, at, momentAt(at), surged);
    return cached(({ users, capacity, speed, mirror, waits }: Resource) => {
      const demand = demandAt(users, at, loadOf);
      return waits(demand, capacity.at(at), speed.at(at), mirror?.addedAt(at, demand.iops));
    });
  };
  return {
    canSlow: (vm, factor) =>
      stays.get(vm)?.some((stay) => slowdown(stay, worstWaits).factor > factor) ?? false,
    diskFactorAt: (at, array) => waitsIn(at)(arrayOf(array))[0].factor,
    at: (at) => {
      const waitsAt = waitsIn(at);
      return (vm) => {
        const stay = stays.get(vm)?.find(({ spell }) => covers(spell, at));
        return stay ? slowdown(stay, waitsAt) : AT_REST;
      };
    },
  };
}

export const contentionIn = (world: ReadWorld, since: SimMs = world.now): Contention =>
  runToCompletion(contentionSince(world, since));
