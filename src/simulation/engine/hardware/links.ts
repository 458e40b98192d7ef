import { arrayRates } from '../../domain/storage/array-rates.ts';
import type { ArrayId, HostId, NetworkId } from '../../domain/ids.ts';
import { totalPathRates, LATER_FABRICS } from '../../domain/storage/fabrics.ts';
import { SECOND } from '../../domain/units.ts';
import { noteCapacity } from '../kernel/activity-log.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { setCapacity } from '../kernel/flows.ts';
import { memoizeById } from '../kernel/memoize-by-id.ts';
import { timingOf } from '../kernel/timing.ts';
import type { SharedLink, StepFunction, World } from '../kernel/world.ts';
import { speedOf } from '../../domain/load/speed.ts';

// Caches link names, because looking up a newly built string is slow and every transfer looks up eight.
const hostLinks = memoizeById((host: HostId) => ({
  write: `${host}|write`,
  read: `${host}|read`,
  cpu: `${host}|cpu`,
}));
const arrayLinks = memoizeById((array: ArrayId) => ({
  write: `${array}|write`,
  read: `${array}|read`,
  iops: `${array}|iops`,
}));

/** A host's storage path, one direction. */
const storageLink = (host: HostId, direction: 'write' | 'read') => hostLinks(host)[direction];
/** Returns the history of a host's save or restore throughput in MB/s. */
export const throughputOf = (world: World, host: HostId, what: 'save' | 'restore'): StepFunction =>
  world.links[storageLink(host, what === 'save' ? 'write' : 'read')]?.throughput ?? [];
export const processorLink = (host: HostId) => hostLinks(host).cpu;
export const arrayLink = (array: ArrayId, what: 'write' | 'read' | 'iops') => arrayLinks(array)[what];

const link = (capacity: number, throughput: SharedLink['throughput'] = null): SharedLink => ({
  capacity,
  flows: [],
  throughput,
});

/** Adds the shared capacities of a host, in units per ms. */
export const addHostLinks = (world: World, id: HostId): void => {
  const host = world.hosts[id];
  const rates = totalPathRates(host, timingOf(world).links);
  world.links[storageLink(id, 'write')] = link(rates.write / 1000, []);
  world.links[storageLink(id, 'read')] = link(rates.read / 1000, []);
  world.links[processorLink(id)] = link(host.logicalCpus);
};

/** Updates the capacity of a host's storage links after paths were lost or came back. */
export const rerate = (ctx: Ctx, id: HostId): void => {
  const host = ctx.world.hosts[id];
  const rates = totalPathRates(host, timingOf(ctx.world).links);
  setCapacity(ctx, storageLink(id, 'write'), (speedOf(host) * rates.write) / 1000);
  setCapacity(ctx, storageLink(id, 'read'), (speedOf(host) * rates.read) / 1000);
};

export const addArrayLinks = (world: World, id: ArrayId): void => {
  const array = world.arrays[id];
  world.links[arrayLink(id, 'write')] = link(array.writeMBs / 1000);
  world.links[arrayLink(id, 'read')] = link(array.readMBs / 1000);
  world.links[arrayLink(id, 'iops')] = link(array.iops / 1000);
};

/**
 * The key of a host's send or receive link on a network. Null stands for the implicit network of a file that names
 * none.
 */
const networkLink = (host: HostId, network: NetworkId | null, direction: 'send' | 'receive') =>
  `${host}|${network ?? 'network:0'}|${direction}`;

/** Returns a network's one-way throughput between two hosts in MB/s. */
export const networkMBs = (world: ReadWorld, network: NetworkId | null): number =>
  timingOf(world).network * (network === null ? 1 : (world.networks[network].gbits ?? 1));

/** Our estimate: a newer server reads or writes one file this many times as fast as a server of 2008. */
const NEWER_STREAM_FACTOR = 4;

/** Returns the maximum rate of one save, restore or file copy on a host, in MB per ms. */
export const streamRate = (world: ReadWorld, host: HostId): number =>
  (timingOf(world).stream * (LATER_FABRICS.includes(world.hosts[host].fabric) ? NEWER_STREAM_FACTOR : 1)) /
  1000;

/** Adds a host's network links, because R2 nodes exchange more than heartbeats. */
export const addNetworkLinks = (world: World, id: HostId): void => {
  for (const [key, capacity] of networkLinksOf(world, id)) world.links[key] ??= link(capacity);
};

function* networkLinksOf(world: ReadWorld, id: HostId): Generator<[key: string, capacity: number]> {
  const host = world.hosts[id];
  for (const network of new Set([null, ...host.nics.map((nic) => nic.network)]))
    for (const direction of ['send', 'receive'] as const)
      yield [networkLink(id, network, direction), (speedOf(host) * networkMBs(world, network)) / 1000];
}

/** Updates all shared capacities of a host after its speed changed (F-71). */
export const rerateHost = (ctx: Ctx, id: HostId): void => {
  const { hosts, links } = ctx.world;
  rerate(ctx, id);
  setCapacity(ctx, processorLink(id), speedOf(hosts[id]) * hosts[id].logicalCpus);
  for (const [key, capacity] of networkLinksOf(ctx.world, id))
    if (key in links) setCapacity(ctx, key, capacity);
};

/** Returns the links that data crosses from one host to another. */
export const networkPath = (from: HostId, to: HostId, network: NetworkId | null): string[] => [
  networkLink(from, network, 'send'),
  networkLink(to, network, 'receive'),
];

export const rerateArray = (ctx: Ctx, id: ArrayId): void => {
  const rates = arrayRates(ctx.world.arrays[id]);
  for (const what of ['write', 'read', 'iops'] as const) setCapacity(ctx, arrayLink(id, what), rates[what]);
  noteCapacity(ctx.world as World, id, Math.round(rates.iops * SECOND));
};

/**
 * Returns the links that a transfer between a host's memory and a LUN crosses. Redirected I/O goes through the
 * coordinator.
 */
export const transferPath = (
  world: ReadWorld,
  host: HostId,
  lun: ReadWorld['luns'][string],
  direction: 'write' | 'read',
): string[] => {
  const via = lun.kind === 'csv' ? lun.access.find((access) => access.host === host) : undefined;
  const redirected = via?.how === 'redirected' && lun.mountedOn !== null;
  const first = storageLink(redirected ? lun.mountedOn! : host, direction);
  const path = timingOf(world).arrayCeilings ? [first, arrayLink(lun.array, direction)] : [first];
  if (!redirected) return path;
  const [from, to] = direction === 'write' ? [host, lun.mountedOn!] : [lun.mountedOn!, host];
  return [...networkPath(from, to, via.network), ...path];
};

/** Returns the rate of an otherwise idle path in MB per ms. Concurrent transfers share it. */
export const pathRate = (
  world: ReadWorld,
  host: HostId,
  lun: ReadWorld['luns'][string],
  direction: 'write' | 'read',
): number => {
  let minRate = Infinity;
  for (const key of transferPath(world, host, lun, direction))
    minRate = Math.min(minRate, world.links[key].capacity);
  return minRate;
};
