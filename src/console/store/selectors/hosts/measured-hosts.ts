/** The Hosts grid's rows: hosts with their virtual machines, disks and memory in use. */
import type { DatacenterState } from '../../datacenter-store.ts';
import { availableMemory } from './host-memory.ts';
import { hostRowsIn, type HostRow } from './host-rows.ts';
import { useDerived } from '../rows.ts';
import { stableRows } from '../../memo/stable-rows.ts';

export type MeasuredHost = HostRow & { vms: number; disks: number; usedMB: number; availableMB: number };

const measure = (row: HostRow, { tables, at }: DatacenterState): MeasuredHost => {
  const host = tables.hosts.get(row.id)!;
  const availableMB = availableMemory(host, tables, at);
  const usedMB = host.power.kind === 'on' ? row.ramMB - availableMB : 0;
  return { ...row, vms: host.vms.length, disks: host.mounted.length, usedMB, availableMB };
};

const measuredHosts = stableRows((state) => hostRowsIn(state).map((row) => measure(row, state)));

export const useMeasuredHosts = (): readonly MeasuredHost[] => useDerived(measuredHosts);
