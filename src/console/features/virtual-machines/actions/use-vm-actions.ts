import { useClient } from '../../../api-hooks/client.tsx';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useConnect } from '../../../store/window/connection.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { useTables } from '../../../store/use-tables.ts';
import type { Action } from '../../../ui/menus/action.ts';
import { lazyValue } from '../../../ui/loading/lazy.tsx';
import type { VmActionCallbacks } from './selection-actions.ts';
import { useObjectExtras } from '../../../components/picture/object-extras.tsx';

/** Loads the entries lazily, so that the grid does not wait for them. */
const [useEntries, VmActionsMissing] = lazyValue(() => import('./selection-actions.ts'));
export { VmActionsMissing };

/**
 * Returns the actions of the selection, and a function that builds them for a context menu. Both give null while
 * loading.
 */
export const useVmActions = (selection: ReadonlySet<string>, callbacks: VmActionCallbacks) => {
  const entries = useEntries();
  const runAction = useRunAction();
  const client = useClient();
  const readOnly = useReadOnly();
  const tables = useTables();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const onConnect = useConnect();
  const extras = useObjectExtras();

  const build = (ids: ReadonlySet<string>, isMenu: boolean): Action[] | null =>
    entries && [
      ...(ids.size === 1 ? (extras?.menusOn([...ids][0]) ?? []) : []),
      ...entries.selectionActions(ids, {
        tables,
        order: runAction,
        client,
        elsewhere: callbacks,
        readOnly,
        isRedacted,
        onConnect,
        isMenu,
      }),
    ];

  return {
    actions: selection.size === 0 ? [] : build(selection, false),
    actionsOf: (ids: readonly string[]) => build(new Set(ids), true),
  };
};
