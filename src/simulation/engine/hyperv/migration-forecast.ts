/**
 * Predicts how long a quick migration takes on idle links and without jitter, in ms, for actions that showed no
 * forecast. It uses the same constants and rates as the real steps. Machines that share a LUN move together: they are
 * saved and restored in parallel, and each waits for the slowest (rule R-83).
 */
import type { HostId, VmId } from '../../domain/ids.ts';
import type { Migration } from '../../domain/records/virtual-machines.ts';
import { ownershipMs } from '../cluster/groups/group.ts';
import { resourcesOf, vmsOf } from '../cluster/resources/resource.ts';
import { pathRate, streamRate } from '../hardware/links.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { timingOf } from '../kernel/timing.ts';
import { stateMegabytes } from './saved-state.ts';
import { homeLun } from './virtual-machine.ts';

type GroupAsRead = ReadWorld['groups'][string];
type ResourceAsRead = ReadWorld['resources'][string];

/**
 * Returns the machines that are saved and restored when a VM moves: the VM first, then the running or paused ones of
 * its group.
 */
export const vmsMovingWith = (world: ReadWorld, id: VmId): VmId[] => {
  const all = [id];
  for (const other of vmsOf(world, world.vms[id].group!)) {
    const { kind } = world.vms[other].phase;
    if (other !== id && (kind === 'running' || kind === 'paused')) all.push(other);
  }
  return all;
};

const aloneMs = (size: number, rate: number): number => Math.ceil(size / rate - 1e-6);

/**
 * Returns when each of several simultaneous transfers ends. `each` caps the rate of one transfer and `all` their total,
 * in MB per ms.
 */
const sharedMs = (sizes: readonly number[], each: number, all: number): number[] => {
  const order = sizes.map((size, i) => ({ size, i })).sort((a, b) => a.size - b.size);
  const ends: number[] = [];
  let [at, sent] = [0, 0];
  order.forEach(({ size, i }, n) => {
    at += (size - sent) / Math.min(each, all / (order.length - n));
    sent = size;
    ends[i] = Math.ceil(at - 1e-6);
  });
  return ends;
};

/** Returns the time for a resource plus its longest chain of dependencies. */
const chainMs = (
  all: readonly ResourceAsRead[],
  one: ResourceAsRead,
  own: (of: ResourceAsRead) => number,
) => {
  let before = 0;
  for (const other of all)
    if (one.dependsOn.includes(other.id)) before = Math.max(before, chainMs(all, other, own));
  return before + own(one);
};

/**
 * Predicts the phases for machines that move together; the first sets the pace of their group. Saving is freezing and
 * writing; ownership runs from the end of a machine's save to the registration of its configuration; restoring is the
 * rest.
 */
export const predictMigrations = (
  world: ReadWorld,
  ids: readonly VmId[],
  from: HostId,
  to: HostId,
): Migration['predicted'][] => {
  const t = timingOf(world);
  const vms = ids.map((id) => world.vms[id]);
  const writes = transfers(world, vms, from, 'write');
  const reads = transfers(world, vms, to, 'read');
  const saves = writes.map((ms) => t.saveFixed + ms);
  const slowest = Math.max(...saves);
  const fixed = fixedMs(world, world.groups[vms[0].group!]);
  return vms.map(({ integrationServices }, i) => ({
    saveMs: saves[i],
    ownerMs: slowest - saves[i] + fixed,
    restoreMs: t.restoreFixed + reads[i] + t.restoreResume + (integrationServices ? 0 : t.noIntegration),
  }));
};

/** Returns how long each machine takes to write or read its state, all in parallel. */
const transfers = (
  world: ReadWorld,
  vms: readonly ReadWorld['vms'][string][],
  host: HostId,
  direction: 'write' | 'read',
): number[] => {
  const stream = streamRate(world, host);
  const sizes = vms.map((vm) => stateMegabytes(world, vm));
  const rates = vms.map((vm) => pathRate(world, host, world.luns[homeLun(vm)], direction));
  // Usually there is one machine, and no link to share.
  return vms.length === 1
    ? [aloneMs(sizes[0], Math.min(stream, rates[0]))]
    : sharedMs(sizes, stream, Math.min(...rates));
};

/**
 * Returns the time for the group's own steps. Resources that do not depend on each other go offline and come online in
 * parallel.
 */
const fixedMs = (world: ReadWorld, group: GroupAsRead): number => {
  const t = timingOf(world);
  const all = resourcesOf(world, group);
  const longest = (disk: number, configuration: number): number => {
    const own = ({ type }: ResourceAsRead) =>
      type === 'Physical Disk' ? disk : type === 'Virtual Machine Configuration' ? configuration : 0;
    let max = 0;
    for (const one of all) if (one.type === 'Virtual Machine') max = Math.max(max, chainMs(all, one, own));
    return max;
  };
  return (
    longest(t.diskOffline, t.configurationOffline) +
    ownershipMs(world, group) +
    longest(t.diskOnline, t.configurationOnline)
  );
};
