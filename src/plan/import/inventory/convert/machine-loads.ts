/** Compares the load of each host with the sum of its machines, for files that have both. */
import { formatPercent } from '../../../../lib/format/format.ts';
import { sumOf, maxOf } from '../../../../lib/format/numbers.ts';
import type { InventoryHost, InventoryMachine } from '../inventory.ts';
import type { InventoryGroup } from './groups.ts';
import { logicalProcessorsOf } from './hosts.ts';
import type { ConversionNotes } from './notes.ts';

/** Our assumption: two measurements of the same host differ by up to this many percentage points. */
const TOLERANCE_PERCENT = 5;

/** Returns the clock rate of all cores together, or NaN if it is unknown. A model such as "Gold 6240 @ 2.60GHz" has it. */
const capacityMHz = ({ cores, coreMHz, processorModel }: InventoryHost): number =>
  (cores ?? NaN) * (coreMHz ?? 1_000 * Number(/@ ?(\d\.\d+) ?GHz/i.exec(processorModel ?? '')?.[1]));

/** Turns a use in MHz into a share of the machine's host. */
const withHostShare = (machine: InventoryMachine, host: InventoryHost | undefined): InventoryMachine => {
  const percent = host && (100 * (machine.usedMHz ?? NaN)) / capacityMHz(host);
  return percent && Number.isFinite(percent) ? { hostCpuPercent: percent, ...machine } : machine;
};

/** Returns 0 for a peak: the peaks of several machines need not meet, so their sum may exceed that of the host. */
const percentOf = (machine: InventoryMachine, hostThreads: number): number => {
  const { hostCpuPercent, cpuUsedPercent, cpuPeakPercent, processors } = machine;
  if (hostCpuPercent !== undefined) return hostCpuPercent;
  return cpuUsedPercent === cpuPeakPercent ? 0 : ((cpuUsedPercent ?? 0) * (processors ?? 0)) / hostThreads;
};

/**
 * A host cannot be less busy than its machines. If the files say so, they were measured at different times, and the
 * hosts must carry the busier one.
 */
export const withMachineLoads = (group: InventoryGroup, notes: ConversionNotes): InventoryGroup => {
  const hostsByName = new Map(group.hosts.map((host) => [host.name, host]));
  const machines = group.machines.map((it) => withHostShare(it, hostsByName.get(it.host ?? '')));
  const running = Map.groupBy(
    machines.filter(({ power }) => power === 'on' || power === null),
    ({ host }) => host,
  );
  const largest = maxOf(machines, ({ processors }) => processors ?? 0);
  const hosts = group.hosts.map((host) => {
    const [threads, own] = [logicalProcessorsOf(host, largest) ?? Infinity, host.cpuUsedPercent ?? Infinity];
    const sum = Math.min(
      100,
      Math.round(sumOf(running.get(host.name) ?? [], (it) => percentOf(it, threads))),
    );
    if (sum <= own + TOLERANCE_PERCENT) return host;
    notes.find(
      'load-differs',
      `${host.name}: ${formatPercent(sum / 100)} instead of ${formatPercent(own / 100)}`,
    );
    return { ...host, cpuUsedPercent: sum };
  });
  return { ...group, hosts, machines };
};
