/** Names the form's virtual machines, and places each on its initial host. */
import { maxHostVcpus, maxRunningVms } from '../versions/limits.ts';
import { parentMB, vmMemoryMB } from '../hosts/memory.ts';
import {
  ROLE_KEYS,
  machineRoleIn,
  ROLES,
  type FormValues,
  type MachineRole,
  type RoleKey,
} from './values.ts';

export type PlacedMachine = MachineRole & {
  name: string;
  app: RoleKey;
  /** The index of its host. */
  on: number;
  /** False if no host has room for the machine. */
  runs: boolean;
};

/** Formats an index as the suffix of a name, counted from 1, as in `HVNODE01`. */
export const twoDigits = (index: number): string => String(index + 1).padStart(2, '0');

type Host = { freeMB: number; freeVcpus: number; freePlaces: number; roles: Map<RoleKey, number> };
type Planned = Omit<PlacedMachine, 'on' | 'runs'>;

const hasCapacity = (host: Host, { ramMB, vcpus }: Planned): boolean =>
  host.freePlaces > 0 && host.freeVcpus >= vcpus && host.freeMB >= vmMemoryMB(ramMB);

/** Prefers the host with fewer machines of the same role, then the one with more free memory. */
const isBetter = (host: Host, than: Host, { app }: Planned): boolean => {
  const more = (host.roles.get(app) ?? 0) - (than.roles.get(app) ?? 0);
  return more === 0 ? host.freeMB > than.freeMB : more < 0;
};

const take = (host: Host, { app, ramMB, vcpus }: Planned): void => {
  host.freeMB -= vmMemoryMB(ramMB);
  host.freeVcpus -= vcpus;
  host.freePlaces -= 1;
  host.roles.set(app, (host.roles.get(app) ?? 0) + 1);
};

const emptyHosts = ({ hosts, processors, os, ...values }: FormValues): Host[] =>
  Array.from({ length: hosts }, () => ({
    freeMB: values.memoryGB * 1_024 - parentMB(values),
    freeVcpus: maxHostVcpus(processors, os),
    freePlaces: maxRunningVms({ logicalCpus: processors, processorUpdate: false }, os),
    roles: new Map(),
  }));

/** Returns the unplaced machines, in the order of their roles. */
export const planned = ({ machines, os }: Pick<FormValues, 'machines' | 'os'>): Planned[] =>
  ROLE_KEYS.flatMap((app) =>
    Array.from({ length: machines[app] }, (_, i) => {
      const name = `VM-${ROLES[app].short}${twoDigits(i)}`;
      return { ...machineRoleIn(os, app), app, name };
    }),
  );

/**
 * Returns the placed machines, in the order of their roles. The largest are placed first, because they are hardest to
 * fit.
 */
export const placedMachinesOf = (values: FormValues): PlacedMachine[] => {
  const hosts = emptyHosts(values);
  const all = planned(values);
  const places = new Map<string, number>();
  for (const machine of all.toSorted((a, b) => b.ramMB - a.ramMB)) {
    const [first, ...others] = hosts.filter((host) => hasCapacity(host, machine));
    if (first === undefined) continue;
    const best = others.reduce((a, b) => (isBetter(b, a, machine) ? b : a), first);
    take(best, machine);
    places.set(machine.name, hosts.indexOf(best));
  }
  return all.map((machine, i) => ({
    ...machine,
    on: places.get(machine.name) ?? i % values.hosts,
    runs: places.has(machine.name),
  }));
};
