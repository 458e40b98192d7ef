/**
 * Places each virtual machine on its own host if it fits. Otherwise the machine moves to another host or starts turned
 * off.
 */
import { maxHostVcpus, maxRunningVms } from '../../../../simulation/domain/versions/limits.ts';
import { HOST_RESERVE_MB, vmMemoryMB } from '../../../../simulation/domain/hosts/memory.ts';
import { PRIORITIES } from '../../../../simulation/domain/roles/settings.ts';
import type { InventoryHost } from '../inventory.ts';
import type { ConvertedMachine, TargetPlatform } from './machines.ts';

export type ConvertedHost = {
  /** null for a proposed host. */
  source: InventoryHost | null;
  name: string;
  ramMB: number;
  cpus: number;
  isOn: boolean;
  isPaused: boolean;
};

/**
 * `home`: the host that the files give. `lacksCapacity`: the machine should run, but fits nowhere and starts turned
 * off.
 */
export type PlacedMachine = {
  machine: ConvertedMachine;
  on: ConvertedHost;
  home: ConvertedHost | undefined;
  lacksCapacity: boolean;
};

export type PlacementRules = TargetPlatform & { placement: 'spread' | 'fill'; mayMove: boolean };

type FreeCapacity = { host: ConvertedHost; memoryMB: number; vcpus: number; places: number };

export const takenMB = ({ presentMB }: ConvertedMachine): number => vmMemoryMB(presentMB);

export const isRunning = ({ machine, lacksCapacity }: PlacedMachine): boolean =>
  machine.state === 'running' && !lacksCapacity;

const capacityOf = (host: ConvertedHost, { os }: TargetPlatform): FreeCapacity => ({
  host,
  memoryMB: host.ramMB - HOST_RESERVE_MB,
  vcpus: maxHostVcpus(host.cpus, os),
  places: host.isOn ? maxRunningVms({ logicalCpus: host.cpus, processorUpdate: false }, os) : 0,
});

const fits = (capacity: FreeCapacity, machine: ConvertedMachine): boolean =>
  capacity.places > 0 &&
  capacity.memoryMB >= takenMB(machine) &&
  capacity.vcpus >= Math.min(machine.vcpus, capacity.host.cpus);

const take = (capacity: FreeCapacity, machine: ConvertedMachine): ConvertedHost => {
  capacity.memoryMB -= takenMB(machine);
  capacity.vcpus -= Math.min(machine.vcpus, capacity.host.cpus);
  capacity.places -= 1;
  return capacity.host;
};

const mayOwn = (
  { source: { possibleOwners }, blockers }: ConvertedMachine,
  { host }: FreeCapacity,
): boolean =>
  (possibleOwners.length === 0 || possibleOwners.includes(host.source?.name ?? '')) &&
  !blockers.some(({ excludes }) => excludes(host.source));

/** Returns the hosts that take machines without a home: those in service, if there are any. */
const receiversOf = (capacities: readonly FreeCapacity[]): readonly FreeCapacity[] =>
  [
    capacities.filter(({ host }) => host.isOn && !host.isPaused),
    capacities.filter(({ host }) => host.isOn),
  ].find((some) => some.length > 0) ?? capacities;

const bestOf = (
  capacities: readonly FreeCapacity[],
  machine: ConvertedMachine,
  { placement }: PlacementRules,
): FreeCapacity | undefined => {
  let best: FreeCapacity | undefined;
  for (const capacity of capacities)
    if (
      fits(capacity, machine) &&
      mayOwn(machine, capacity) &&
      (!best || (placement === 'spread' && capacity.memoryMB > best.memoryMB))
    )
      best = capacity;
  return best;
};

const rankOf = ({ source }: ConvertedMachine): number => PRIORITIES.indexOf(source.priority ?? 'medium');

/**
 * Returns each machine's placement, in input order. Machines that cannot move, then those of higher priority, get their
 * own host first. Larger ones go before smaller ones, because they are harder to fit.
 */
export const assignHosts = (
  hosts: readonly ConvertedHost[],
  machines: readonly ConvertedMachine[],
  rules: PlacementRules,
): PlacedMachine[] => {
  const capacities = hosts.map((host) => capacityOf(host, rules));
  const byName = new Map(capacities.map((capacity) => [capacity.host.source?.name, capacity]));
  const homeOf = ({ source }: ConvertedMachine) =>
    source.host === null ? undefined : byName.get(source.host);
  const receivers = receiversOf(capacities);
  const running = machines
    .filter(({ state }) => state === 'running')
    .toSorted(
      (a, b) => +a.isClustered - +b.isClustered || rankOf(b) - rankOf(a) || b.presentMB - a.presentMB,
    );
  const found = new Map<ConvertedMachine, ConvertedHost>();
  for (const machine of running) {
    const home = homeOf(machine);
    if (home && fits(home, machine)) found.set(machine, take(home, machine));
  }
  for (const machine of running.filter((one) => !found.has(one))) {
    const home = homeOf(machine)?.host;
    const isFree = !home || (machine.isClustered && (rules.mayMove || !home.isOn));
    const capacity = isFree && bestOf(receivers, machine, rules);
    if (capacity) found.set(machine, take(capacity, machine));
  }
  let turn = 0;
  return machines.map((machine) => {
    const home = homeOf(machine)?.host;
    // A node that is off cannot own anything.
    const stays = home && (home.isOn || !rules.isCluster);
    const on = found.get(machine) ?? (stays ? home : receivers[turn++ % receivers.length].host);
    return { machine, on, home, lacksCapacity: machine.state === 'running' && !found.has(machine) };
  });
};
