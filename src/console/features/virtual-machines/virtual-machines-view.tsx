/** The Virtual Machines view: the grid, its actions, and the details of the selected machine. */
import { useDeferredValue, useState } from 'react';

import type { CommandName } from '../../api-hooks/run-action.tsx';
import { useOlderOutages, useRecentFailures } from '../../api-hooks/recent.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { VmSpan } from '../../view-models/dashboard/strips.ts';
import { useImpacts } from '../../view-models/problems/impact.ts';
import { useIsColumn } from '../../ui/layout/column.ts';
import { useCpuColumn, useCpuSorting } from '../../components/cpu-column.tsx';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import { useScopeOf, type Scope } from '../../store/selectors/vms/use-scope.ts';
import { hasReplicasIn, type VmRow } from '../../store/selectors/vms/vm-rows.ts';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { AboutProvider, DialogPart } from '../../ui/loading/part.tsx';
import {
  FilteredGrid,
  FiltersButton,
  useFilters,
  type FilteredGridProps,
} from '../../ui/grid/filtered-grid.tsx';
import { ColumnsButton, GroupButton } from '../../ui/grid/persistent-grid.tsx';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { StripContext } from '../../components/dashboard/outage-columns.tsx';
import { newVmAction } from './actions/new-vm-action.ts';
import type { VmDialogOf } from './actions/selection-actions.ts';
import { useSelection } from './use-selection.ts';
import { useVmActions, VmActionsMissing } from './actions/use-vm-actions.ts';
import { useDowntimeColumn, vmColumns } from './vm-columns.tsx';
import { useVmFilters } from './vm-filters.ts';
import { VmDetails, type DetailSlots } from './details/vm-details.tsx';
import { VmSummary } from './details/vm-summary.tsx';
import type { ReplicaTabCallbacks } from './replica/replica-tab.tsx';
import './virtual-machines.css';

const VmDialog = lazyComponent(async () => (await import('./actions/vm-dialog.tsx')).VmDialog);

const rowId = (row: VmRow): string => row.id;

type VirtualMachinesProps = ViewProps & {
  slots: DetailSlots;
  onInject: (on: string | null) => void;
  onCommand: (name: CommandName, on: string | null) => void;
};

export function VirtualMachinesView(props: VirtualMachinesProps) {
  const { selected, onSelect, tab, onTab, query, onQuery, within, goTo, slots } = props;
  const { onInject, onCommand } = props;
  const { rowsIn, where } = useScopeOf(within);
  const count = useDerived((store) => rowsIn(store).length);
  const { selection, revealId, change: setSelection } = useSelection(selected, onSelect);
  const [dialog, setDialog] = useState<VmDialogOf | null>(null);
  const [shown, setShown] = useState(0);
  const filters = useFilters();
  const hasRoles = useDatacenter(({ tables }) => tables.guestClusters.size > 0);
  const hasReplicas = useDatacenter(hasReplicasIn);
  const older = useOlderOutages();
  const recent = useRecentFailures();
  const onOpen = ({ vm, from }: VmSpan) => goTo('virtual-machines', vm, `why-${from}`, within);
  const columns = vmColumns(
    useClockText(),
    { hasRoles, hasReplicas, isColumn: useIsColumn() },
    { cpu: useCpuColumn(), downtime: useDowntimeColumn(older) },
  );
  const harmOf = useImpacts();
  const memory = useCpuSorting(useGridMemory('virtual-machines', columns));
  const { actions, actionsOf } = useVmActions(selection, {
    goTo,
    onTab,
    onDialog: setDialog,
    onInject,
    onCommand,
  });
  const room = useDatacenter(({ tables }) => Math.min(tables.vms.size, 16));
  const create = newVmAction(onCommand, useReadOnly());

  return (
    <StripContext value={{ older, recent, onOpen }}>
      <ViewLayout
        title="Virtual Machines"
        rows={room}
        detailRows={10.15}
        summary={selection.size === 1 && <VmSummary id={selected as VmId} slots={slots} goTo={goTo} />}
        count={countText(shown, count, where)}
        tools={
          <>
            <ToolButton action={create} short="New" />
            <SearchBox value={query} onChange={onQuery} />
            <FiltersButton filters={filters} />
            <GroupButton memory={memory} />
            <ColumnsButton memory={memory} />
          </>
        }
        main={
          <LiveGrid
            label="Virtual machines"
            memory={memory}
            rowsIn={rowsIn}
            filters={filters}
            getRowId={rowId}
            selection={selection}
            onSelectionChange={setSelection}
            revealId={revealId}
            actionsOf={actionsOf}
            filterText={query}
            onCountChange={setShown}
            noun="virtual machine"
            onClearFilter={() => onQuery('')}
            selectFirst
            impactOf={harmOf}
            draggable
            onActivate={({ id }) => setDialog({ vms: [id], properties: true })}
            emptyText={<NoMachines where={where} goTo={goTo} onCreate={() => onCommand('createVm', null)} />}
          />
        }
        details={
          selected === null ? null : (
            <Details
              selected={selected}
              of={selection.size}
              tab={tab}
              onTab={onTab}
              goTo={goTo}
              slots={slots}
              callbacks={{ onDialog: setDialog, onCommand }}
            />
          )
        }
        longDetails={tab?.startsWith('why')}
        sections={[
          {
            title: useSelectionTitle(selection),
            actions,
            missing: <VmActionsMissing />,
            emptyText: 'Select one or more virtual machines to see the available actions.',
          },
        ]}
      />
      {dialog !== null && (
        <DialogPart title="Virtual machines" onClose={() => setDialog(null)}>
          <VmDialog
            key={dialog.vms.join(' ')}
            {...dialog}
            goTo={goTo}
            onCommand={onCommand}
            onClose={() => setDialog(null)}
            onDeleted={() => onSelect(null)}
          />
        </DialogPart>
      )}
    </StripContext>
  );
}

type LiveGridProps = Omit<FilteredGridProps<VmRow>, 'rows' | 'groups'> & Pick<Scope, 'rowsIn'>;

/**
 * Rows change with nearly every frame. Only this component subscribes to them, so the surrounding panes do not
 * re-render.
 */
function LiveGrid({ rowsIn, ...props }: LiveGridProps) {
  const rows = useDerived(rowsIn);
  const groups = useVmFilters();
  return <FilteredGrid {...props} rows={rows} groups={groups} />;
}

type DetailsProps = Pick<VirtualMachinesProps, 'tab' | 'onTab' | 'goTo' | 'slots'> & {
  selected: string;
  of: number;
  callbacks: ReplicaTabCallbacks;
};

/**
 * Defers the details of a newly selected row until the selection is painted, so that the grid responds to keys
 * immediately.
 */
function Details({ selected, of, tab, onTab, goTo, slots, callbacks }: DetailsProps) {
  const earlier = useDeferredValue(selected);
  // A tab change is not deferred: the tab can name an outage, which must not be paired with the previous machine.
  const isSameTab = useDeferredValue(tab) === tab;
  // An id from the URL may be any string. The details report a machine that does not exist.
  const id = (isSameTab ? earlier : selected) as VmId;
  return (
    // Resets a tab's error when these deferred details change, which is later than the URL.
    <AboutProvider value={`${id} ${tab}`}>
      <VmDetails id={id} of={of} tab={tab} onTab={onTab} goTo={goTo} slots={slots} callbacks={callbacks} />
    </AboutProvider>
  );
}

const countText = (shown: number, all: number, where: string): string => {
  const count = shown === all ? formatCount(all) : `${formatCount(shown)} of ${formatCount(all)}`;
  return where === '' ? count : `${where}: ${count}`;
};

function NoMachines({
  where,
  goTo,
  onCreate,
}: { where: string; onCreate: () => void } & Pick<ViewProps, 'goTo'>) {
  const isThere = useDatacenter((state) => state.datacenter !== null);
  if (!isThere) return <EmptyState title="Waiting for the datacenter…" />;
  return where === '' ? (
    <EmptyState
      icon="vm"
      title="No virtual machines"
      action={{ label: 'New virtual machine…', run: onCreate }}
    >
      Create one from a template of the library.
    </EmptyState>
  ) : (
    <EmptyState
      icon="vm"
      title={`${where} has no virtual machines`}
      action={{ label: 'Show all virtual machines', run: () => goTo('virtual-machines') }}
    >
      The list is limited to the object that is selected in the tree.
    </EmptyState>
  );
}

const useSelectionTitle = (selection: ReadonlySet<string>): string => {
  const nameOf = useNameOf();
  if (selection.size === 0) return 'Virtual machine';
  return selection.size === 1
    ? nameOf([...selection][0] as VmId)
    : formatQuantity(selection.size, 'virtual machine');
};
