/** The load of a virtual machine, a host or a LUN over a period. */
import { timeOfDay } from '../../domain/clusters/failback.ts';
import { type ArrayId, type HostId, type LunId, type VmId } from '../../domain/ids.ts';
import {
  PERIODS,
  type LoadHistory,
  type LoadSubject,
  type LoadPeriod,
  type HostStay,
} from '../../domain/load/history.ts';
import type { SimMs } from '../../domain/units.ts';
import {
  loadDuring,
  NO_LOAD,
  PARENT_LOAD,
  type Load,
  type LoadMoment,
} from '../../domain/load/utilization.ts';
import { mapInSlices, type Sliced } from '../../../lib/slices.ts';
import type { QueryArgs } from '../../protocol/queries.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { knownFrom, cpuIntervalsOn, surgeAt, surgeChanges, type CpuInterval } from './past.ts';
import { momentsIn } from './present.ts';
import { speedHistory } from './capacity.ts';
import { contentionSince } from './contention.ts';
import { FULL_SPEED } from '../../domain/load/speed.ts';
import { LOCAL_WRITE_MS } from '../../domain/array-replication/backlog.ts';

/** A part of the time that one chart point covers, with its sum of load × time. */
type Slice = { from: SimMs; to: SimMs; moment: LoadMoment; sum: Load };

/** Points begin at full minutes, hours and days of the datacenter's clock. The last one ends now. */
const slicesOf = (world: ReadWorld, period: LoadPeriod): Slice[] => {
  const { points, stepMs, samples } = PERIODS[period];
  const offset = timeOfDay(world.datacenter.startsAt);
  const start = (Math.ceil((world.now + offset) / stepMs) - points) * stepMs - offset;
  const sliceMs = stepMs / samples;
  const momentAt = momentsIn(world);
  return Array.from({ length: Math.ceil((world.now - start) / sliceMs) }, (_, i) => {
    const from = start + i * sliceMs;
    const to = Math.min(world.now, from + sliceMs);
    return { from, to, moment: momentAt((from + to) / 2), sum: { ...NO_LOAD } };
  });
};

/** A chart could not show more. */
const MAX_CHANGES = 200;

/** Splits slices where intervals begin or end. Averaging a whole minute would show load for a machine that is off. */
const dividedAt = (intervals: readonly CpuInterval[], slices: readonly Slice[]): Slice[] => {
  const changes = [...new Set(intervals.flatMap(({ from, to }) => [from, to]))]
    .filter(Number.isFinite)
    .sort((a, b) => a - b)
    .slice(-MAX_CHANGES);
  return slices.flatMap(({ from, to, moment }) =>
    [from, ...changes.filter((at) => at > from && at < to)].map((at, i, all) => ({
      from: at,
      to: all[i + 1] ?? to,
      moment,
      sum: { ...NO_LOAD },
    })),
  );
};

/** Adds load to slices in proportion to their overlap, so that an outage of seconds shows in the average of a day. */
const add = (
  slices: readonly Slice[],
  from: SimMs,
  to: SimMs,
  weight: number,
  loadAt: (moment: LoadMoment) => Load,
) => {
  const first = Math.max(
    0,
    slices.findLastIndex((slice) => slice.from <= from),
  );
  for (let i = first; i < slices.length && slices[i].from < to; i += 1) {
    const slice = slices[i];
    const { sum, moment } = slice;
    const ms = weight * Math.max(0, Math.min(to, slice.to) - Math.max(from, slice.from));
    const load = loadAt(moment);
    sum.processors += ms * load.processors;
    sum.memoryMB += ms * load.memoryMB;
    sum.iops += ms * load.iops;
    sum.networkMbps += ms * load.networkMbps;
  }
};

const addInterval = (
  world: ReadWorld,
  slices: readonly Slice[],
  interval: CpuInterval,
  weight: number,
): void => {
  const { vm: id, activity, from, to } = interval;
  if (id === null) return add(slices, from, to, weight, () => PARENT_LOAD);
  const changes = surgeChanges(world, id).filter((at) => at > from && at < to);
  const edges = [from, ...changes.sort((a, b) => a - b), to];
  const { app, vcpus, ramMB, load } = world.vms[id];
  edges.slice(0, -1).forEach((edge, i) => {
    const vm = { id, app, vcpus, ramMB, load, surge: surgeAt(world, id, edge) };
    add(slices, edge, edges[i + 1], weight, (moment) => loadDuring(activity, vm, moment));
  });
};

/** Returns the periods in which the subject ran on each host, and the gaps between them. */
const staysOf = (intervals: readonly CpuInterval[], from: SimMs, to: SimMs): HostStay[] => {
  const stays: HostStay[] = [];
  const extend = (host: HostId | null, until: SimMs) => {
    const last = stays.at(-1);
    const since = last?.to ?? from;
    if (until <= since) return;
    if (last?.host === host) last.to = until;
    else stays.push({ from: since, to: until, host });
  };
  for (const interval of intervals.toSorted((a, b) => (a.from < b.from ? -1 : Number(a.from > b.from)))) {
    extend(null, interval.from);
    extend(interval.host, Math.min(to, interval.to));
  }
  extend(null, to);
  return stays;
};

/** `shareOf` returns how much of the load of a virtual machine, or of the parent partition, counts. */
type Subject = {
  hosts: HostId[];
  shareOf: (vm: VmId | null) => number;
  /** Whose stays are reported: a virtual machine, or null for the host. A LUN has neither stays nor processors. */
  runs?: { who: VmId | null; processors: number };
};

/** The I/O of a virtual machine is divided evenly among its disks. */
const subjectOf = (world: ReadWorld, of: LoadSubject): Subject | null => {
  const hosts = Object.keys(world.hosts) as HostId[];
  if (Object.hasOwn(world.hosts, of))
    return {
      hosts: [of as HostId],
      shareOf: () => 1,
      runs: { who: null, processors: world.hosts[of].logicalCpus },
    };
  if (Object.hasOwn(world.vms, of))
    return {
      hosts,
      shareOf: (vm) => Number(vm === of),
      runs: { who: of as VmId, processors: world.vms[of].vcpus },
    };
  if (!Object.hasOwn(world.luns, of)) return null;
  const shares = new Map<VmId | null, number>();
  for (const vm of world.luns[of].vms) {
    const { disks } = world.vms[vm];
    shares.set(vm, disks.filter(({ lun }) => lun === (of as LunId)).length / Math.max(1, disks.length));
  }
  return { hosts, shareOf: (vm) => shares.get(vm) ?? 0 };
};

/** Returns the arrays behind a LUN or a virtual machine, or behind the virtual machines that a host ran at that instant. */
const arraysUnder = (
  { hosts, vms, luns }: ReadWorld,
  of: LoadSubject,
  intervals: readonly CpuInterval[],
  at: SimMs,
): ArrayId[] => {
  const machines = Object.hasOwn(hosts, of)
    ? intervals.flatMap(({ vm, from, to }) => (vm !== null && from < at && at <= to ? vm : []))
    : [of];
  const used = Object.hasOwn(luns, of) ? [of] : machines.flatMap((vm) => vms[vm].luns);
  return [...new Set(used.map((lun) => luns[lun].array))];
};

/** Returns the I/O time of the subject's slowest array at each instant, or that of a local disk if it has none. */
function* diskTimes(
  world: ReadWorld,
  of: LoadSubject,
  intervals: readonly CpuInterval[],
  instants: SimMs[],
): Sliced<number[]> {
  const { diskFactorAt } = yield* contentionSince(world, instants[0] ?? world.now);
  return yield* mapInSlices(instants, (at) =>
    Math.round(
      LOCAL_WRITE_MS *
        Math.max(1, ...arraysUnder(world, of, intervals, at).map((array) => diskFactorAt(at, array))),
    ),
  );
}

export function* loadHistory(
  world: ReadWorld,
  { of, period, atChanges, withDiskTime }: QueryArgs<'loadHistory'>,
): Sliced<LoadHistory | null> {
  const subject = subjectOf(world, of);
  if (subject === null) return null;
  const { hosts, shareOf, runs } = subject;
  const since = knownFrom(world, hosts);
  const intervals = (yield* mapInSlices(hosts, (host) =>
    cpuIntervalsOn(
      world,
      host,
      since,
      (vm) => (vm === null || Object.hasOwn(world.vms, vm)) && shareOf(vm) > 0,
    ),
  )).flat();
  const even = slicesOf(world, period);
  const slices = atChanges && period === 'hour' ? dividedAt(intervals, even) : even;
  for (const interval of intervals) {
    yield;
    addInterval(world, slices, interval, shareOf(interval.vm));
  }
  if (runs?.who === null) {
    const speed = speedHistory(world, world.hosts[hosts[0]]);
    for (const { sum, from, to } of slices) sum.processors *= FULL_SPEED / speed.at((from + to) / 2);
  }
  const { samples } = PERIODS[period];
  const length = Math.ceil(slices.length / samples);
  const points = Array.from({ length }, (_, i) => slices.slice(i * samples, (i + 1) * samples));
  const averages = (part: keyof Load, scale = 1, max = Infinity): number[] =>
    points.map((some) => {
      const average = some.reduce((sum, it) => sum + it.sum[part], 0) / (some.at(-1)!.to - some[0].from);
      return Math.min(max, Math.round(100 * scale * average) / 100);
    });
  const own = intervals.filter(({ vm }) => vm === runs?.who);
  return {
    to: world.now,
    knownFrom: since,
    at: points.map(([{ from }]) => from),
    cpuPercent: runs ? averages('processors', 100 / runs.processors, 100) : null,
    memoryMB: runs ? averages('memoryMB') : null,
    iops: averages('iops'),
    diskMs: withDiskTime
      ? yield* diskTimes(
          world,
          of,
          intervals,
          points.map((some) => some.at(-1)!.to),
        )
      : undefined,
    networkMbps: runs ? averages('networkMbps') : null,
    stays: runs ? staysOf(own, Math.max(since, slices[0].from), world.now) : [],
  };
}
