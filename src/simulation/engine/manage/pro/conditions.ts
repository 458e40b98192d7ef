/** The conditions that PRO monitors. Only the host CPU condition is VMM's own; the others are modeled on it. */
import { arrayRates } from '../../../domain/storage/array-rates.ts';
import type { ArrayId, HostId, VmId } from '../../../domain/ids.ts';
import { listed } from '../../../domain/text/listed.ts';
import type { ProFinding, TipKind } from '../../../domain/load/pro.ts';
import { SECOND } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import { formatCount, formatMB, formatPercent, formatQuantity } from '../../../../lib/format/format.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { runsDomainController } from '../updates/moves.ts';
import { addMemory, addProcessor, HOST_LIMITS, memoryOf, migrateFirst, only, usedMB } from './remedies.ts';
import type { ProMonitor, ProSample } from './samples.ts';

const DEFAULT_SAMPLES = 3;
/** Sixteen samples span 15 minutes. */
const MANY_SAMPLES = 16;
const VM_LIMITS = { cpu: 0.9, memory: 0.95 };
export const PORT_LIMITS = { machines: 4, mbps: 700 };
export const ARRAY_LIMIT = 0.8;

type Description = Pick<ProFinding, 'text' | 'reason' | 'advice' | 'remedy'>;
type Condition<Id> = (monitor: ProMonitor, id: Id) => Description | null;

const largestFirst = (vms: readonly VmId[], size: (vm: VmId) => number): VmId[] =>
  vms.toSorted((a, b) => size(b) - size(a));

const hostCpu: Condition<HostId> = (monitor, id) => {
  const { world, now, lasts } = monitor;
  const { name, logicalCpus } = world.hosts[id];
  const excess = (sample: ProSample) => sample.loadOn(id).processors - HOST_LIMITS.cpu * logicalCpus;
  if (!lasts(DEFAULT_SAMPLES, (sample) => excess(sample) > 0)) return null;
  const busiest = largestFirst(now.machinesOn(id), (vm) => now.loadOf(vm).processors);
  const isEnough = (vm: VmId) => now.loadOf(vm).processors >= excess(now);
  // The virtual machine with the least memory migrates fastest.
  const enough = largestFirst(busiest.filter(isEnough), (vm) => -memoryOf(world, vm));
  const share = Math.min(1, now.loadOn(id).processors / logicalCpus);
  return {
    text: `CPU utilization on ${name} has reached a critical level.`,
    reason: `Its processors are ${formatPercent(share)} busy, and were above ${formatPercent(HOST_LIMITS.cpu)} in three samples in a row.`,
    ...migrateFirst(monitor, [...enough, ...busiest.filter((vm) => !isEnough(vm))]),
  };
};

const hostMemory: Condition<HostId> = (monitor, id) => {
  const { world, now, lasts, faultSince } = monitor;
  const { name, ramMB, pressureMB, vms } = world.hosts[id];
  const used = usedMB(world, id);
  const usedAt = ({ at, machinesOn }: ProSample): number => {
    const then = machinesOn(id);
    const since = vms.reduce((sum, vm) => sum + (then.includes(vm) ? 0 : memoryOf(world, vm)), 0);
    return used - since - (faultSince('hostMemoryPressure', id) > at ? pressureMB : 0);
  };
  const limit = HOST_LIMITS.memory * ramMB;
  if (used <= limit || !lasts(DEFAULT_SAMPLES, (sample) => usedAt(sample) > limit)) return null;
  return {
    text: `${name} has only ${formatMB(Math.max(0, ramMB - used))} of memory available.`,
    reason: `More than ${formatPercent(HOST_LIMITS.memory)} of its ${formatMB(ramMB)} were in use in three samples in a row.`,
    ...migrateFirst(
      monitor,
      largestFirst(now.machinesOn(id), (vm) => memoryOf(world, vm)),
    ),
  };
};

const guestPorts: Condition<HostId> = ({ world, now, lasts }, id) => {
  const { name, nics } = world.hosts[id];
  const linked = nics.filter(({ purpose, link }) => purpose === 'guest' && link === 'up');
  const ports = linked.length;
  // The limits are those of a port of 1 Gbit/s.
  const gbits = Math.min(...linked.map(({ network }) => (network && world.networks[network].gbits) ?? 1));
  const [machines, mbps] = [PORT_LIMITS.machines * gbits, PORT_LIMITS.mbps * gbits];
  const isCrowded = ({ machinesOn, loadOn }: ProSample) =>
    machinesOn(id).length > machines * ports || loadOn(id).networkMbps > mbps * ports;
  if (ports === 0 || !lasts(DEFAULT_SAMPLES, isCrowded)) return null;
  return {
    text: `${name} has only ${formatQuantity(ports, 'network port')} for ${formatQuantity(now.machinesOn(id).length, 'virtual machine')}.`,
    reason: `They send ${formatCount(Math.round(now.loadOn(id).networkMbps))} Mbit/s. One port should serve at most ${machines} virtual machines and ${formatCount(mbps)} Mbit/s.`,
    ...only(`Add a network port to ${name}, or move virtual machines to another host.`),
  };
};

const controllers: Condition<HostId> = (monitor, id) => {
  const { world, now, lasts } = monitor;
  const { name, cluster } = world.hosts[id];
  const among = ({ machinesOn }: ProSample) => machinesOn(id).filter((vm) => runsDomainController(world, vm));
  if (cluster === null || !lasts(DEFAULT_SAMPLES, (sample) => among(sample).length > 1)) return null;
  return {
    text: `${listed(among(now).map((vm) => world.vms[vm].name))} run on the same node.`,
    reason: `If ${name} fails, these domain controllers go down together.`,
    ...migrateFirst(monitor, among(now).toReversed()),
  };
};

const vmCpu: Condition<VmId> = ({ world, lasts }, id) => {
  const { name, vcpus } = world.vms[id];
  if (!lasts(MANY_SAMPLES, ({ loadOf }) => loadOf(id).processors > VM_LIMITS.cpu * vcpus)) return null;
  return {
    text: `${name} needs more processors.`,
    reason: `With ${formatQuantity(vcpus, 'processor')}, it has been more than ${formatPercent(VM_LIMITS.cpu)} busy for 15 minutes.`,
    ...addProcessor(world, id),
  };
};

const vmMemory: Condition<VmId> = ({ world, lasts }, id) => {
  const { name, ramMB, dynamicMemory } = world.vms[id];
  const isFull = ({ loadOf }: ProSample) => loadOf(id).memoryMB > VM_LIMITS.memory * ramMB;
  if (dynamicMemory !== null || !lasts(MANY_SAMPLES, isFull)) return null;
  return {
    text: `${name} needs more memory.`,
    reason: `More than ${formatPercent(VM_LIMITS.memory)} of its ${formatMB(ramMB)} have been in use for 15 minutes.`,
    ...addMemory(world, id),
  };
};

const arrayLoad: Condition<ArrayId> = ({ world, now, lasts }, id) => {
  const array = world.arrays[id];
  // The I/O of a virtual machine counts for the LUN of its system disk.
  const vms = array.luns.flatMap((lun) => world.luns[lun].vms.filter((vm) => world.vms[vm].luns[0] === lun));
  const iopsIn = ({ loadOf }: ProSample) => vms.reduce((sum, vm) => sum + loadOf(vm).iops, 0);
  const iops = arrayRates(array).iops * SECOND;
  if (array.down || iops === 0 || !lasts(DEFAULT_SAMPLES, (sample) => iopsIn(sample) > ARRAY_LIMIT * iops))
    return null;
  const busiest = largestFirst(vms, (vm) => now.loadOf(vm).iops).slice(0, 3);
  return {
    text: `${array.name} is close to its limit.`,
    reason: `Its virtual machines ask for ${formatCount(Math.round(iopsIn(now)))} I/Os per second, and it can serve ${formatCount(Math.round(iops))}.`,
    ...only(`Move the busiest to another array: ${listed(busiest.map((vm) => world.vms[vm].name))}.`),
  };
};

const OF_HOSTS = { hostCpu, hostMemory, controllers, guestPorts };
const OF_VMS = { vmCpu, vmMemory };
const CRITICAL: readonly TipKind[] = ['hostCpu', 'hostMemory'];

type Source = Partial<Pick<ProFinding, 'vm' | 'host' | 'array' | 'cluster'>>;

const watch = <Id extends string>(
  conditions: Partial<Record<TipKind, Condition<Id>>>,
): ((monitor: ProMonitor, id: Id, source: Source, found: ProFinding[]) => void) => {
  const all = Object.entries(conditions) as [TipKind, Condition<Id>][];
  return (monitor, id, source, found) => {
    for (const [kind, condition] of all) {
      const description = condition(monitor, id);
      if (description === null) continue;
      const severity = CRITICAL.includes(kind) ? 'Critical' : 'Warning';
      const nowhere = { vm: null, host: null, array: null, cluster: null };
      found.push({ id: `${kind}/${id}`, kind, severity, ...nowhere, ...source, ...description });
    }
  };
};
const [watchHost, watchVm, watchArray] = [watch(OF_HOSTS), watch(OF_VMS), watch({ arrayLoad })];

/** Finds the conditions that hold for these hosts and their virtual machines; without `hosts`, for the whole datacenter. */
export function* proFindingsOf(monitor: ProMonitor, hosts?: readonly HostId[]): Sliced<ProFinding[]> {
  const { world } = monitor;
  const found: ProFinding[] = [];
  for (const id of hosts ?? allOf(world.hosts).map((host) => host.id)) {
    yield;
    const { power, cluster, vms } = world.hosts[id];
    if (power.kind !== 'on') continue;
    watchHost(monitor, id, { host: id, cluster }, found);
    for (const vm of vms) watchVm(monitor, vm, { vm, cluster }, found);
  }
  if (hosts === undefined)
    for (const { id } of allOf(world.arrays)) {
      yield;
      watchArray(monitor, id, { array: id }, found);
    }
  return found;
}
