/** What the choice in the tree leaves of the virtual machines. */
import { useMemo } from 'react';
import { useEntity, useNameOf } from './hooks.tsx';
import { useDerived, vmRowsWhere } from './rows.ts';
import { vmRows, type VmRow } from './vm-rows.ts';
import type { AnyId, ArrayId, LunId } from '../domain/ids.ts';

const lies = (row: VmRow, within: string, luns: ReadonlySet<LunId>): boolean =>
  row.id === within ||
  row.place === within ||
  row.cluster === within ||
  row.luns.some((lun) => luns.has(lun));

export type Scope = { rowsIn: typeof vmRows; where: string };

/** How to get the rows of a cluster, of a host or on an array, or one alone, and how to say where that is. */
export const useScopeOf = (within: string | null): Scope => {
  // Not of every LUN there is: they change all the time.
  const array = useEntity('arrays', within as ArrayId | null);
  const nameOf = useNameOf();
  const luns = array?.luns;
  const rowsIn = useMemo(() => {
    const onArray = new Set(luns);
    return within === null ? vmRows : vmRowsWhere((row) => lies(row, within, onArray));
  }, [within, luns]);
  // An id out of the address may be anything; what has no name is shown as it stands there.
  return { rowsIn, where: within === null ? '' : nameOf(within as AnyId) };
};

export const useScope = (within: string | null): { rows: readonly VmRow[]; where: string } => {
  const { rowsIn, where } = useScopeOf(within);
  return { rows: useDerived(rowsIn), where };
};
