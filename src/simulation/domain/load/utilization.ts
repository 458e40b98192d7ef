/**
 * The load of processors, memory, disks and network (rule R-880), as a function of a virtual machine's activity and the
 * time. The simulation neither stores load nor waits for it. All factors are our own model.
 */
import type { Growth } from '../customers/customers.ts';
import { cpuActivityOf, type CpuActivity } from './activity.ts';
import { calendarAt, CURVE_KEYS, CURVES, localMs, multiplierAt } from './curves.ts';
import type { Calendar, CurveKey } from './curves.ts';
import { PROFILES } from './profiles.ts';
import type { Host } from '../records/hardware.ts';
import type { Vm } from '../records/virtual-machines.ts';
import { FNV_START, fold, mix } from '../text/text-hash.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { speedOf } from './speed.ts';

/** The inputs of the load model besides the time. Without `jitter` there is no noise. */
export type LoadClock = { startsAt: string; seed: string; timing: { readonly jitter: boolean } };

/** The values that all virtual machines share at an instant, calculated once for thousands of them. */
export type LoadMoment = {
  /** Each curve's level, as a multiple of its daily average and as a share of its peak. */
  levels: Record<CurveKey, { ofAverage: number; ofPeak: number }>;
  isMonthEnd: boolean;
  /** Left out or null: the datacenter does not count customers. */
  growth?: Growth | null;
  /** The hash of the seed, the current five-minute slot, and the elapsed fraction of that slot. */
  noise: { seed: number; slot: number; passed: number } | null;
};

const NOISE_SLOT_MS = 5 * MINUTE;
const NOISE = 0.1;
const MONDAY_MORNING = 1.15;

/** On Monday morning, offices reach the peak of their processors earlier, but do not exceed it. */
const levelOf = (key: CurveKey, { time, isWeekend, isMondayMorning }: Calendar) => {
  const { peak, weekend } = CURVES[key];
  const multiplier = multiplierAt(key, time) * (isWeekend ? weekend : 1);
  if (key !== 'office' || !isMondayMorning) return { ofAverage: multiplier, ofPeak: multiplier / peak };
  return {
    ofAverage: multiplier * MONDAY_MORNING,
    ofPeak: Math.min(1, (multiplier * MONDAY_MORNING) / peak),
  };
};

/** Returns a function that gives the `LoadMoment` at a simulated time, which may be before the start. */
export const loadMomentsOf = ({ startsAt, seed, timing }: LoadClock): ((at: SimMs) => LoadMoment) => {
  const start = localMs(startsAt);
  const hash = fold(seed, FNV_START);
  return (at) => {
    const calendar = calendarAt(start + at);
    const levels = {} as LoadMoment['levels'];
    for (const key of CURVE_KEYS) levels[key] = levelOf(key, calendar);
    const slot = Math.floor(at / NOISE_SLOT_MS);
    const noise = timing.jitter ? { seed: hash, slot, passed: at / NOISE_SLOT_MS - slot } : null;
    return { levels, isMonthEnd: calendar.isMonthEnd, noise };
  };
};

/** The busiest hour of a Monday at the end of a month. */
export const PEAK: LoadMoment = {
  levels: Object.fromEntries(
    CURVE_KEYS.map((key) => {
      const { peak, weekend } = CURVES[key];
      return [key, { ofPeak: 1, ofAverage: peak * Math.max(weekend, key === 'office' ? MONDAY_MORNING : 1) }];
    }),
  ) as LoadMoment['levels'],
  isMonthEnd: true,
  noise: null,
};

export const isWithinPeak = ({ levels, growth }: LoadMoment): boolean =>
  !growth && CURVE_KEYS.every((key) => levels[key].ofPeak <= 1);

const noiseIn = (hash: number, slot: number): number =>
  1 - NOISE + (2 * NOISE * mix(hash ^ mix(slot))) / 4_294_967_296;

const noiseOf = (id: string, { noise }: LoadMoment): number => {
  if (noise === null) return 1;
  const hash = fold(id, noise.seed);
  const from = noiseIn(hash, noise.slot);
  return from + (noiseIn(hash, noise.slot + 1) - from) * noise.passed;
};

/** Returns the extra load factor for closing the books, on the last two working days of a month. */
const monthEndFactor = (app: Vm['app'], curve: CurveKey): number => {
  if (curve === 'batch') return 1.5;
  return curve === 'office' && (app === 'sql-server' || app === 'line-of-business') ? 1.6 : 1;
};

export type Load = {
  /** Logical processors that are busy. */
  processors: number;
  /** In use by the guest; with Dynamic Memory, the same share of its startup RAM. */
  memoryMB: number;
  iops: number;
  networkMbps: number;
};
export const NO_LOAD: Load = { processors: 0, memoryMB: 0, iops: 0, networkMbps: 0 };

export type Workload = Readonly<Pick<Vm, 'id' | 'app' | 'vcpus' | 'ramMB' | 'load' | 'surge'>>;

/** An operating system keeps this part of its processors busy without any user. */
const IDLE_SHARE = 0.03;

/** The load of a virtual machine whose application is working, whatever its state is now. */
export const workingLoad = (vm: Workload, moment: LoadMoment): Load => {
  const { app, vcpus, ramMB, load, surge } = vm;
  const profile = PROFILES[app];
  const curve = load?.curve ?? profile.curve;
  const { ofAverage, ofPeak } = moment.levels[curve];
  const scale = moment.growth?.curves.includes(curve) ? moment.growth.scale : 1;
  const factor = (moment.isMonthEnd ? monthEndFactor(app, curve) : 1) * noiseOf(vm.id, moment) * scale;
  const share = Math.max(IDLE_SHARE, ((load?.cpuPercent ?? profile.cpuPercent) / 100) * ofPeak * factor);
  const busy =
    load?.processors === undefined
      ? Math.min(vcpus, share * vcpus)
      : load.processors * noiseOf(vm.id, moment) * scale;
  const atPeak = load?.memoryPercent ?? profile.memoryPercent;
  const atNight = (atPeak * profile.nightMemoryPercent) / profile.memoryPercent;
  const memoryPercent = atPeak - (atPeak - atNight) * Math.max(0, 1 - ofPeak);
  return {
    processors: Math.max(busy, Math.min(vcpus, surge?.processors ?? 0)),
    memoryMB: Math.min(ramMB, Math.max(Math.floor((ramMB * memoryPercent) / 100), surge?.memoryMB ?? 0)),
    iops: (load?.iops ?? profile.iops) * ofAverage * factor,
    networkMbps: (load?.networkMbps ?? profile.networkMbps) * ofAverage * factor,
  };
};

/** A guest that boots or shuts down has no users, but keeps its processors and disks busy. */
export const STARTING = { share: 0.6, iops: 300 };

export const loadDuring = (activity: CpuActivity, vm: Workload, moment: LoadMoment): Load => {
  if (activity === 'none') return NO_LOAD;
  const working = workingLoad(vm, moment);
  if (activity === 'working') return working;
  const { share, iops } = activity === 'starting' ? STARTING : { share: IDLE_SHARE, iops: 0 };
  return { processors: share * vm.vcpus, memoryMB: working.memoryMB, iops, networkMbps: 0 };
};

export type LoadedVm = Workload & { readonly phase: Readonly<Vm['phase']> };

export const vmLoad = (vm: LoadedVm, moment: LoadMoment): Load =>
  loadDuring(cpuActivityOf(vm.phase), vm, moment);

/** No moment within the peak keeps more processors busy. */
export const maxProcessorsOf = (vm: LoadedVm): number => (1 + NOISE) * vmLoad(vm, PEAK).processors;

/** Returns the utilization of a machine's virtual processors. */
export const vmCpuPercent = (vm: LoadedVm, moment: LoadMoment): number =>
  Math.min(100, Math.round((100 * vmLoad(vm, moment).processors) / vm.vcpus));

export const addLoad = (a: Load, b: Load): Load => ({
  processors: a.processors + b.processors,
  memoryMB: a.memoryMB + b.memoryMB,
  iops: a.iops + b.iops,
  networkMbps: a.networkMbps + b.networkMbps,
});

/** The parent partition's own load. */
export const PARENT_LOAD: Load = { ...NO_LOAD, processors: 0.2 };

/** The load of a host with the virtual machines that use its memory. The same work keeps more processors of a slow host busy. */
export const hostLoad = (
  host: Readonly<Pick<Host, 'power' | 'logicalCpus' | 'speedPercent'>>,
  machines: readonly LoadedVm[],
  moment: LoadMoment,
): Load => {
  if (host.power.kind === 'off') return NO_LOAD;
  const sum = machines.reduce((load, vm) => addLoad(load, vmLoad(vm, moment)), PARENT_LOAD);
  return { ...sum, processors: Math.min(host.logicalCpus, sum.processors / speedOf(host)) };
};
