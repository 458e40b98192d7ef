/**
 * Hooks for the derived rows that the first render needs. Other hooks live beside their rows, and load with their
 * views.
 */
import { useMemo, useSyncExternalStore } from 'react';
import { clusterHealth, type ClusterHealth } from './clusters/cluster-health.ts';
import type { DatacenterStore } from '../datacenter-store.ts';
import { useDatacenter, useStoreToSubscribe } from '../hooks.tsx';
import { hostRows, type HostRow } from './hosts/host-rows.ts';
import { rowsWhere } from '../memo/rows-where.ts';
import { vmRows, type VmRow } from './vms/vm-rows.ts';

/** Subscribes to a derived value. `derive` must return the same object while nothing changes. */
export const useDerived = <T>(derive: (store: DatacenterStore) => T): T => {
  const store = useStoreToSubscribe();
  return useSyncExternalStore(store.subscribe, () => derive(store));
};

export const vmRowsWhere = (test: (row: VmRow) => boolean): typeof vmRows => {
  const filter = rowsWhere(test);
  return (store) => filter(vmRows(store));
};

/** Returns the rows that pass `test`, which must be stable between renders, or all rows are tested again. */
export const useVmRows = (test: (row: VmRow) => boolean): readonly VmRow[] =>
  useDerived(useMemo(() => vmRowsWhere(test), [test]));

export const useHostRows = (): readonly HostRow[] => useDerived(hostRows);
export const useClusterHealth = (): readonly ClusterHealth[] => useDerived(clusterHealth);

/** Returns why this window can neither open a datacenter nor change the history, or undefined if it can. */
export const useNotOwner = (): string | undefined =>
  useDatacenter(({ status }) => (status.kind === 'read-only' ? status.reason : undefined));

/** Returns why this window cannot start actions, or undefined if it can. */
export const useReadOnly = (): string | undefined => {
  const isStopped = useDatacenter(({ status }) => status.kind === 'crashed');
  return useNotOwner() ?? (isStopped ? 'The simulation stopped because of an internal error.' : undefined);
};
