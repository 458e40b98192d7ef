/** The columns of the grid, in the words of VMM 2008. A window of 1280 pixels has room for the first seven but Memory. */
import { VmStatusCell } from '../../widgets/vm-status-cell.tsx';
import { statusText } from '../../explain/vm-status-look.ts';
import type { ClockText } from '../../store/clock.ts';
import type { VmRow } from '../../store/vm-rows.ts';
import { formatMB } from '../../format/format.ts';
import { BarCell } from '../../ui/grid/grid-bar-cell.tsx';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { HealthBadge } from './replica/health.tsx';

const memoryText = (vm: VmRow): string => `${vm.dynamicMemory ? '≥ ' : ''}${formatMB(vm.ramMB)}`;

const REPLICATION: GridColumn<VmRow> = {
  id: 'replication',
  title: 'Replication',
  width: 104,
  value: (vm) => vm.replica ?? null,
  render: (vm) => vm.replica && <HealthBadge health={vm.replica} />,
  hint: 'The health of its Hyper-V Replica',
};

/** `largestMB`: the memory that a full bar stands for. `hasRoles`: some applications are followed by "active" or "passive". */
export const vmColumns = (
  clock: ClockText,
  largestMB: number,
  { hasRoles, hasReplicas }: { hasRoles: boolean; hasReplicas: boolean },
  cpu: GridColumn<VmRow>,
): GridColumn<VmRow>[] => [
  { id: 'name', title: 'Name', width: 92, narrow: 92, names: true, value: (vm) => vm.name },
  {
    id: 'status',
    title: 'Status',
    width: 168,
    narrow: 138,
    grow: 3,
    value: (vm) => statusText(vm.status),
    render: (vm) => <VmStatusCell row={vm} />,
  },
  { id: 'host', title: 'Host', width: 80, narrow: 80, names: true, value: (vm) => vm.hostName || null },
  ...(hasReplicas ? [REPLICATION] : []),
  { ...cpu, optional: 1.5 },
  {
    id: 'memory',
    title: 'Memory',
    width: 108,
    grow: 3,
    optional: 3,
    numeric: true,
    bar: true,
    value: (vm) => vm.ramMB,
    text: memoryText,
    render: (vm) => <BarCell fraction={vm.ramMB / largestMB} text={memoryText(vm)} />,
    hint: 'A full bar is the largest virtual machine. With Dynamic Memory (≥), this is the startup RAM.',
  },
  { id: 'app', title: 'Application', width: hasRoles ? 212 : 178, optional: 2, value: (vm) => vm.app },
  {
    id: 'activity',
    title: 'Activity',
    width: 184,
    grow: 3,
    optional: 1,
    value: (vm) => vm.activity || vm.mark || null,
    render: (vm) => (
      <span className="vm-activity" data-may-cut>
        {vm.activity || vm.mark}
      </span>
    ),
    hint: 'Current activity with its progress and speed, or a recent loss of memory',
  },
  { id: 'guest', title: 'Operating System', width: 228, optional: 4, value: (vm) => vm.guest },
  {
    id: 'job',
    title: 'Job Status',
    width: 92,
    optional: 5,
    value: (vm) => vm.jobStatus,
    hint: 'The current step of the running job, or the result of the last job',
  },
  {
    id: 'down',
    title: 'Down Since',
    width: 140,
    optional: 6,
    value: (vm) => vm.downSince,
    text: (vm) => (vm.downSince === null ? '' : clock(vm.downSince)),
    word: 'downtime',
  },
  {
    id: 'owner',
    title: 'Owner Node',
    width: 100,
    optional: 7,
    names: true,
    value: (vm) => vm.ownerName || null,
    word: 'ownerNode',
  },
  { id: 'processors', title: 'Processors', width: 96, optional: 8, numeric: true, value: (vm) => vm.vcpus },
  { id: 'luns', title: 'LUN', width: 110, optional: 9, names: true, word: 'lun', value: (vm) => vm.lunNames },
];
