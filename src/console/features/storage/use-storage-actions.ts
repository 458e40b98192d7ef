import { useAll, useDatacenter } from '../../store/hooks.tsx';
import { useReadOnly } from '../../store/selectors/rows.ts';
import { useLunRows } from '../../store/selectors/storage/lun-rows.ts';
import type { Action } from '../../ui/menus/action.ts';
import { arrayActions, lunActions, poolActions, type LunActionCallbacks } from './lun-actions.ts';
import { useObjectExtras } from '../../components/picture/object-extras.tsx';

/** Returns a function that gives the actions of a LUN, an array or a pool. */
export const useStorageActions = (given: Omit<LunActionCallbacks, 'readOnly' | 'isRedacted'>) => {
  const luns = useLunRows();
  const arrays = useAll('arrays');
  const callbacks = {
    ...given,
    readOnly: useReadOnly(),
    isRedacted: useDatacenter((state) => state.isRedacted),
  };
  const extras = useObjectExtras();
  const own = (id: string): Action[] => {
    const array = arrays.find((one) => one.id === id);
    if (array) return (array.pool ? poolActions : arrayActions)(array, callbacks);
    return lunActions(
      luns.find((one) => one.id === id),
      callbacks,
    );
  };
  return (id: string): Action[] => [...(extras?.menusOn(id) ?? []), ...own(id)];
};
