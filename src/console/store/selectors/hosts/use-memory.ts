import type { HostId } from '../../../../simulation/domain/ids.ts';
import { hasDynamicMemory, memoryOn, type HostMemory } from './host-memory.ts';
import { useDatacenter, useStableValue } from '../../hooks.tsx';
import { useTables } from '../../use-tables.ts';

const NONE: HostMemory = {};

/** Returns the memory of the virtual machines on a host, and re-renders only when it changes. */
export const useHostMemory = (id: HostId | null): HostMemory => {
  const tables = useTables();
  const host = useDatacenter((state) => (id === null ? undefined : state.tables.hosts.get(id)));
  const isDynamic = host !== undefined && hasDynamicMemory(host, tables);
  const at = useDatacenter((state) => (isDynamic ? state.at : 0));
  return useStableValue(host ? memoryOn(host, tables, at) : NONE);
};
