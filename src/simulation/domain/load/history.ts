/** The load of a virtual machine, a host or a LUN over a period that ends now. */
import type { HostId, LunId, VmId } from '../ids.ts';
import { DAY, HOUR, MINUTE, type SimMs } from '../units.ts';

export const PERIOD_NAMES = ['hour', 'day', 'week', 'month', 'year'] as const;
export type LoadPeriod = (typeof PERIOD_NAMES)[number];

/** Each of the `points` is the average over `stepMs`, calculated from `samples` samples. */
export const PERIODS: Record<LoadPeriod, { points: number; stepMs: SimMs; samples: number }> = {
  hour: { points: 60, stepMs: MINUTE, samples: 1 },
  day: { points: 144, stepMs: 10 * MINUTE, samples: 2 },
  week: { points: 168, stepMs: HOUR, samples: 4 },
  month: { points: 360, stepMs: 2 * HOUR, samples: 2 },
  year: { points: 365, stepMs: DAY, samples: 12 },
};

export type LoadSubject = VmId | HostId | LunId;

/** An interval in which a virtual machine ran on `host`, or that host had power. `host` is null while it did not run. */
export type HostStay = { from: SimMs; to: SimMs; host: HostId | null };

export type LoadHistory = {
  /** The end of the last point. */
  to: SimMs;
  /** Earlier history is assumed to match the state at this time, which is never before the start. */
  knownFrom: SimMs;
  /** Where each point begins; negative before the start of the simulation. */
  at: SimMs[];
  /** Processor, memory and network figures are null for a LUN. */
  cpuPercent: number[] | null;
  memoryMB: number[] | null;
  iops: number[];
  /**
   * On request: the I/O latency at the end of each point, on the slowest array that the subject currently uses; 0
   * without one.
   */
  diskMs?: number[] | undefined;
  networkMbps: number[] | null;
  /** From `knownFrom` on; empty for a LUN. */
  stays: HostStay[];
};
