/** The replication of a virtual machine: its health, what a failover would lose, and the steps that fit its state. */
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import { useAnswer } from '../../../api-hooks/use-current.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import type { Replica, ReplicaReport } from '../../../../simulation/domain/replica/replica.ts';
import { copyLossText } from '../../../../simulation/domain/array-replication/loss.ts';
import { formatDuration, formatMB } from '../../../../lib/format/format.ts';
import { useClockText } from '../../../store/clock.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { useChecked } from '../../../ui/menus/checked.ts';
import { PropertyColumns, PropertyList } from '../../../ui/controls/property-list.tsx';
import { ToolButton } from '../../../ui/controls/tool-button.tsx';
import { replicaEntries, type ReplicaCallbacks } from './entries.ts';
import { HealthBadge } from './health.tsx';
import './replica.css';

export type ReplicaTabCallbacks = Pick<ReplicaCallbacks, 'onDialog' | 'onCommand'>;

export function ReplicaTab({
  vm,
  replica,
  callbacks,
}: {
  vm: Vm;
  replica: Replica;
  callbacks: ReplicaTabCallbacks;
}) {
  const nameOf = useNameOf();
  const entries = useChecked(
    replicaEntries([vm], { ...callbacks, order: useRunAction(), readOnly: useReadOnly() }),
  );
  const { health, state, mode, cluster, host, frequencySeconds, connected, failoverAddress } = replica;
  const report = useAnswer('replica', { params: { vm: vm.id } }).data;
  const shown = report?.mode === mode ? report : undefined;
  return (
    <>
      <div className="replica-steps" role="group" aria-label="Replication">
        {entries.map((action) => (
          <ToolButton key={action.id} action={action} />
        ))}
      </div>
      <p className="replica-summary">{shown?.summary}</p>
      <PropertyColumns>
        <PropertyList
          title="Replication"
          properties={[
            { name: 'Health', value: <HealthBadge health={health} /> },
            { name: 'State', value: state },
            {
              name: mode === 'Primary' ? 'Replica on' : 'Former primary on',
              value: cluster ? `${nameOf(host)} of ${nameOf(cluster)}` : nameOf(host),
            },
          ]}
        />
        {shown?.mode === 'Primary' && <Logs report={shown} />}
        {mode === 'Primary' && (
          <PropertyList
            title="Settings"
            properties={[
              { name: 'Changes sent', value: `Every ${formatDuration(frequencySeconds * 1_000)}` },
              { name: 'Hourly points', value: replica.recoveryPoints || 'None' },
              {
                name: 'Network of replica',
                value: connected ? (failoverAddress ?? 'Connected') : 'Disconnected',
              },
            ]}
          />
        )}
      </PropertyColumns>
    </>
  );
}

const pointsText = (points: ReplicaReport['points'], clock: (at: number) => string): string =>
  points.length > 1
    ? `${points.length}, back to ${clock(points.at(-1)!.at)}`
    : points.length === 0
      ? 'None'
      : 'Only the latest';

function Logs({ report: { lastCopyAt, pendingMB, points, lastFailover } }: { report: ReplicaReport }) {
  const clock = useClockText();
  const last = lastFailover && `${clock(lastFailover.at)}: lost ${copyLossText(lastFailover)}`;
  return (
    <PropertyList
      title="Copies"
      properties={[
        { name: 'Last copy', value: lastCopyAt === null ? 'None' : clock(lastCopyAt) },
        { name: 'Not yet sent', value: formatMB(Math.round(pendingMB / 1.048576)) },
        { name: 'Recovery points', value: pointsText(points, clock) },
        ...(last ? [{ name: 'Last failover', value: last }] : []),
      ]}
    />
  );
}
