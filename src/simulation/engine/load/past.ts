/** Reconstructs the past activity of virtual machines and hosts by reading the logs backward from the present. */
import type { ArrayId, GuestClusterId, HostId, LunId, VmId } from '../../domain/ids.ts';
import type { Surge } from '../../domain/load/profiles.ts';
import type { SimMs } from '../../domain/units.ts';
import { cpuActivityOf, type CpuActivity } from '../../domain/load/activity.ts';
import {
  activeNodeKey,
  ACTIVITY_CODES,
  activityKey,
  FORGOTTEN,
  loggedAt,
  lunArrayKey,
  surgeKey,
} from '../kernel/activity-log.ts';
import type { ReadWorld } from '../kernel/context.ts';

/** `vm` is null for the host itself. `from` is -Infinity if the interval began before anything that is known. */
export type CpuInterval = { vm: VmId | null; host: HostId; activity: CpuActivity; from: SimMs; to: SimMs };

/** Returns the time from which the logs of all these hosts are complete. */
export const knownFrom = (world: ReadWorld, hosts: readonly HostId[]): SimMs =>
  hosts.reduce((latest, host) => {
    const log = world.series[activityKey(host)] ?? [];
    return log[1] === FORGOTTEN ? Math.max(latest, log[0]) : latest;
  }, 0);

/** Returns the time from which all past load is known: no log has dropped it, and no machine has been changed since. */
export const loadKnownFrom = ({ series, removed }: ReadWorld): SimMs => {
  let from = 0;
  for (const log of Object.values(series)) if (log[1] === FORGOTTEN) from = Math.max(from, log[0]);
  for (const { served } of Object.values(removed))
    if (served && !served.size) from = Math.max(from, served.to);
  return from;
};

/**
 * Returns the properties that determine a virtual machine's load. Deleted machines count too, so that the past stays
 * unchanged.
 */
export const workloadOf = (world: ReadWorld, id: VmId) => {
  if (Object.hasOwn(world.vms, id)) return world.vms[id];
  const { app, size } = world.removed[id].served!;
  return { id, app, surge: null, ...size! };
};

export const hasWorkload = (world: ReadWorld, id: string): id is VmId =>
  Object.hasOwn(world.vms, id) || world.removed[id]?.served?.size !== undefined;

const LOGS_OF_LOAD = /^(activity|surge|capacity|mirror|speed|node)\||^growth$/;

/**
 * The instants after `since` at which a machine, a surge, a capacity, an active node or the customers changed.
 * Between them, only the curves move.
 */
export const loadChanges = ({ series }: ReadWorld, since: SimMs): SimMs[] => {
  const instants = new Set<SimMs>();
  for (const [key, log] of Object.entries(series)) {
    if (!LOGS_OF_LOAD.test(key)) continue;
    const isOfHost = (code: number) => code < ACTIVITY_CODES.length && key.startsWith('activity');
    for (let i = log.length - 2; i >= 0 && log[i] > since; i -= 2)
      if (!isOfHost(log[i + 1])) instants.add(log[i]);
  }
  return [...instants].sort((a, b) => a - b);
};

/**
 * Returns the activity intervals on a host since an instant, filtered by `isWanted`, which is also called for deleted
 * virtual machines.
 */
export const cpuIntervalsOn = (
  world: ReadWorld,
  host: HostId,
  since: SimMs,
  isWanted: (vm: VmId | null) => boolean,
): CpuInterval[] => {
  const intervals: CpuInterval[] = [];
  const open = new Map<VmId | null, CpuInterval>();
  const begin = (vm: VmId | null, activity: CpuActivity, to: SimMs) => {
    if (!isWanted(vm)) return;
    const later = open.get(vm);
    if (later) later.from = to;
    const interval = { vm, host, activity, from: -Infinity, to };
    open.set(vm, interval);
    if (activity !== 'none') intervals.push(interval);
  };
  const { power, vms } = world.hosts[host];
  begin(null, power.kind === 'off' ? 'none' : 'working', Infinity);
  for (const vm of vms) begin(vm, cpuActivityOf(world.vms[vm].phase), Infinity);
  const log = world.series[activityKey(host)] ?? [];
  for (let i = log.length - 2; i >= 0 && log[i] > since; i -= 2) {
    const number = Math.floor(log[i + 1] / ACTIVITY_CODES.length);
    begin(number === 0 ? null : `vm:${number}`, ACTIVITY_CODES[log[i + 1] % ACTIVITY_CODES.length], log[i]);
  }
  return intervals;
};

const PARTS = ['processors', 'memoryMB'] as const;

/** Returns the virtual machines that have a surge log. This is faster than looking up the log of each of thousands. */
export const surgedIn = ({ series }: ReadWorld): Set<string> =>
  new Set(Object.keys(series).flatMap((key) => (key.startsWith('surge|') ? key.split('|')[1] : [])));

/** The instants at which a surge of a virtual machine began or ended. */
export const surgeChanges = (world: ReadWorld, vm: VmId): SimMs[] =>
  PARTS.flatMap((part) => (world.series[surgeKey(vm, part)] ?? []).filter((_, i) => i % 2 === 0));

export const surgeAt = (world: ReadWorld, vm: VmId, at: SimMs): Surge => {
  const [processors, memoryMB] = PARTS.map((part) => {
    const logged = loggedAt(world.series[surgeKey(vm, part)], at);
    return logged === undefined ? (workloadOf(world, vm).surge?.[part] ?? 0) : Math.max(0, logged);
  });
  return { processors, memoryMB };
};

/** Returns the array that held a LUN at an instant. */
export const arrayAt = (world: ReadWorld, lun: LunId, at: SimMs): ArrayId => {
  const logged = loggedAt(world.series[lunArrayKey(lun)], at) ?? FORGOTTEN;
  return logged === FORGOTTEN ? world.luns[lun].array : `array:${logged}`;
};

/** Returns which node of a guest cluster was the active one when, oldest first. */
export const activeNodesOf = (
  world: ReadWorld,
  id: GuestClusterId,
): { vm: VmId; from: SimMs; to: SimMs }[] => {
  const { createdAt = 0, lastActive } = world.guestClusters[id];
  const log = world.series[activeNodeKey(id)] ?? [];
  const spans: ReturnType<typeof activeNodesOf> = [];
  for (let i = 0; i < log.length; i += 2)
    if (log[i + 1] !== FORGOTTEN)
      spans.push({ vm: `vm:${log[i + 1]}`, from: spans.at(-1)?.to ?? createdAt, to: log[i] });
  return [...spans, { vm: lastActive, from: spans.at(-1)?.to ?? createdAt, to: Infinity }];
};
