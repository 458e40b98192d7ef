/** Filters the virtual machines by the selection in the tree. */
import { useMemo } from 'react';
import type { Tables } from '../../datacenter-store.ts';
import { useDatacenter, useEntity, useNameOf } from '../../hooks.tsx';
import { useDerived, vmRowsWhere } from '../rows.ts';
import { vmRows, type VmRow } from './vm-rows.ts';
import { withSubgroups } from '../../../../simulation/domain/hosts/host-groups.ts';
import type { AnyId, ArrayId, LunId } from '../../../../simulation/domain/ids.ts';

/** Returns the clusters and standalone hosts of a host group and its subgroups; empty for any other id. */
const membersOf = ({ hosts, hostGroups }: Tables, within: string | null): string[] => {
  if (!within?.startsWith('hostGroup:')) return [];
  const groups = withSubgroups(hostGroups.values(), within);
  return [...hosts.values()].flatMap(({ id, cluster, hostGroup }) =>
    groups.has(hostGroup) ? (cluster ?? id) : [],
  );
};

const isInScope = (
  row: VmRow,
  within: string,
  luns: ReadonlySet<LunId>,
  members: ReadonlySet<string | null>,
): boolean =>
  members.has(row.cluster) ||
  members.has(row.place) ||
  row.id === within ||
  row.place === within ||
  row.cluster === within ||
  row.luns.some((lun) => luns.has(lun));

export type Scope = { rowsIn: typeof vmRows; where: string };

/** Returns a row selector for a host group, cluster, host, array or single virtual machine, and the name of that scope. */
export const useScopeOf = (within: string | null): Scope => {
  // Subscribes to the array instead of all LUNs, which change constantly.
  const array = useEntity('arrays', within as ArrayId | null);
  const nameOf = useNameOf();
  const luns = array?.luns;
  // Joined into a string, so that other changes of the hosts cause no re-render.
  const members = useDatacenter(({ tables }) => membersOf(tables, within).join());
  const rowsIn = useMemo(() => {
    const inGroup = new Set(members.split(','));
    const onArray = new Set(luns);
    return within === null ? vmRows : vmRowsWhere((row) => isInScope(row, within, onArray, inGroup));
  }, [within, luns, members]);
  // An id from the URL may be anything. One without a name is shown as it is.
  return { rowsIn, where: within === null ? '' : nameOf(within as AnyId) };
};

export const useScope = (within: string | null): { rows: readonly VmRow[]; where: string } => {
  const { rowsIn, where } = useScopeOf(within);
  return { rows: useDerived(rowsIn), where };
};
