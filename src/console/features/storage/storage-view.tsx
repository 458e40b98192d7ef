/** The Storage view: the grid of LUNs, with details of a LUN or an array. */
import { useState } from 'react';
import type { CommandName } from '../../api-hooks/run-action.tsx';
import { useOlderOutages, useRecentFailures } from '../../api-hooks/recent.ts';
import type { VmSpan } from '../../view-models/dashboard/strips.ts';
import { useImpacts } from '../../view-models/problems/impact.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import { useAll } from '../../store/hooks.tsx';
import type { LunRow } from '../../store/selectors/storage/lun-row.ts';
import { useLunRows } from '../../store/selectors/storage/lun-rows.ts';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import type { ActionListProps } from '../../ui/menus/action-list.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { ColumnsButton, GroupButton, PersistentGrid } from '../../ui/grid/persistent-grid.tsx';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { NotInDatacenter } from '../../ui/controls/not-in-datacenter.tsx';
import { TreeMenu } from '../../ui/menus/tree-menu.tsx';
import { useOneSelected } from '../../ui/input/use-one-selected.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { StripContext } from '../../components/dashboard/outage-columns.tsx';
import { Capacity } from './capacity.tsx';
import type { LunDialogOf } from './lun-actions.ts';
import { LUN_COLUMNS } from './lun-columns.tsx';
import type { StorageSlots } from './slots.ts';
import { useStorageActions } from './use-storage-actions.ts';
import './storage.css';

// Loaded lazily, so that the grid does not wait for the details.
const LunDetails = lazyComponent(async () => (await import('./lun-details.tsx')).LunDetails);
const LunSummary = lazyComponent(async () => (await import('./lun-summary.tsx')).LunSummary);
const ArrayDetails = lazyComponent(async () => (await import('./array-details.tsx')).ArrayDetails);
const LunDialog = lazyComponent(async () => (await import('./lun-dialog.tsx')).LunDialog);

type StorageViewProps = ViewProps & {
  slots: StorageSlots;
  onInject: (on: string | null) => void;
  onCommand: (name: CommandName, on: string | null) => void;
};

/** The height of the capacity bar with its caption, in rows. */
const CAPACITY_ROWS = 2.6;

const rowId = (row: LunRow): string => row.id;

/** Filters the LUNs by the array, host or cluster that is selected in the tree. */
const isWithin = ({ array, owner, cluster }: LunRow, within: string | null): boolean =>
  within === null || [array, owner, cluster].some((id) => id === within);

export function StorageView(props: StorageViewProps) {
  const { selected, onSelect, query, onQuery, within, goTo, onInject, onCommand } = props;
  const all = useLunRows();
  const harmOf = useImpacts();
  const memory = useGridMemory('storage', LUN_COLUMNS);
  const selection = useOneSelected(selected, onSelect);
  const lun = all.find(({ id }) => id === selected);
  const arrays = useAll('arrays');
  const array = arrays.find(({ id }) => id === (lun?.array ?? selected ?? within));

  const [count, setCount] = useState<number>();
  const onVms = (id: string) => (id === selected ? props.onTab('vms') : goTo('storage', id, 'vms', within));
  const [dialog, onDialog] = useState<LunDialogOf | null>(null);
  const actionsOf = useStorageActions({ goTo, within, onInject, onCommand, onVms, onDialog });
  // Falls back to the first array, so that the first LUN can be created without a selection.
  const targetArray = array ?? arrays.at(0);
  const arrayDetails = array ? <ArrayDetails {...props} array={array} /> : null;
  const notFound =
    selected === null ? null : <NotInDatacenter noun="LUN" onShowAll={() => goTo('storage')} />;
  const ofArray = targetArray ? actionsOf(targetArray.id) : [];
  const sections: ActionListProps[] = [
    ...(lun ? [{ title: lun.name, actions: actionsOf(lun.id) }] : []),
    ...(targetArray
      ? [{ title: targetArray.name, actions: ofArray, asSubmenu: lun && ('array' as const) }]
      : []),
  ];
  const older = useOlderOutages();
  const recent = useRecentFailures();
  const onOpen = ({ vm, from }: VmSpan) => goTo('virtual-machines', vm, `why-${from}`);
  return (
    <StripContext value={{ older, recent, onOpen }}>
      <ViewLayout
        title="Storage"
        count={count}
        rows={CAPACITY_ROWS + clamp(all.length, 6, 18)}
        detailRows={10.6}
        summary={lun && <LunSummary row={lun} slots={props.slots} />}
        tools={
          <>
            {targetArray && <ToolButton action={ofArray[0]} short="New" />}
            <SearchBox value={query} onChange={onQuery} />
            <GroupButton memory={memory} />
            <ColumnsButton memory={memory} />
          </>
        }
        main={
          <div className="storage-page">
            {targetArray && <Capacity array={targetArray} selected={selected} onSelect={onSelect} />}
            <PersistentGrid
              label="Storage"
              memory={memory}
              rows={all.filter((row) => isWithin(row, within))}
              getRowId={rowId}
              {...selection}
              filterText={query}
              actionsOf={([id]) => actionsOf(id)}
              // An array that is selected in the tree shows its own details.
              selectFirst={!within?.startsWith('array:')}
              impactOf={harmOf}
              noun="LUN"
              onClearFilter={() => onQuery('')}
              onCountChange={setCount}
              onActivate={({ id }) => onVms(id)}
              emptyText={<NoLuns isNarrowed={all.length > 0} goTo={goTo} />}
            />
          </div>
        }
        details={lun ? <LunDetails {...props} lun={lun} /> : (arrayDetails ?? notFound)}
        sections={sections}
      />
      <TreeMenu sections={sections} />
      {dialog && <LunDialog of={dialog} onClose={() => onDialog(null)} />}
    </StripContext>
  );
}

function NoLuns({ isNarrowed, goTo }: Pick<ViewProps, 'goTo'> & { isNarrowed: boolean }) {
  return isNarrowed ? (
    <EmptyState
      icon="lun"
      title="No LUNs match the selection in the tree"
      action={{ label: 'Show all LUNs', run: () => goTo('storage') }}
    >
      Only the LUNs that the selected host, cluster or array owns are listed.
    </EmptyState>
  ) : (
    <EmptyState
      icon="lun"
      title="No shared storage"
      action={{ label: 'Show the hosts', run: () => goTo('hosts') }}
    >
      This datacenter has no LUNs. Create one with New LUN, or add an array with Setup on the File menu.
    </EmptyState>
  );
}
