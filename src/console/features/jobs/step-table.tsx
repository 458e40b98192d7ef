import type { JobStep } from '../../../simulation/domain/records/management.ts';
import type { Migration } from '../../../simulation/domain/records/virtual-machines.ts';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import { useEntity } from '../../store/hooks.tsx';
import { formatDuration } from '../../../lib/format/format.ts';
import { PlainTable, type TableColumn } from '../../ui/controls/plain-table.tsx';
import type { Status } from '../../ui/controls/status-badge.tsx';
import { JOB_STATES, JobStatus } from './job-status.tsx';
import { TimeSpent } from './time-spent.tsx';

type Line = {
  number: string;
  name: string;
  badge: { status: Status; text: string };
  since: number | null;
  until: number | null;
  /** Progress of a running step. */
  progress: number | null;
  forecastMs: number | null;
};

const STEP_STATES: Record<JobStep['state'], Line['badge']> = {
  waiting: { status: 'idle', text: 'Not started' },
  ...JOB_STATES,
};

const SKIPPED: Line['badge'] = { status: 'idle', text: 'Skipped' };

/**
 * Returns the forecast for each step of a migration. In a live migration, copying and the two steps before it have no
 * forecast of their own.
 */
const forecasts = (migration: Migration | undefined): (number | null)[] => {
  if (!migration) return [];
  const { saveMs, ownerMs, restoreMs } = migration.predicted;
  return migration.live ? [null, null, null, ownerMs] : [saveMs, ownerMs, restoreMs];
};

/** The job, then its steps below it: 1, 1.1, 1.2, as in VMM. */
const linesOf = (job: JobRow, forecast: readonly (number | null)[]): Line[] => [
  {
    number: '1',
    name: job.name,
    badge: JOB_STATES[job.state],
    since: job.startedAt,
    until: job.endedAt,
    progress: job.state === 'running' ? job.progress : null,
    // The job of one machine lasts until the console has refreshed the machine, which no forecast includes.
    forecastMs: job.vm === null ? (job.forecast?.ms ?? null) : null,
  },
  ...job.steps.map((step, i) => ({
    number: `1.${i + 1}`,
    name: step.name,
    badge: step.state === 'canceled' && job.state !== 'canceled' ? SKIPPED : STEP_STATES[step.state],
    since: step.since,
    until: step.endedAt,
    progress: step.state === 'running' ? job.stepProgress : null,
    forecastMs: forecast[i] ?? null,
  })),
];

const Time = ({ since, until }: Line) => (since === null ? '' : <TimeSpent since={since} until={until} />);

const COLUMNS: readonly TableColumn<Line>[] = [
  {
    title: 'Step',
    cell: ({ number, name }) => (
      <span className={number === '1' ? 'jobs-step' : 'jobs-step jobs-nested'}>
        <span className="jobs-number">{number}</span> {name}
      </span>
    ),
  },
  {
    title: 'Status',
    cell: ({ badge, name, progress }) => <JobStatus badge={badge} of={name} progress={progress} />,
  },
  { title: 'Time', numeric: true, cell: Time },
];

const FORECAST: TableColumn<Line> = {
  title: 'Forecast',
  numeric: true,
  cell: ({ forecastMs }) => (forecastMs === null ? '' : formatDuration(forecastMs)),
};

export function StepTable({ job }: { job: JobRow }) {
  const forecast = forecasts(useEntity('migrations', job.migration));
  return (
    <PlainTable
      title="Steps"
      rows={linesOf(job, forecast)}
      columns={forecast.length > 0 || job.forecast !== null ? [...COLUMNS, FORECAST] : COLUMNS}
      rowId={({ number }) => number}
    />
  );
}
