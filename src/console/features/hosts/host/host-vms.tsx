import { useCallback } from 'react';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { formerOn } from '../../../view-models/dashboard/host-blocks.ts';
import { useDatacenter } from '../../../store/hooks.tsx';
import { VmStatusCell } from '../../../components/vm-status-cell.tsx';
import type { HostMemory } from '../../../store/selectors/hosts/host-memory.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useVmRows } from '../../../store/selectors/rows.ts';
import { useHostMemory } from '../../../store/selectors/hosts/use-memory.ts';
import type { VmRow } from '../../../store/selectors/vms/vm-rows.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { EvacuationProgress } from './evacuation-progress.tsx';

const MEMORY: TableColumn<VmRow> = {
  title: 'Memory',
  numeric: true,
  cell: ({ ramMB }) => formatMB(ramMB),
};

const SHAPES = { OK: 'ok', Low: 'info', Warning: 'warning' } as const;

/** Columns of Hyper-V Manager for virtual machines with Dynamic Memory. */
const memoryColumns = (memory: HostMemory): TableColumn<VmRow>[] => [
  {
    title: 'Assigned Memory',
    numeric: true,
    cell: ({ id }) => (memory[id] ? formatMB(memory[id].assignedMB) : ''),
  },
  {
    title: 'Memory Demand',
    numeric: true,
    cell: ({ id }) => (typeof memory[id]?.demandMB === 'number' ? formatMB(memory[id].demandMB) : ''),
  },
  {
    title: 'Memory Status',
    cell: ({ id }) => {
      const status = memory[id]?.status;
      return status ? <StatusBadge status={SHAPES[status]} text={status} /> : '';
    },
  },
];

const columnsFor = (goTo: ViewProps['goTo'], memory: TableColumn<VmRow>[]): TableColumn<VmRow>[] => [
  {
    title: 'Name',
    cell: ({ id, name }) => <LinkButton onClick={() => goTo('virtual-machines', id)}>{name}</LinkButton>,
  },
  {
    title: 'Status',
    cell: (vm) => (
      <span className="hosts-status">
        <VmStatusCell row={vm} />
      </span>
    ),
  },
  { title: 'Activity', cell: ({ activity, mark }) => activity || mark },
  ...memory,
  { title: 'Guest', cell: ({ guest }) => guest },
  { title: 'Application', cell: ({ app }) => app },
];

const emptyText = ({ status, node }: HostRow): string =>
  node !== null && status === 'Not Responding'
    ? 'None. After a failure, the cluster moves virtual machines to other nodes.'
    : 'None.';

/** Virtual machines that are running on the host, and those that are off and would start there. */
export function HostVms({ host, goTo }: Pick<ViewProps, 'goTo'> & { host: HostRow }) {
  const vms = useVmRows(useCallback(({ place }: VmRow) => place === host.id, [host.id]));
  const memory = useHostMemory(host.id);
  const former = useDatacenter((state) =>
    listed(
      formerOn(host.id, state).map(({ name }) => name),
      4,
    ),
  );
  const isDynamic = vms.some(({ dynamicMemory }) => dynamicMemory);
  return (
    <div className="hosts-stack">
      <EvacuationProgress host={host} />
      {former && <StatusBadge status="warning" text={`Running here as former primary: ${former}`} />}
      <PlainTable
        title={`Virtual machines on ${host.name}`}
        rows={vms}
        columns={columnsFor(goTo, isDynamic ? memoryColumns(memory) : [MEMORY])}
        rowId={({ id }) => id}
        emptyText={former ? 'No others.' : emptyText(host)}
      />
    </div>
  );
}
