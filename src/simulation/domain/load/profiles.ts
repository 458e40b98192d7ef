/**
 * The resource use of each application. All figures are our own model, centered on the 20 % processor use that VMM 2008
 * expects of an unknown virtual machine.
 */
import type { AppKey } from '../machines/guests.ts';
import type { CurveKey } from './curves.ts';

/** The load of a virtual machine as set in a datacenter file. Omitted values follow from its application. */
export type LoadSettings = {
  curve?: CurveKey;
  /** Utilization of its virtual processors at the peak of the curve. */
  cpuPercent?: number;
  /** Utilization of its memory at the peak of the curve. */
  memoryPercent?: number;
  /** Averages of a working day. */
  iops?: number;
  networkMbps?: number;
  /**
   * The logical processors of its host that it keeps busy all day, in place of `cpuPercent`. A measurement of the host includes
   * the work done for the guest and both threads of a busy core, so this can exceed its virtual processors.
   */
  processors?: number;
};

/** A guest's demand during a surge, at any time of day; 0 means normal demand. */
export type Surge = { processors: number; memoryMB: number };

type Profile = Required<Omit<LoadSettings, 'processors'>> & { nightMemoryPercent: number };

const profile = (
  curve: CurveKey,
  [cpuPercent, nightMemoryPercent, memoryPercent, iops, networkMbps]: readonly number[],
): Profile => ({ curve, cpuPercent, nightMemoryPercent, memoryPercent, iops, networkMbps });

/** Processors at the peak, memory at night and at the peak, all in percent; I/Os per second; Mbit/s. */
export const PROFILES: Record<AppKey, Profile> = {
  none: profile('flat', [3, 30, 30, 1, 0]),
  'domain-controller': profile('flat', [10, 50, 55, 8, 2]),
  dns: profile('flat', [5, 35, 40, 2, 1]),
  exchange: profile('office', [30, 85, 95, 45, 8]),
  'sql-server': profile('office', [30, 90, 95, 150, 10]),
  'web-aspnet': profile('shop', [20, 40, 70, 12, 15]),
  'web-static': profile('shop', [10, 50, 60, 5, 12]),
  sharepoint: profile('office', [25, 50, 80, 25, 8]),
  'file-server': profile('office', [10, 50, 80, 60, 20]),
  print: profile('office', [5, 30, 50, 5, 3]),
  'line-of-business': profile('office', [20, 45, 70, 15, 8]),
  'terminal-server': profile('office', [35, 30, 95, 40, 6]),
  proxy: profile('office', [15, 60, 80, 15, 15]),
  scvmm: profile('flat', [15, 60, 70, 40, 4]),
  desktop: profile('office', [10, 40, 70, 4, 1]),
};

/** The highest utilization allowed for proposed hosts after a failure; our assumption. */
export const MAX_BUSY_SHARE = 0.75;
