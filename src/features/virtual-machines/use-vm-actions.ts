import { useMemo, useSyncExternalStore } from 'react';

import { useOrder } from '../../client/order.tsx';
import type { VmId } from '../../domain/ids.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import type { Action } from '../../ui/action.ts';
import { laterValue } from '../../ui/later.tsx';
import type { Offer } from './offers.ts';
import type { Elsewhere } from './selection-actions.ts';

/** The entries depend on what the datacenter would refuse, and say why in its words: the grid does not wait for that. */
const [useEntries, VmActionsMissing] = laterValue(() => import('./selection-actions.ts'));
export { VmActionsMissing };
type Entries = ReturnType<typeof useEntries>;

const NONE: readonly Offer[] = [];

const useOffers = (ids: ReadonlySet<string>, entries: Entries): readonly Offer[] => {
  const store = useStore();
  const derive = useMemo(
    () => stableValue(({ tables }) => entries?.offersFor(ids, tables) ?? NONE),
    [ids, entries],
  );
  return useSyncExternalStore(store.subscribe, () => derive(store));
};

/** The actions of the selection, and the same ones for whatever a context menu is opened on. null while they are loading. */
export const useVmActions = (selection: ReadonlySet<string>, elsewhere: Elsewhere) => {
  const entries = useEntries();
  const store = useStore();
  const order = useOrder();
  const offers = useOffers(selection, entries);
  const readOnly = useReadOnly();
  const tables = () => store.getState().tables;
  // Entries also depend on what no offer tells, such as a backup or a checkpoint.
  const selected = useDatacenter((state) => state.tables.vms.get(selection.values().next().value as VmId));

  /** A context menu stands on the selection, except at the very instant at which it opens. */
  const isSelection = (ids: readonly string[]) =>
    ids.length === selection.size && ids.every((id) => selection.has(id));

  const build = (of: readonly Offer[], ids: ReadonlySet<string>, isMenu = false): Action[] | null =>
    entries && entries.selectionActions(of, ids, { tables, order, elsewhere, readOnly, isMenu, selected });

  return {
    actions: selection.size === 0 ? [] : build(offers, selection),
    actionsOf: (ids: readonly string[]) =>
      build(isSelection(ids) ? offers : (entries?.offersFor(ids, tables()) ?? NONE), new Set(ids), true),
  };
};
