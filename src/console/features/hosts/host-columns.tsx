/** The columns of the Hosts grid, with the names from VMM 2008. */
import type { NodeState } from '../../../simulation/domain/records/failover-cluster.ts';
import type { HostStatus } from '../../../simulation/domain/terms/console-status.ts';
import { useEntity, useDatacenter } from '../../store/hooks.tsx';
import type { MeasuredHost } from '../../store/selectors/hosts/measured-hosts.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { formatMB } from '../../../lib/format/format.ts';
import { BarCell } from '../../ui/grid/grid-bar-cell.tsx';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';
import { AlertShape } from '../../components/alert-shape.tsx';
import { MEMORY_COLUMN } from './memory-column.tsx';
import { mixedVersionOf } from '../../store/selectors/hosts/mixed-version.ts';
import { OS_NAMES, OS_YEARS } from '../../../simulation/domain/versions/cluster-os.ts';

export const HOST_STATUSES: Record<HostStatus, Status> = {
  OK: 'running',
  'OK (Limited)': 'warning',
  'Needs Attention': 'warning',
  'Not Responding': 'error',
  'In Maintenance Mode': 'paused',
  Updating: 'busy',
};

export const NODE_STATES: Record<NodeState, Status> = {
  Up: 'ok',
  Down: 'error',
  Paused: 'paused',
  Joining: 'busy',
  Isolated: 'warning',
  Quarantined: 'error',
};

/** The progress of an evacuation. Each step of the job is one virtual machine. */
function Evacuating({ id }: Pick<MeasuredHost, 'id'>) {
  const steps = useEntity('jobs', useEntity('hosts', id)?.evacuation?.job)?.steps ?? [];
  return (
    <>
      <StatusBadge status="busy" text="Evacuating" />
      <Bar tone="busy" fraction={steps.filter(({ endedAt }) => endedAt !== null).length / steps.length} />
    </>
  );
}

/** The version of a node, while its cluster is in mixed mode. */
function MixedVersion({ id }: Pick<MeasuredHost, 'id'>) {
  const os = useDatacenter(({ tables }) => mixedVersionOf(tables.hosts.get(id), tables));
  return (
    os && (
      <span className="ui-muted" title={OS_NAMES[os]}>
        &nbsp;· {OS_YEARS[os]}
      </span>
    )
  );
}

/** Shows the node state instead of the host status where it is more specific. */
export const hostBadgeOf = (status: HostStatus, node: NodeState | null): { status: Status; text: string } => {
  const isVague = status === 'OK' || status === 'Needs Attention';
  return node === 'Isolated' || node === 'Quarantined' || (isVague && node !== null && node !== 'Up')
    ? { status: status === 'Not Responding' ? 'error' : NODE_STATES[node], text: `Node ${node}` }
    : { status: HOST_STATUSES[status], text: status };
};

export const isEvacuating = ({ evacuating, status }: Pick<MeasuredHost, 'evacuating' | 'status'>): boolean =>
  evacuating && status === 'OK';

export const HIDDEN_AT_FIRST: readonly string[] = ['model', 'paths', 'disks'];

export const hostColumns = (cpu: GridColumn<MeasuredHost>): GridColumn<MeasuredHost>[] => [
  { id: 'name', title: 'Name', width: 90, narrow: 105, grow: 0, names: true, value: ({ name }) => name },
  {
    id: 'status',
    title: 'Host Status',
    short: 'Status',
    word: 'node',
    width: 160,
    narrow: 170,
    value: ({ status }) => status,
    render: ({ id, status, node, evacuating }) =>
      isEvacuating({ evacuating, status }) ? (
        <Evacuating id={id} />
      ) : (
        <>
          <StatusBadge {...hostBadgeOf(status, node)} />
          <MixedVersion id={id} />
          <AlertShape id={id} shown={hostBadgeOf(status, node).status} />
        </>
      ),
  },
  {
    id: 'node',
    onRequest: true,
    title: 'Node State',
    width: 94,
    narrow: 90,
    word: 'node',
    value: ({ node }) => node,
    render: ({ node }) => (node === null ? '' : <StatusBadge status={NODE_STATES[node]} text={node} />),
  },
  { id: 'jobStatus', title: 'Job Status', width: 92, onRequest: true, value: ({ jobStatus }) => jobStatus },
  {
    id: 'clusterName',
    title: 'Host Cluster',
    width: 105,
    onRequest: true,
    names: true,
    word: 'failoverCluster',
    value: ({ clusterName }) => clusterName,
  },
  {
    id: 'vms',
    onRequest: true,
    title: 'VMs',
    width: 58,
    numeric: true,
    hint: 'Virtual machines that are running on the host',
    value: ({ vms }) => vms,
  },
  { ...cpu, optional: 1 },
  {
    id: 'usedMB',
    title: 'Used Memory',
    width: 130,
    grow: 3,
    onRequest: true,
    bar: true,
    numeric: true,
    value: ({ usedMB }) => usedMB,
    text: ({ usedMB }) => formatMB(usedMB),
    render: ({ usedMB, ramMB }) => <BarCell fraction={usedMB / ramMB} text={formatMB(usedMB)} />,
  },
  {
    id: 'availableMB',
    title: 'Available Memory',
    width: 130,
    onRequest: true,
    numeric: true,
    value: ({ availableMB }) => availableMB,
    text: ({ availableMB }) => formatMB(availableMB),
  },
  {
    id: 'ramMB',
    title: 'Total Memory',
    width: 108,
    onRequest: true,
    numeric: true,
    value: ({ ramMB }) => ramMB,
    text: ({ ramMB }) => formatMB(ramMB),
  },
  {
    id: 'logicalCpus',
    title: 'Processors',
    width: 96,
    onRequest: true,
    numeric: true,
    hint: 'Logical processors',
    value: ({ logicalCpus }) => logicalCpus,
  },
  { id: 'install', title: 'Installation', width: 130, onRequest: true, value: ({ install }) => install },
  { id: 'model', title: 'Model', width: 130, value: ({ model }) => model },
  {
    id: 'paths',
    title: 'Paths',
    width: 60,
    numeric: true,
    hint: 'Working paths to shared storage',
    value: ({ paths }) => paths,
    text: ({ paths, ofPaths }) => `${paths} of ${ofPaths}`,
  },
  {
    id: 'disks',
    title: 'Disks',
    width: 55,
    numeric: true,
    hint: 'Volumes that are mounted on the host',
    value: ({ disks }) => disks,
  },
  MEMORY_COLUMN,
];
