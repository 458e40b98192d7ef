import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useAll, useDatacenter } from '../../../store/hooks.tsx';
import { useHostRows, useReadOnly } from '../../../store/selectors/rows.ts';
import { useTables } from '../../../store/use-tables.ts';
import type { Action } from '../../../ui/menus/action.ts';
import { lazyValue } from '../../../ui/loading/lazy.tsx';
import type { HostActionCallbacks } from './host-actions.ts';
import { useObjectExtras } from '../../../components/picture/object-extras.tsx';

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
  const extras = useObjectExtras();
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
    return entries && [...(extras?.menusOn(id) ?? []), ...entries.hostActions(host, context)];
  };
};
