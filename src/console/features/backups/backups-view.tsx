/** The Backups view, a tab of Storage: the backup stores, with their backups and restores. */
import type { ReactNode } from 'react';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { NotInDatacenter } from '../../ui/controls/not-in-datacenter.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { ColumnsButton, PersistentGrid } from '../../ui/grid/persistent-grid.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { useOneSelected } from '../../ui/input/use-one-selected.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { Action } from '../../ui/menus/action.ts';
import { TreeMenu } from '../../ui/menus/tree-menu.tsx';
import { STORE_COLUMNS } from './store-columns.tsx';
import { StoreDetails } from './store-details.tsx';
import { storeRows, type StoreRow } from './store-rows.ts';
import { useRecoveryActions, useStoreActions, type StoreCallbacks } from './use-store-actions.ts';

type BackupsProps = ViewProps & StoreCallbacks & { slots: { events: (about: string) => ReactNode } };

const rowId = ({ id }: StoreRow): string => id;

export function BackupsView(props: BackupsProps) {
  const { selected, onSelect, within, goTo, onCommand } = props;
  const rows = useDerived(storeRows);
  const memory = useGridMemory('backups', STORE_COLUMNS);
  const row = rows.find(({ id }) => id === (selected ?? within));
  const selection = useOneSelected(row?.id ?? selected, onSelect);
  const [actionsOf, recovery, readOnly] = [useStoreActions(props), useRecoveryActions(), useReadOnly()];
  const add = {
    id: 'add',
    label: 'Add backup store…',
    icon: 'add',
    disabled: readOnly,
    run: () => onCommand('addBackupStore', null),
  } satisfies Action;
  const sections = [
    ...(row ? [{ title: row.name, actions: actionsOf(row.id) }] : []),
    { title: 'Backups and recovery', actions: [...recovery, add] },
  ];
  const notFound =
    selected === null ? null : <NotInDatacenter noun="backup store" onShowAll={() => goTo('backups')} />;
  return (
    <>
      <ViewLayout
        title="Backups"
        count={rows.length}
        rows={Math.max(6, rows.length)}
        tools={
          <>
            <ToolButton action={add} short="Add" />
            <ColumnsButton memory={memory} />
          </>
        }
        main={
          <PersistentGrid
            label="Backup stores"
            memory={memory}
            rows={rows}
            getRowId={rowId}
            {...selection}
            actionsOf={([id]) => actionsOf(id)}
            selectFirst
            noun="backup store"
            onActivate={({ id }) => readOnly === undefined && onCommand('changeBackupStore', id)}
            emptyText={
              <EmptyState
                icon="store"
                title="No backup store"
                action={readOnly === undefined ? add : undefined}
              >
                A store keeps scheduled backups. Its place and its protection decide whether they survive a
                fire or ransomware.
              </EmptyState>
            }
          />
        }
        details={row ? <StoreDetails {...props} row={row} events={props.slots.events} /> : notFound}
        sections={sections}
      />
      <TreeMenu sections={sections} />
    </>
  );
}
