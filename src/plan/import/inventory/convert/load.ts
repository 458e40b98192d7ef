/** Gives each running machine a processor load: its share of the measured load, or else an assumed one. */
import { formatPercent } from '../../../../lib/format/format.ts';
import { sumOf, maxOf } from '../../../../lib/format/numbers.ts';
import type { InventoryHost } from '../inventory.ts';
import type { InventoryGroup } from './groups.ts';
import { logicalProcessorsOf } from './hosts.ts';
import type { ConversionContext, ConvertedMachine } from './machines.ts';

const ownOf = ({ source: { cpuUsedPercent, processors }, vcpus }: ConvertedMachine): number | null =>
  typeof cpuUsedPercent === 'number' ? ((processors ?? vcpus) * cpuUsedPercent) / 100 : null;

/** Divides `busy` processors among machines: by their measured use if all have one, otherwise by processor count. */
const sharesOf = (busy: number, machines: readonly ConvertedMachine[]): [ConvertedMachine, number][] => {
  const areMeasured = machines.every((it) => ownOf(it) !== null) && machines.some(ownOf);
  const weightOf = (it: ConvertedMachine) => (areMeasured ? ownOf(it)! : it.vcpus);
  const all = sumOf(machines, weightOf);
  return machines.map((it) => [it, (busy * weightOf(it)) / all]);
};

/**
 * Returns the busy processors per machine that make each simulated host as busy as the real one. If a machine has no
 * host, only the total matches.
 */
const measuredOn = (
  hosts: readonly InventoryHost[],
  machines: readonly ConvertedMachine[],
): Map<ConvertedMachine, number> => {
  const largest = maxOf(machines, ({ vcpus }) => vcpus);

  const running = machines.filter(({ state }) => state === 'running');
  const byHost = Map.groupBy(running, ({ source }) => source.host);
  const usedOn = ({ name, cpuUsedPercent }: InventoryHost) =>
    cpuUsedPercent ??
    (Math.min(
      100,
      sumOf(byHost.get(name) ?? [], ({ source }) => source.hostCpuPercent ?? 0),
    ) ||
      NaN);
  const busyOf = (host: InventoryHost) => ((logicalProcessorsOf(host, largest) ?? NaN) * usedOn(host)) / 100;
  const up = hosts.filter(({ state }) => state !== 'down');
  const shares =
    byHost.has(null) && up.length > 0
      ? sharesOf(sumOf(up, busyOf), running)
      : up.flatMap((host) => sharesOf(busyOf(host), byHost.get(host.name) ?? []));
  return new Map(shares.filter(([, busy]) => Number.isFinite(busy)));
};

/** Returns the logical processors of the hosts that are not down, or NaN if those of one are unknown. */
const threadsIn = (hosts: readonly InventoryHost[], machines: readonly ConvertedMachine[]): number => {
  const largest = maxOf(machines, ({ vcpus }) => vcpus);
  return sumOf(hosts, (host) => (host.state === 'down' ? 0 : (logicalProcessorsOf(host, largest) ?? NaN)));
};

export const withLoad = (
  { hosts, title }: InventoryGroup,
  machines: readonly ConvertedMachine[],
  { notes, settings }: ConversionContext,
): ConvertedMachine[] => {
  const measured = measuredOn(hosts, machines);
  const busyOf = (it: ConvertedMachine) => measured.get(it) ?? ownOf(it);
  const isAssumed = (it: ConvertedMachine) =>
    it.state === 'running' && busyOf(it) === null && settings.applications === 'none';
  const isRead = machines.every((it) => it.state !== 'running' || busyOf(it) !== null);
  const cpuPercent = notes.amount('load', { isRead }, machines.some(isAssumed));
  if (notes.isAnswered('load') && machines.some(isAssumed)) {
    const running = machines.filter(({ state }) => state === 'running');
    const busy = sumOf(running, (it) => busyOf(it) ?? (it.vcpus * cpuPercent) / 100);
    const share = busy / threadsIn(hosts, machines);
    if (Number.isFinite(share)) notes.find('answered-load', `${title}: hosts ${formatPercent(share)} busy`);
  }
  return machines.map((it) => {
    const busy = busyOf(it);
    if (isAssumed(it)) return { ...it, load: { cpuPercent } };
    return busy === null || it.state !== 'running'
      ? it
      : { ...it, load: { processors: Math.min(100_000, Number(busy.toFixed(3))) } };
  });
};
