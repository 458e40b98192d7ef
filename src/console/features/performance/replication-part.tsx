/** Shows an array's replication: what a failover would lose, its settings, and its backlog. */
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { ArrayId } from '../../../simulation/domain/ids.ts';
import type { ReplicationReport } from '../../../simulation/domain/array-replication/replication.ts';
import { KIND_LABELS } from '../../../simulation/domain/array-replication/text.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { formatCount, formatDuration, formatMB, formatRate } from '../../../lib/format/format.ts';
import { useClockText } from '../../store/clock.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { PropertyList } from '../../ui/controls/property-list.tsx';
import { StatusBadge, StatusShape, type Status } from '../../ui/controls/status-badge.tsx';
import { BacklogChart } from './backlog-chart.tsx';
import './performance.css';
import './replication.css';

const STATES: Record<ReplicationReport['state'], { status: Status; text: string }> = {
  current: { status: 'ok', text: 'Current' },
  behind: { status: 'busy', text: 'Behind' },
  resynchronizing: { status: 'busy', text: 'Resynchronizing' },
  interrupted: { status: 'warning', text: 'Interrupted' },
  suspended: { status: 'warning', text: 'Suspended' },
};

const lossText = (ms: SimMs | null): string =>
  ms === null ? 'No usable copy' : ms === 0 ? 'None' : formatDuration(ms);

export function ReplicationPart({ array }: { array: ArrayId }) {
  const { data, error } = useAnswer('replication', { params: { array }, isCostly: true });
  if (!data)
    return (
      <EmptyState title={error ? 'The replication could not be loaded' : 'Calculating the backlog…'}>
        {error?.detail}
      </EmptyState>
    );
  return (
    <div className="replication">
      <p>
        <strong>{data.summary}</strong>
      </p>
      {data.warning && (
        <p>
          <StatusShape status="warning" title="Warning" /> {data.warning}
        </p>
      )}
      <div className="replication-columns">
        <Copy report={data} />
        {!data.unknown && <BacklogChart report={data} />}
        <Settings report={data} />
      </div>
    </div>
  );
}

function Copy({ report }: { report: ReplicationReport }) {
  const { state, target, backlogMB, drainMs, currentTo, workLostMs, worstLossMs } = report;
  const [clock, nameOf] = [useClockText(), useNameOf()];
  const { unknown, lastContactAt } = report;
  const known = (text: string) => (unknown ? 'Not known' : text);
  const sentIn = drainMs ? `, ${formatDuration(drainMs)} on the link` : '';
  return (
    <PropertyList
      title={`Copy on ${nameOf(target)}`}
      properties={[
        { name: 'State', value: <StatusBadge {...STATES[state]} /> },
        {
          name: 'Backlog',
          word: 'backlog',
          value: known(backlogMB === 0 ? 'None' : `${formatMB(backlogMB)}${sentIn}`),
        },
        ...(lastContactAt === undefined ? [] : [{ name: 'Last contact', value: clock(lastContactAt) }]),
        { name: 'Current to', value: currentTo === null ? 'No usable copy' : clock(currentTo) },
        { name: 'Work lost now', word: 'workLost', value: known(lossText(workLostMs)) },

        { name: 'At worst, next 24 h', value: known(lossText(worstLossMs)) },
      ]}
    />
  );
}

function Settings({ report }: { report: ReplicationReport }) {
  const { kind, intervalMinutes, source, luns, linkMbits, km, writesMBs, linkMBs, writeLatencyMs } = report;
  const nameOf = useNameOf();
  const every = kind === 'scheduled' ? `, every ${formatDuration(intervalMinutes * MINUTE)}` : '';
  return (
    <PropertyList
      title={`Replication from ${nameOf(source)}`}
      properties={[
        { name: 'Kind', word: 'replication', value: `${KIND_LABELS[kind]}${every}` },
        { name: 'LUNs', word: 'lun', value: formatCount(luns.length) },
        { name: 'Link', value: `${linkMbits} Mbit/s over ${formatCount(km)} km` },
        {
          name: 'Writes',
          value: `${report.unknown ? 'Not known' : formatRate(writesMBs)}; the link carries ${formatRate(linkMBs)}`,
        },
        { name: 'Time of a write', value: `${Number(writeLatencyMs.toFixed(1))} ms` },
      ]}
    />
  );
}
