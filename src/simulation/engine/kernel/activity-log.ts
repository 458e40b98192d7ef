/**
 * The history that load charts need. Each log is a flat list of pairs: a time, and the value that applied until then.
 * The current value is in the records, so nothing is written until it changes. No rule reads these logs.
 */
import type { ArrayId, GuestClusterId, HostId, LunId, VmId } from '../../domain/ids.ts';
import type { Surge } from '../../domain/load/profiles.ts';
import type { CpuActivity } from '../../domain/load/activity.ts';
import type { SimMs } from '../../domain/units.ts';
import type { ReadWorld } from './context.ts';
import { memoizeById } from './memoize-by-id.ts';
import { numberOf, type World } from './world.ts';

export const ACTIVITY_CODES: readonly CpuActivity[] = ['none', 'working', 'starting', 'idle'];

/** As the first value of a log, marks that the entries before its time were dropped. */
export const FORGOTTEN = -1;
const MAX_ENTRIES = 1_024;
const DROP_BATCH_SIZE = 256;

export const activityKey = memoizeById((host: HostId): string => `activity|${host}`);
export const surgeKey = (vm: VmId, part: keyof Surge): string => `surge|${vm}|${part}`;

/** The log of the number of the array that held a LUN, which changes when a replicated copy takes over. */
export const lunArrayKey = (lun: LunId): string => `array|${lun}`;
/** The log of the number of the machine that was the active node of a guest cluster. */
export const activeNodeKey = (cluster: GuestClusterId): string => `node|${cluster}`;

/** Returns the value that a log has for an instant, or undefined if the current value applied by then. */
export const loggedAt = (log: readonly number[] | undefined, at: SimMs): number | undefined => {
  const next = log?.findIndex((until, i) => i % 2 === 0 && until > at) ?? -1;
  return next === -1 ? undefined : log![next + 1];
};

export const noteUntilNow = (world: World, key: string, value: number): void => {
  const log = (world.series[key] ??= []);
  if (log.push(world.now, value) <= 2 * MAX_ENTRIES) return;
  log.splice(0, 2 * DROP_BATCH_SIZE);
  log[1] = FORGOTTEN;
};

/**
 * Logs the activity that a virtual machine has had on a host until now. With a null `vm`, it is the host's own, which
 * is `working` unless the host is off.
 */
export const noteActivity = (world: World, host: HostId, vm: VmId | null, until: CpuActivity): void =>
  noteUntilNow(
    world,
    activityKey(host),
    (vm === null ? 0 : numberOf(vm)) * ACTIVITY_CODES.length + ACTIVITY_CODES.indexOf(until),
  );

export const speedKey = (of: ArrayId | HostId): string => `speed|${of}`;

export const capacityKey = (of: ArrayId | HostId): string => `capacity|${of}`;

/**
 * Logs a capacity: I/Os per second, or guest ports with a link. Unlike in the other logs, the value applies from its
 * time on.
 */
export const noteCapacity = (world: World, of: ArrayId | HostId, value: number): void =>
  noteUntilNow(world, capacityKey(of), value);

/**
 * Marks past load as unknown, like a log that has dropped its beginning. Past load is calculated from each machine's
 * current processors, adapters and arrays, so it is inexact once those change.
 */
export const forgetLoad = ({ series, now }: Pick<World, 'series' | 'now'>, until = now): void => {
  series['settings'] = [Math.max(until, series['settings']?.[0] ?? 0), FORGOTTEN];
};

/** A machine that has been off has had no load, so the load since then stays known, and with it the cost of its outage. */
export const forgetLoadOf = (world: ReadWorld, vm: VmId): void => {
  const { phase } = world.vms[vm];
  forgetLoad(world, phase.kind === 'off' ? phase.since : world.now);
};

/**
 * Marks past load as unknown if the machine has a disk on another array than this LUN. Call it before adding or
 * removing a disk on the LUN, or moving all disks there.
 */
export const forgetLoadAcrossArrays = (world: ReadWorld, vm: VmId, lun: LunId): void => {
  const isElsewhere = (disk: { lun: LunId | null }) =>
    disk.lun !== null && world.luns[disk.lun].array !== world.luns[lun].array;
  if (world.vms[vm].disks.some(isElsewhere)) forgetLoadOf(world, vm);
};
