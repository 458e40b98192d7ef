import { useExerciseRequest } from '../../../api-hooks/exercise.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useAll, useDatacenter } from '../../../store/hooks.tsx';
import { useHostRows, useReadOnly } from '../../../store/selectors/rows.ts';
import { useTables } from '../../../store/use-tables.ts';
import type { Action } from '../../../ui/menus/action.ts';
import { lazyValue } from '../../../ui/loading/lazy.tsx';
import { menusOn, useDrillOffers } from '../../../../learn/views/drill/texts/request-actions.ts';
import type { HostActionCallbacks } from './host-actions.ts';

/** Loads the entries lazily, so that the grid does not wait for them. */
const [useEntries, HostActionsMissing] = lazyValue(() => import('./host-actions.ts'));
export { HostActionsMissing };

/** Returns the actions of a host, or null while they are loading. */
export const useHostActions = (callbacks: HostActionCallbacks): ((id: string) => Action[] | null) => {
  const entries = useEntries();
  const rows = useHostRows();
  const faults = useAll('faults');
  const clusters = useAll('clusters');
  const readOnly = useReadOnly();
  const runAction = useRunAction();
  const tables = useTables();
  const events = useDatacenter((state) => state.events);
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const offers = useDrillOffers();
  const request = useExerciseRequest();
  return (id) => {
    const host = rows.find((row) => row.id === id);
    if (!host) return [];
    const context = {
      clusters,
      faults,
      state: { tables, events, isRedacted },
      order: runAction,
      callbacks,
      readOnly,
    };
    return entries && [...menusOn(offers, id, request), ...entries.hostActions(host, context)];
  };
};
