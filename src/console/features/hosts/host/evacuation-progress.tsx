/** The progress of a host's evacuation, and the status of each virtual machine. */
import { elapsedText, timeLeftText } from '../../../view-models/outages/recovery.ts';
import { useRunAction } from '../../../api-hooks/run-action.tsx';
import type { VmDeparture } from '../../../../simulation/domain/records/hardware.ts';
import type { Job, JobStep } from '../../../../simulation/domain/records/management.ts';
import type { Migration } from '../../../../simulation/domain/records/virtual-machines.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useAll, useEntity, useNameOf, useNow } from '../../../store/hooks.tsx';
import { useReadOnly } from '../../../store/selectors/rows.ts';
import { Bar } from '../../../ui/controls/bar.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { formatDuration } from '../../../../lib/format/format.ts';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';

const STATES: Record<JobStep['state'], { status: Status; text: string; ofSave?: string }> = {
  waiting: { status: 'idle', text: 'Waiting' },
  running: { status: 'busy', text: 'Migrating', ofSave: 'Saving' },
  completed: { status: 'good', text: 'Moved', ofSave: 'Saved' },
  failed: { status: 'warning', text: 'Stays' },
  canceled: { status: 'idle', text: 'Skipped' },
};

/** The downtime of a live migration begins only when the machine is paused. */
const downtimeText = ({ live, savedAt, startedAt, endedAt }: Migration, now: number): string => {
  const from = live ? savedAt : startedAt;
  if (from === null) return '';
  return endedAt === null ? elapsedText(now - from) : formatDuration(endedAt - from);
};

/** `max` limits the list to a window around the virtual machines that are leaving now. */
export function EvacuationProgress({ host, max = Infinity }: { host: HostRow; max?: number }) {
  const evacuation = useEntity('hosts', host.id)?.evacuation;
  const job = useEntity('jobs', evacuation?.job);
  return evacuation && job ? (
    <Progress max={max} host={host} job={job} machines={evacuation.machines} />
  ) : null;
}

function Progress({
  host,
  job,
  machines,
  max,
}: {
  max: number;
  host: HostRow;
  job: Job;
  machines: readonly VmDeparture[];
}) {
  const now = useNow();
  const nameOf = useNameOf();
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const moves = useAll('migrations').filter(
    ({ from, startedAt }) => from === host.id && startedAt >= job.startedAt,
  );
  const rows = machines.map(({ vm, how }, i) => {
    const { status, text, ofSave = text } = STATES[job.steps[i].state];
    return { vm, status, text: how === 'save' ? ofSave : text, move: moves.findLast((one) => one.vm === vm) };
  });
  const done = machines.filter((_, i) => ['completed', 'canceled'].includes(job.steps[i].state)).length;
  const first = Math.max(0, Math.min(done - 1, rows.length - max));
  const leftMs = job.startedAt + (job.forecast?.ms ?? 0) - now;
  return (
    <>
      <div className="hosts-job">
        <StatusBadge status="busy" text={`Evacuating ${host.name}`} />
        <span>
          {done} of {rows.length} done
        </span>
        <Bar tone="busy" fraction={done / rows.length} />
        {leftMs > 0 && <span className="ui-quiet">about {timeLeftText(leftMs)} left</span>}
        {readOnly === undefined && (
          <Button onClick={() => void runAction('cancelJob', { job: job.id })}>Cancel evacuation</Button>
        )}
      </div>
      <PlainTable
        title={`Leaving ${host.name}${rows.length > max ? `: ${first + 1} to ${first + max} of ${rows.length}` : ''}`}
        rows={rows.slice(first, first + max)}
        rowId={({ vm }) => vm}
        columns={[
          { title: 'Virtual machine', cell: ({ vm }) => nameOf(vm) },
          { title: 'Moves to', cell: ({ move }) => move && nameOf(move.to) },
          { title: 'Status', cell: ({ status, text }) => <StatusBadge status={status} text={text} /> },
          { title: 'Downtime', numeric: true, cell: ({ move }) => move && downtimeText(move, now) },
        ]}
      />
    </>
  );
}
