/**
 * Caches slowness samples, because a sample of 8,000 machines takes 70 ms and every cost query needs up to 13. A past
 * sample depends only on append-only logs and on settings. When the settings change, the cache is cleared.
 */
import type { VmId } from '../../../domain/ids.ts';
import type { Slowdown } from '../../../domain/load/contention.ts';
import type { Service } from '../../../domain/services/service.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { originOf } from '../../kernel/origin.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { capacityOfArray, capacityOfPorts } from '../../load/capacity.ts';
import { growthAt } from '../../load/growth.ts';
import { mirrorOf } from '../../load/mirror-latency.ts';

/** The slowest machine of a service that is too slow, and the share of its running machines that is. */
export type TooSlow = Slowdown & { vm: VmId; share: number };
/** Keyed by service name; empty if no service is too slow. */
export type SlownessSample = ReadonlyMap<string, TooSlow>;

/** More samples than one query takes in the smallest datacenter that can be slow for long. */
const MAX_SAMPLES = 50_000;

/** A time before the first entry of any log, at which only the settings count. */
const BEFORE_LOGS = -1;

/** The cache key: what a sample reads besides the logs. Machines are omitted, because changing one moves `knownFrom`. */
const settingsOf = (world: ReadWorld, services: readonly Service[], knownFrom: SimMs): string =>
  JSON.stringify([
    knownFrom,
    services,
    allOf(world.hosts).map(({ id }) => [id, capacityOfPorts(world, id).at(BEFORE_LOGS)]),
    allOf(world.arrays).map(({ id }) => [
      capacityOfArray(world, id).at(BEFORE_LOGS),
      mirrorOf(world, id)?.addedAt(BEFORE_LOGS, 1),
    ]),
    growthAt(world, BEFORE_LOGS),
  ]);

const known = new WeakMap<object, { settings: string; samples: Map<SimMs, SlownessSample> }>();

/**
 * Returns a datacenter's sample cache, keyed by time, for the caller to read and extend. Only past instants belong in
 * it.
 */
export const samplesIn = (
  world: ReadWorld,
  services: readonly Service[],
  knownFrom: SimMs,
): Map<SimMs, SlownessSample> => {
  // A change in the current instant may be followed by another in the same instant, so cache nothing.
  if (knownFrom > 0 && knownFrom >= world.now) return new Map();
  const [origin, settings] = [originOf(world), settingsOf(world, services, knownFrom)];
  const kept = known.get(origin);
  if (kept?.settings === settings && kept.samples.size < MAX_SAMPLES) return kept.samples;
  return known.set(origin, { settings, samples: new Map() }).get(origin)!.samples;
};
