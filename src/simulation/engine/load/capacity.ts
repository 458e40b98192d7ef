/** The past capacity of arrays and of hosts' guest ports, read from the logs of their changes. */
import { arrayRates } from '../../domain/storage/array-rates.ts';
import type { ArrayId, HostId } from '../../domain/ids.ts';
import { PORT_PAYLOAD_MBPS } from '../../domain/load/contention.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { speedKey, capacityKey, FORGOTTEN } from '../kernel/activity-log.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { FULL_SPEED } from '../../domain/load/speed.ts';

/** `changes` lists the instants at which the capacity changed. */
export type CapacityHistory = { at: (at: SimMs) => number; changes: SimMs[] };

/** `whole` applies before the first entry of the log, and `present` where there is no log. */
const logged = (log: readonly number[] | undefined, whole: number, present: number): CapacityHistory => ({
  changes: log?.filter((_, i) => i % 2 === 0) ?? [],
  at: (at) => {
    if (log === undefined) return present;
    let i = log.length - 2;
    while (i >= 0 && log[i] > at) i -= 2;
    return i < 0 || log[i + 1] === FORGOTTEN ? whole : log[i + 1];
  },
});

/** I/Os per second. */
export const capacityOfArray = (world: ReadWorld, id: ArrayId): CapacityHistory => {
  const array = world.arrays[id];
  return logged(world.series[capacityKey(id)], array.iops, Math.round(arrayRates(array).iops * SECOND));
};

/** The share of its speed that a host or an array delivers, in percent. */
export const speedHistory = (
  { series }: ReadWorld,
  { id, speedPercent = FULL_SPEED }: ReadWorld['hosts' | 'arrays'][string],
): CapacityHistory => {
  const log = series[speedKey(id)] ?? [];
  return {
    changes: log.filter((_, i) => i % 2 === 0),
    at: (at) => {
      const next = log.findIndex((until, i) => i % 2 === 0 && until > at);
      return next === -1 ? speedPercent : log[next + 1] === FORGOTTEN ? FULL_SPEED : log[next + 1];
    },
  };
};

/**
 * The share of its speed that an array delivers, in percent. A pool is as slow as the slowest server whose drives it
 * uses, because mirrored writes wait for all copies (R-1967).
 */
export const arraySpeedHistory = (world: ReadWorld, id: ArrayId): CapacityHistory => {
  const array = world.arrays[id];
  const own = speedHistory(world, array);
  const slowed = (array.pool?.servers ?? []).flatMap(({ host, isPresent, maintenance }) => {
    const speed = speedHistory(world, world.hosts[host]);
    // The records do not keep when a server left the pool, except for one that has no power.
    const { power } = world.hosts[host];
    const until = isPresent && maintenance === null ? Infinity : power.kind === 'on' ? 0 : power.since;
    return speed.changes.length > 0 ? { speed, until } : [];
  });
  if (slowed.length === 0) return own;
  const changes = slowed.flatMap(({ speed, until }) => [
    ...speed.changes,
    ...(until < Infinity ? [until] : []),
  ]);
  return {
    changes: [...own.changes, ...changes].toSorted((a, b) => a - b),
    at: (at) =>
      Math.min(own.at(at), ...slowed.map(({ speed, until }) => (at < until ? speed.at(at) : FULL_SPEED))),
  };
};

export const portGbits = (
  world: ReadWorld,
  { network }: ReadWorld['hosts'][string]['nics'][number],
): number => (network === null ? 1 : (world.networks[network].gbits ?? 1));

/**
 * In Mbit/s. A host whose file names no guest port has one. Without any link, its guests count as unavailable, not
 * slow.
 */
export const capacityOfPorts = (world: ReadWorld, id: HostId): CapacityHistory => {
  const ports = world.hosts[id].nics.filter(({ purpose }) => purpose === 'guest');
  const linked = ports.filter(({ link }) => link === 'up');
  const { at, changes } = logged(world.series[capacityKey(id)], ports.length, linked.length);
  const gbits = ports.length === 0 ? 1 : Math.min(...ports.map((port) => portGbits(world, port)));
  return { at: (instant) => PORT_PAYLOAD_MBPS * gbits * Math.max(1, at(instant)), changes };
};
