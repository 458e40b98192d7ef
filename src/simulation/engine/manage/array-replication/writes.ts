/** The write rate of virtual machines to the replicated LUNs of an array, as a function of time (R-1102). */
import type { ArrayId, VmId } from '../../../domain/ids.ts';
import { calendarAt, localMs } from '../../../domain/load/curves.ts';
import { writesMBs } from '../../../domain/array-replication/backlog.ts';
import type { SimMs } from '../../../domain/units.ts';
import { loadDuring, loadMomentsOf } from '../../../domain/load/utilization.ts';
import { serves } from '../../hardware/lun-access.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { covers, peakDemand, type ResourceUser } from '../../load/demand.ts';
import { growthAt, growthChangeTimes } from '../../load/growth.ts';
import { cpuIntervalsOn } from '../../load/past.ts';
import { replicatedLuns } from '../../hardware/array-pair.ts';

/** The I/O of a virtual machine is divided evenly among its disks. */
const usersSince = (world: ReadWorld, source: ArrayId, since: SimMs): ResourceUser[] => {
  const luns = new Set(serves(world.arrays[source]) ? replicatedLuns(world, source) : []);
  const writers = new Set<VmId | null>([...luns].flatMap((lun) => world.luns[lun].vms));
  return Object.values(world.hosts)
    .flatMap(({ id }) => cpuIntervalsOn(world, id, since, (vm) => writers.has(vm)) as ResourceUser['spell'][])
    .map((interval) => {
      const { disks } = world.vms[interval.vm];
      return {
        spell: interval,
        share: disks.filter(({ lun }) => luns.has(lun)).length / Math.max(1, disks.length),
      };
    });
};

export type ArrayWrites = {
  /** The instants at which a virtual machine started or stopped, or the customers changed, in order. */
  changes: SimMs[];
  /** An upper bound of the write rate, MB/s. */
  peakMBs: number;
  /**
   * Returns the write rate (MB/s) as a function of time, for the virtual machines running at `at`; in the future, for
   * those running now.
   */
  whileAsAt: (at: SimMs) => (at: SimMs) => number;
};

/**
 * Returns the writes since an instant. Noise is omitted, because it cancels out over a backlog. Similar days then have
 * equal rates, which are cached.
 */
export const writesSince = (world: ReadWorld, source: ArrayId, since: SimMs): ArrayWrites => {
  const users = usersSince(world, source, since);
  const { startsAt } = world.datacenter;
  const start = localMs(startsAt);
  const momentAt = loadMomentsOf({ startsAt, seed: '', timing: { jitter: false } });
  const rateOf = (running: readonly ResourceUser[], at: SimMs, instant: SimMs): number => {
    const moment = { ...momentAt(at), growth: growthAt(world, instant) };
    const iopsOf = ({ spell, share }: ResourceUser) =>
      share * loadDuring(spell.activity, world.vms[spell.vm], moment).iops;
    return writesMBs(running.reduce((sum, user) => sum + iopsOf(user), 0));
  };
  const edges = new Set([
    ...users.flatMap(({ spell }) => [spell.from, spell.to]),
    ...growthChangeTimes(world),
  ]);
  const { iops, bootIops } = peakDemand(world, users, since);
  return {
    changes: [...edges].filter((at) => at > since && at < Infinity).sort((a, b) => a - b),
    peakMBs: writesMBs(iops + bootIops),
    whileAsAt: (instant) => {
      const running = users.filter(({ spell }) => covers(spell, instant));
      const cache = new Map<number, number>();
      return (at) => {
        const { time, isWeekend, isMondayMorning, isMonthEnd } = calendarAt(start + at);
        const key = 16 * time + 4 * Number(isWeekend) + 2 * Number(isMondayMorning) + Number(isMonthEnd);
        return cache.get(key) ?? cache.set(key, rateOf(running, at, instant)).get(key)!;
      };
    },
  };
};
