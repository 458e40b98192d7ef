/** The columns of the Virtual Machines grid, with the names from VMM 2008. */
import { useMemo } from 'react';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { downMs, downText, vmSpans, type OlderOutages } from '../../view-models/dashboard/strips.ts';
import { useStoreToSubscribe } from '../../store/hooks.tsx';
import { DowntimeText, MachinesStrip, STRIP_COLUMN } from '../../components/dashboard/outage-columns.tsx';
import { AppGlyph } from '../../components/picture/app-glyph.tsx';
import { VmStatusCell } from '../../components/vm-status-cell.tsx';
import { statusText } from '../../view-models/vm-status-appearance.ts';
import type { ClockText } from '../../store/clock.ts';
import type { VmRow } from '../../store/selectors/vms/vm-rows.ts';
import { formatMB } from '../../../lib/format/format.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { HealthBadge } from './replica/health.tsx';

const memoryText = (vm: VmRow): string => `${vm.dynamicMemory ? '≥ ' : ''}${formatMB(vm.ramMB)}`;

/** The outage strip. `hasFigure` adds the downtime, because a phone has no room for the Downtime column. */
function Outages({ id, hasFigure }: { id: VmId; hasFigure: boolean }) {
  return (
    <>
      <MachinesStrip vms={[id]} />
      {hasFigure && (
        <span className="strip-figure">
          <DowntimeText vm={id} />
        </span>
      )}
    </>
  );
}

export const useDowntimeColumn = (older: OlderOutages): GridColumn<VmRow> => {
  const store = useStoreToSubscribe();
  return useMemo(() => {
    const spansOf = ({ id }: VmRow) => vmSpans(id, store.getState(), older);
    return {
      id: 'downtime',
      title: 'Downtime',
      width: 90,
      grow: 0,
      numeric: true,
      unsearchable: true,
      hint: 'Since the start, planned outages included',
      value: (row) => downMs(spansOf(row), store.getState().at) || null,
      text: (row) => downText(spansOf(row), store.getState().at),
      render: ({ id }) => <DowntimeText vm={id} />,
    };
  }, [store, older]);
};

const REPLICATION: GridColumn<VmRow> = {
  id: 'replication',
  title: 'Replication',
  width: 104,
  value: (vm) => vm.replica ?? null,
  render: (vm) => vm.replica && <HealthBadge health={vm.replica} />,
  hint: 'The health of its Hyper-V Replica',
};

/** `hasRoles` widens the Application column, because some values end in "active" or "passive". */
export const vmColumns = (
  clock: ClockText,

  { hasRoles, hasReplicas, isColumn }: Record<'hasRoles' | 'hasReplicas' | 'isColumn', boolean>,
  { cpu, downtime }: Record<'cpu' | 'downtime', GridColumn<VmRow>>,
): GridColumn<VmRow>[] => [
  {
    id: 'name',
    title: 'Name',
    width: 92,
    narrow: 92,
    names: true,
    hasIcon: !isColumn,
    value: (vm) => vm.name,
    render: (vm) => (
      <>
        {!isColumn && <AppGlyph app={vm.appKey} />}
        <span className="vm-activity">{vm.name}</span>
      </>
    ),
  },
  {
    id: 'status',
    title: 'Status',
    width: 164,
    narrow: 138,
    value: (vm) => statusText(vm.status),
    render: (vm) => <VmStatusCell row={vm} />,
  },
  { id: 'host', title: 'Host', width: 80, narrow: 80, names: true, value: (vm) => vm.hostName || null },
  ...(hasReplicas ? [REPLICATION] : []),
  { ...cpu, optional: 1.5 },
  {
    id: 'memory',
    title: 'Memory',
    width: 76,
    grow: 0,
    optional: 3,
    numeric: true,
    value: (vm) => vm.ramMB,
    text: memoryText,

    hint: 'With Dynamic Memory (≥), this is the startup RAM.',
  },
  { id: 'app', title: 'Application', width: hasRoles ? 212 : 178, onRequest: true, value: (vm) => vm.app },
  {
    id: 'activity',
    title: 'Activity',
    width: 184,
    grow: 3,
    onRequest: true,
    value: (vm) => vm.activity || vm.mark || null,
    render: (vm) => (
      <span className="vm-activity" data-may-cut>
        {vm.activity || vm.mark}
      </span>
    ),
    hint: 'Current activity with its progress and speed, or a recent loss of memory',
  },
  { id: 'guest', title: 'Operating System', width: 228, onRequest: true, value: (vm) => vm.guest },
  {
    id: 'job',
    title: 'Job Status',
    width: 92,
    onRequest: true,
    value: (vm) => vm.jobStatus,
    hint: 'The current step of the running job, or the result of the last job',
  },
  {
    id: 'down',
    title: 'Down Since',
    width: 140,
    onRequest: true,
    value: (vm) => vm.downSince,
    text: (vm) => (vm.downSince === null ? '' : clock(vm.downSince)),
    word: 'downtime',
  },
  {
    id: 'owner',
    title: 'Owner Node',
    width: 100,
    onRequest: true,
    names: true,
    value: (vm) => vm.ownerName || null,
    word: 'ownerNode',
  },
  {
    id: 'processors',
    title: 'Processors',
    width: 96,
    onRequest: true,
    numeric: true,
    value: (vm) => vm.vcpus,
  },
  {
    id: 'luns',
    title: 'LUN',
    width: 110,
    onRequest: true,
    names: true,
    word: 'lun',
    value: (vm) => vm.lunNames,
  },
  { ...STRIP_COLUMN, render: ({ id }) => <Outages id={id} hasFigure={isColumn} /> },
  downtime,
];
