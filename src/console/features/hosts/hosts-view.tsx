/** The Hosts view: the grid of hosts, with details of a host or a cluster. */
import { Fragment, useEffect, useRef, useState, type ComponentType, type ReactNode } from 'react';

import type { CommandName } from '../../api-hooks/run-action.tsx';
import { withSubgroups } from '../../../simulation/domain/hosts/host-groups.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { isValidationTab } from '../../../simulation/domain/validation/tab.ts';
import { useImpacts } from '../../view-models/problems/impact.ts';
import { useAll } from '../../store/hooks.tsx';
import type { HostRow } from '../../store/selectors/hosts/host-rows.ts';
import { useMeasuredHosts, type MeasuredHost } from '../../store/selectors/hosts/measured-hosts.ts';
import { useClusterHealth, useReadOnly } from '../../store/selectors/rows.ts';
import type { ActionListProps } from '../../ui/menus/action-list.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import type { Action } from '../../ui/menus/action.ts';
import { MenuButton } from '../../ui/menus/menu.tsx';
import { DialogPart } from '../../ui/loading/part.tsx';
import { FilteredGrid, FiltersButton, useFilters } from '../../ui/grid/filtered-grid.tsx';
import { ColumnsButton, GroupButton } from '../../ui/grid/persistent-grid.tsx';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { TreeMenu } from '../../ui/menus/tree-menu.tsx';
import { useOneSelected } from '../../ui/input/use-one-selected.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { useCpuColumn, useCpuSorting } from '../../components/cpu-column.tsx';
import { HIDDEN_AT_FIRST, hostColumns } from './host-columns.tsx';
import { useHostFilters } from './host-filters.ts';
import { FEW_HOSTS } from './memory-column.tsx';
import type { HostSlots } from './slots.ts';
import { useClusterSection } from './actions/use-cluster-section.ts';
import { useGroupSection } from './actions/use-group-section.ts';
import { HostActionsMissing, useHostActions } from './actions/use-host-actions.ts';
import './hosts.css';

const HostDetails = lazyComponent(async () => (await import('./host/host-details.tsx')).HostDetails);
const HostSummary = lazyComponent(async () => (await import('./host/host-summary.tsx')).HostSummary);
const ClusterDetails = lazyComponent(
  async () => (await import('./cluster/cluster-details.tsx')).ClusterDetails,
);
const MaintenanceDialog = lazyComponent(
  async () => (await import('./actions/maintenance-dialog.tsx')).MaintenanceDialog,
);
const EvacuateDialog = lazyComponent(
  async () => (await import('./actions/evacuate-dialog.tsx')).EvacuateDialog,
);
const HostGroupDetails = lazyComponent(
  async () => (await import('./host/host-group-details.tsx')).HostGroupDetails,
);
const PauseDialog = lazyComponent(async () => (await import('./actions/pause-dialog.tsx')).PauseDialog);

type HostsViewProps = ViewProps & {
  slots: HostSlots;
  /** Wraps the list so that its memory blocks animate and can be dragged to another host. */
  Moving?: ComponentType<{ children: ReactNode }>;
  /** Opens the Kill dialog. Without a host, the dialog asks which one. */
  onKill: (host: HostId | null) => void;
  onHeal: (host: HostId) => void;
  onInject: (on: string | null) => void;
  onCommand: (name: CommandName, on: string | null) => void;
};

/** A longer list scrolls, and leaves room for the details. */
const MAX_ROWS = 12;
/** A tall row, in normal rows: 50 px at the default font size. */
const HIGH_ROW = 50 / 26;

const rowId = (row: HostRow): string => row.id;

const isWithin = ({ id, cluster }: HostRow, within: string | null): boolean =>
  within === null || within.startsWith('array:') || id === within || cluster === within;

/** Calls `leave` when the shown object is removed, so that the view does not report its own URL as invalid. */
const useLeaveRemoved = (id: string | null, exists: boolean, leave: () => void): void => {
  const seen = useRef<string | null>(null);
  useEffect(() => {
    if (!exists && id !== null && seen.current === id) leave();
    seen.current = exists ? id : null;
  });
};

export function HostsView(props: HostsViewProps) {
  const { selected, onSelect, query, onQuery, within, goTo } = props;
  const { onKill, onHeal, onInject, onCommand, slots, Moving = Fragment } = props;
  const all = useMeasuredHosts();

  const harmOf = useImpacts();
  const memory = useCpuSorting(
    useGridMemory('hosts', hostColumns(useCpuColumn()), { hidden: HIDDEN_AT_FIRST }),
  );
  const selection = useOneSelected(selected, onSelect);
  const filters = useFilters();
  const filterGroups = useHostFilters();
  const [pausing, setPausing] = useState<HostId | null>(null);
  const [returning, setReturning] = useState<{ host: HostId; vms: VmId[] } | null>(null);
  const [maintaining, setMaintaining] = useState<HostId | null>(null);
  const [evacuating, setEvacuating] = useState<HostId | null>(null);
  const actionsOf = useHostActions({
    goTo,
    onPause: setPausing,
    onBringBack: (to, vms) => setReturning({ host: to, vms }),
    onEvacuate: setEvacuating,
    onMaintain: setMaintaining,
    onKill,
    onHeal,
    onInject,
    onCommand,
  });
  const clusterSection = useClusterSection(onCommand, goTo);
  const host = all.find(({ id }) => id === (selected ?? within));
  const groups = useAll('hostGroups');
  const group = groups.find(({ id }) => id === within);
  const inGroup = group && withSubgroups(groups, group.id);
  const rows = all.filter((row) => inGroup?.has(row.hostGroup) ?? isWithin(row, within));
  const groupSection = useGroupSection(group, host?.id, onCommand);
  useLeaveRemoved(selected, host !== undefined, () => onSelect(null));
  useLeaveRemoved(within, group !== undefined || rows.length > 0, () => goTo('hosts'));
  const isValidation = host === undefined && isValidationTab(props.tab);
  // Alt+7 and lessons name no cluster, so the first one is selected.
  const first = useAll('clusters').at(0)?.id;
  const unnamed = isValidation && (selected ?? within) === null ? first : undefined;
  useEffect(() => unnamed && onSelect(unnamed), [unnamed, onSelect]);
  const [shown, setShown] = useState(rows.length);
  const toPause = all.find(({ id }) => id === pausing);
  const toEvacuate = all.find(({ id }) => id === evacuating);
  const toMaintain = all.find(({ id }) => id === maintaining);
  const actions = host ? actionsOf(host.id) : [];
  const ofCluster = clusterSection(host?.cluster ?? selected ?? within);
  const killAny: Action = {
    id: 'kill-any',
    label: 'Kill a node…',
    icon: 'bolt',
    danger: true,
    separatorBefore: true,
    disabled: useReadOnly(),
    run: () => onKill(null),
  };
  const sections: ActionListProps[] = [
    ...(host ? [{ title: host.name, actions, missing: <HostActionsMissing /> }] : []),
    ...ofCluster.map((section): ActionListProps => ({ ...section, asSubmenu: host && 'cluster' })),
    {
      ...groupSection,
      actions: [...groupSection.actions, killAny],
      asSubmenu: host || ofCluster.length > 0 ? 'folder' : undefined,
    },
  ];
  const summary = host && <HostSummary row={host} slots={slots} actions={actions} />;
  const rowLines = all.length > FEW_HOSTS ? 1 : HIGH_ROW;
  return (
    <>
      <ViewLayout
        title="Hosts"
        count={shown === rows.length ? shown : `${shown} of ${rows.length}`}
        rows={rowLines * Math.min(all.length, MAX_ROWS)}
        detailRows={14.4}
        summary={summary}
        tools={
          <>
            <MenuButton label="New" icon="add" actions={groupSection.creating} />
            <SearchBox value={query} onChange={onQuery} />
            <FiltersButton filters={filters} />
            <GroupButton memory={memory} />
            <ColumnsButton memory={memory} />
          </>
        }
        main={
          <Moving>
            <FilteredGrid<MeasuredHost>
              groups={filterGroups}
              filters={filters}
              rowLines={rowLines}
              label="Hosts"
              memory={memory}
              rows={rows}
              getRowId={rowId}
              {...selection}
              filterText={query}
              actionsOf={([id]) => actionsOf(id)}
              noun="host"
              onClearFilter={() => onQuery('')}
              onCountChange={setShown}
              // A cluster or host group that is selected in the tree shows its own details.
              selectFirst={!within?.startsWith('cluster:') && !group && !isValidation}
              impactOf={harmOf}
              draggable={groups.length > 0}
              onActivate={({ id }) => goTo('virtual-machines', null, null, id)}
              emptyText={
                group ? (
                  <EmptyGroup name={group.name} onAdd={() => onCommand('addHost', group.id)} />
                ) : (
                  <NotFound goTo={goTo} />
                )
              }
            />
          </Moving>
        }
        details={
          group && selected === null ? (
            <HostGroupDetails {...props} group={group} hosts={rows} />
          ) : (
            <Details {...props} summary={summary} host={host} />
          )
        }
        longDetails={isValidation}
        sections={sections}
      />
      <TreeMenu sections={sections} />
      {returning && slots.migrate(returning.vms, returning.host, () => setReturning(null))}
      {toPause && (
        <DialogPart title="Pause node" onClose={() => setPausing(null)}>
          <PauseDialog host={toPause} onClose={() => setPausing(null)} />
        </DialogPart>
      )}
      {toEvacuate && (
        <DialogPart title="Evacuate node" onClose={() => setEvacuating(null)}>
          <EvacuateDialog host={toEvacuate} onClose={() => setEvacuating(null)} />
        </DialogPart>
      )}
      {toMaintain && (
        <DialogPart title="Start maintenance mode" onClose={() => setMaintaining(null)}>
          <MaintenanceDialog host={toMaintain} onClose={() => setMaintaining(null)} />
        </DialogPart>
      )}
    </>
  );
}

/** Details of the selected host, or else of the cluster that is selected in the tree. */
function Details({
  host,
  selected,
  within,
  ...props
}: HostsViewProps & { host: MeasuredHost | undefined; summary: ReactNode }) {
  const clusters = useClusterHealth();
  const cluster = clusters.find(({ id }) => id === (selected ?? within));
  if (host) return <HostDetails {...props} host={host} />;
  if (cluster) return <ClusterDetails {...props} cluster={cluster} />;
  if (selected !== null) return <NotFound goTo={props.goTo} />;
  if (clusters.length === 0 && isValidationTab(props.tab))
    return (
      <EmptyState title="No cluster to validate">
        To validate hosts and make them a cluster, choose New, Create cluster.
      </EmptyState>
    );
  return <EmptyState title="Nothing selected">Select a host to see its details.</EmptyState>;
}

function NotFound({ goTo }: Pick<ViewProps, 'goTo'>) {
  return (
    <EmptyState
      icon="host"
      title="No host found"
      action={{ label: 'Show all hosts', run: () => goTo('hosts') }}
    >
      The address names a host or cluster that is not in this datacenter.
    </EmptyState>
  );
}

function EmptyGroup({ name, onAdd }: { name: string; onAdd: () => void }) {
  return (
    <EmptyState icon="folder" title={`${name} has no hosts`} action={{ label: 'Add host…', run: onAdd }}>
      To move a host or cluster here, select it and choose Move to host group, or drag a host onto the tree.
    </EmptyState>
  );
}
