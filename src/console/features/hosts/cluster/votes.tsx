import type { ClusterHealth } from '../../../store/selectors/clusters/cluster-health.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { useVoters, type Voter } from '../../../store/selectors/clusters/voters.ts';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';

const statusOf = ({ isPresent, state }: Voter): Status => {
  if (state === 'No heartbeat') return 'warning';
  if (state === 'Joining' || state === 'Coming online') return 'busy';
  return isPresent ? 'ok' : 'error';
};

const COLUMNS: readonly TableColumn<Voter>[] = [
  { title: 'Voter', cell: ({ name }) => name },
  { title: 'State', cell: (voter) => <StatusBadge status={statusOf(voter)} text={voter.state} /> },
  { title: 'Vote', word: 'vote', cell: ({ votes }) => (votes ? 'Yes' : 'No') },
];

const WITH_WEIGHTS: readonly TableColumn<Voter>[] = [
  ...COLUMNS.slice(0, -1),
  { title: 'Assigned Vote', word: 'vote', cell: ({ assigned }) => Number(assigned) },
  { title: 'Current Vote', word: 'dynamicQuorum', cell: ({ current }) => Number(current) },
];

/** Lists all configured votes, whether they are present or not. */
export function Votes({ health }: { health: ClusterHealth }) {
  const hasWeights = useEntity('clusters', health.id)?.votes !== undefined;
  return (
    <PlainTable
      title={`Votes of ${health.name}`}
      rows={useVoters(health.id)}
      columns={hasWeights ? WITH_WEIGHTS : COLUMNS}
      rowId={({ id }) => id}
    />
  );
}
