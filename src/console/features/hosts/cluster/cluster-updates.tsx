/** The Updates tab of a cluster: the update in progress, the updates that each node needs, and those in WSUS. */
import { useUpdateForecast } from '../../../api-hooks/forecasts.ts';
import { useRunAction, type CommandName } from '../../../api-hooks/run-action.tsx';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import {
  DEFAULT_UPDATE,
  type ClusterUpdates as Offer,
  type UpdateRun,
} from '../../../../simulation/domain/hosts/updates.ts';
import { timeLeftText } from '../../../view-models/outages/recovery.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { dateText } from '../../../store/clock.ts';
import { useAll, useDatacenter, useEntity, useNameOf, useNow } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { UPDATE_STAGES } from '../../../../simulation/domain/hosts/update-stages.ts';
import { Bar } from '../../../ui/controls/bar.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import '../hosts.css';

/** The table lists only the newest updates, since years of simulated time produce many. */
const MAX_LISTED = 50;

type Props = Pick<ViewProps, 'goTo'> & { id: ClusterId; onCommand: (name: CommandName, on: string) => void };

export function ClusterUpdates({ id, goTo, onCommand }: Props) {
  const nameOf = useNameOf();
  const readOnly = useReadOnly();
  const cluster = useEntity('clusters', id);
  const startsAt = useDatacenter(({ datacenter }) => datacenter!.startsAt);
  const { data, error } = useAnswer('clusterUpdates', { params: { cluster: id } });
  if (error) return <EmptyState title="The updates could not be loaded">{error.detail}</EmptyState>;
  if (!cluster || !data) return <EmptyState title="Loading the updates…" />;
  const run = cluster.updateRun;
  const open = data.updates.filter(({ status }) => status !== 'Installed').length;
  const isNeeded = open > 0 || data.nodes.some(({ hasOthers }) => hasOthers);
  return (
    <div className="hosts-stack">
      {run ? (
        <Progress id={id} run={run} goTo={goTo} />
      ) : (
        <div className="hosts-job">
          {isNeeded && readOnly === undefined && (
            <Button icon="refresh" onClick={() => onCommand('updateCluster', id)}>
              Update {cluster.name}…
            </Button>
          )}
          {(cluster.mixedSince ?? cluster.poolOs) !== undefined && readOnly === undefined && (
            <Button onClick={() => onCommand('upgradeCluster', id)}>Continue the upgrade…</Button>
          )}
          <span>
            {open === 0 ? 'All updates are installed.' : `${formatQuantity(open, 'update')} to install.`}
          </span>
          <span className="ui-muted">Next patch day: {dateText(startsAt, data.nextPatchDayAt)}</span>
          <LastFailure id={id} goTo={goTo} />
        </div>
      )}
      <div className="hosts-halves">
        <PlainTable
          title="Nodes"
          rows={data.nodes}
          rowId={({ host }) => host}
          columns={[
            { title: 'Node', cell: ({ host }) => nameOf(host) },
            { title: 'Level', word: 'rollingUpdate', numeric: true, cell: ({ level }) => level },
            { title: 'Status', cell: (node) => <NodeStatus node={node} run={run} /> },
          ]}
        />
        <PlainTable
          title="Updates in WSUS"
          rows={data.updates.slice(-MAX_LISTED).toReversed()}
          rowId={({ number }) => String(number)}
          columns={[
            { title: 'No.', cell: ({ number }) => number },
            {
              title: 'Update',
              cell: (one) => one.title + (one.appliesToCore ? '' : ', not for Server Core'),
            },
            { title: 'Restart', cell: ({ needsRestart }) => (needsRestart ? 'Yes' : 'No') },
            { title: 'Approval', cell: ({ status }) => status },
          ]}
        />
      </div>
    </div>
  );
}

function NodeStatus({ node, run }: { node: Offer['nodes'][number]; run: UpdateRun | null }) {
  if (run && run.stage !== 'returning' && run.nodes[run.turn].host === node.host)
    return <StatusBadge status="busy" text={UPDATE_STAGES[run.upgrade ? 'upgrading' : run.stage].word} />;
  const needs = node.needed === 0 ? 'Up to date' : `Needs ${formatQuantity(node.needed, 'update')}`;
  return node.hasOthers ? (
    <StatusBadge status="warning" text={`${needs}; has some that others lack`} />
  ) : (
    needs
  );
}

function Progress({ id, run, goTo }: Pick<Props, 'id' | 'goTo'> & { run: UpdateRun }) {
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const now = useNow();
  const job = useEntity('jobs', run.job);
  const forecast = useUpdateForecast({ cluster: id, ...DEFAULT_UPDATE });
  const step = job?.steps.find(({ state }) => state === 'running');
  const leftMs = (forecast?.endsAt ?? 0) - now;
  const spentMs = now - (job?.startedAt ?? now);
  const done = job?.steps.filter(({ state }) => state === 'completed').length ?? 0;
  return (
    <div className="hosts-job">
      <StatusBadge status="busy" text={step?.name ?? 'Canceled: finishing the restart'} />
      <Bar
        tone="busy"
        fraction={leftMs > 0 ? spentMs / (spentMs + leftMs) : done / (job?.steps.length ?? 1)}
      />
      {leftMs > 0 && (
        <span className="ui-quiet">
          about {timeLeftText(leftMs > MINUTE ? Math.round(leftMs / MINUTE) * MINUTE : leftMs)} left
        </span>
      )}
      {job && <LinkButton onClick={() => goTo('jobs', job.id)}>Show job</LinkButton>}
      {step && readOnly === undefined && (
        <Button onClick={() => void runAction('cancelJob', { job: run.job })}>
          Cancel {run.upgrade ? 'upgrade' : 'update'}
        </Button>
      )}
    </div>
  );
}

function LastFailure({ id, goTo }: Pick<Props, 'id' | 'goTo'>) {
  const job = useAll('jobs').findLast(({ kind, cluster }) => kind === 'updateCluster' && cluster === id);
  if (job?.state !== 'failed') return null;
  return (
    <>
      <StatusBadge status="warning" text="The last update stopped before its end." />
      <LinkButton onClick={() => goTo('jobs', job.id)}>Show job</LinkButton>
    </>
  );
}
