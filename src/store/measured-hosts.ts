/** The Hosts grid's rows: hosts with their virtual machines, disks and memory in use. */
import type { Host } from '../domain/records/hardware.ts';
import type { DatacenterState } from './datacenter-store.ts';
import { hasDynamicMemory, keptMemory, usedMemory } from './host-memory.ts';
import { hostRowsIn, type HostRow } from './host-rows.ts';
import { useDerived } from './rows.ts';
import { stableRows } from './stable-rows.ts';

export type MeasuredHost = HostRow & { vms: number; disks: number; usedMB: number; availableMB: number };

/** By the host: what is on it changes with it, and static memory never does. null: there is other memory, too. */
const used = new WeakMap<Host, number | null>();

const usedOf = (host: Host, state: DatacenterState): number => {
  const { tables } = state;
  let found = used.get(host);
  if (found === undefined)
    used.set(host, (found = hasDynamicMemory(host, tables) ? null : keptMemory(host, tables)));
  return found ?? usedMemory(host, tables, state.at);
};

/** By the host, so that only rows that may be different are made and compared. */
const known = new WeakMap<Host, { row: HostRow; measured: MeasuredHost }>();

const measure = (row: HostRow, state: DatacenterState): MeasuredHost => {
  const host = state.tables.hosts.get(row.id)!;
  const usedMB = host.power.kind === 'on' ? usedOf(host, state) : 0;
  const before = known.get(host);
  if (before?.row === row && before.measured.usedMB === usedMB) return before.measured;
  const availableMB = usedMB === 0 ? 0 : row.ramMB - usedMB;
  const measured = { ...row, vms: host.vms.length, disks: host.mounted.length, usedMB, availableMB };
  known.set(host, { row, measured });
  return measured;
};

const measuredHosts = stableRows((state) => hostRowsIn(state).map((row) => measure(row, state)));

export const useMeasuredHosts = (): readonly MeasuredHost[] => useDerived(measuredHosts);
