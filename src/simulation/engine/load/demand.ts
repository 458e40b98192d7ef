/** The demand of virtual machines on a host or an array, at an instant and at its peak. */
import { CURVE_KEYS, CURVES } from '../../domain/load/curves.ts';
import type { SimMs } from '../../domain/units.ts';
import { loadDuring, type Load, type LoadMoment } from '../../domain/load/utilization.ts';
import type { VmId } from '../../domain/ids.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { peakGrowth } from './growth.ts';
import { surgeAt, surgeChanges, workloadOf, type CpuInterval } from './past.ts';

/** An interval of a virtual machine's activity (`spell`), and the share of its load that reaches the resource. */
export type ResourceUser = { spell: CpuInterval & { vm: VmId }; share: number };

/** `bootIops` comes from guests that are booting or shutting down. They get only the capacity that the others leave. */
export type Demand = { processors: number; networkMbps: number; iops: number; bootIops: number };

const none = (): Demand => ({ processors: 0, networkMbps: 0, iops: 0, bootIops: 0 });

const add = (demand: Demand, { spell, share }: ResourceUser, load: Load, sign = 1): void => {
  demand.processors += sign * load.processors;
  demand.networkMbps += sign * load.networkMbps;
  if (spell.activity === 'starting') demand.bootIops += sign * share * load.iops;
  else demand.iops += sign * share * load.iops;
};

export const covers = ({ from, to }: CpuInterval, at: SimMs): boolean => from <= at && at < to;

/**
 * Returns a cached lookup of each interval's load at an instant. Only machines in `surged` can have had a different
 * surge than now.
 */
export const loadsAt = (world: ReadWorld, at: SimMs, moment: LoadMoment, surged: ReadonlySet<string>) => {
  const known = new Map<CpuInterval, Load>();
  return (interval: ResourceUser['spell']): Load => {
    let found = known.get(interval);
    if (found !== undefined) return found;
    const vm = workloadOf(world, interval.vm);
    const then = at < world.now && surged.has(vm.id) ? { ...vm, surge: surgeAt(world, vm.id, at) } : vm;
    known.set(interval, (found = loadDuring(interval.activity, then, moment)));
    return found;
  };
};

export const demandAt = (
  users: readonly ResourceUser[],
  at: SimMs,
  loadOf: ReturnType<typeof loadsAt>,
): Demand => {
  const demand = none();
  for (const user of users) if (covers(user.spell, at)) add(demand, user, loadOf(user.spell));
  return demand;
};

/** Covers the noise of 10 %, and the 15 % of Monday morning in offices. */
const HEADROOM = { office: 1.1 * 1.15, others: 1.1 };

/** An artificial moment at which every curve is above any value that it really reaches. */
const PEAK: LoadMoment = {
  levels: Object.fromEntries(
    CURVE_KEYS.map((key) => {
      const ofPeak = Math.max(1, CURVES[key].weekend) * HEADROOM[key === 'office' ? key : 'others'];
      return [key, { ofPeak, ofAverage: ofPeak * CURVES[key].peak }];
    }),
  ) as LoadMoment['levels'],
  isMonthEnd: true,
  noise: null,
};

const peakLoad = (
  world: ReadWorld,
  { vm: id, activity, from }: ResourceUser['spell'],
  since: SimMs,
): Load => {
  const vm = workloadOf(world, id);
  const load = loadDuring(
    activity,
    vm,
    world.customers ? { ...PEAK, growth: peakGrowth(world, since) } : PEAK,
  );
  // A measured load follows no curve, so the peak of the curves does not cover its noise.
  if (vm.load?.processors !== undefined && activity === 'working') load.processors *= HEADROOM.others;
  const surged = surgeChanges(world, id).some((at) => at > Math.max(from, since));
  return surged ? { ...load, processors: Math.max(load.processors, vm.vcpus) } : load;
};

/** An upper bound of each part of the demand since an instant, whatever the time of day. */
export const peakDemand = (world: ReadWorld, users: readonly ResourceUser[], since: SimMs): Demand => {
  const demand = none();
  const edges: { at: SimMs; sign: number; user: ResourceUser; load: Load }[] = [];
  for (const user of users) {
    const { from, to } = user.spell;
    const load = peakLoad(world, user.spell, since);
    if (from <= since) add(demand, user, load);
    else edges.push({ at: from, sign: 1, user, load });
    if (to !== Infinity) edges.push({ at: to, sign: -1, user, load });
  }
  const peak = { ...demand };
  for (const { user, load, sign } of edges.sort((a, b) => a.at - b.at || a.sign - b.sign)) {
    add(demand, user, load, sign);
    for (const part of Object.keys(peak) as (keyof Demand)[]) peak[part] = Math.max(peak[part], demand[part]);
  }
  return peak;
};
