import type { JobRow } from '../../store/selectors/job-rows.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';

export const JOB_STATES: Record<JobRow['state'], { status: Status; text: string }> = {
  running: { status: 'busy', text: 'Running' },
  completed: { status: 'ok', text: 'Completed' },
  failed: { status: 'error', text: 'Failed' },
  canceled: { status: 'stopped', text: 'Canceled' },
};

/** Rounded down, so that it shows 100 % only when the job has finished. */
const progressText = (fraction: number): string => formatPercent(Math.floor(fraction * 100) / 100);

type JobStatusProps = {
  badge: { status: Status; text: string };
  /** The name of the job or step, for screen readers. */
  of: string;
  progress: number | null;
};

/** The state of a job or a step, with a bar while its progress is known. */
export function JobStatus({ badge, of, progress }: JobStatusProps) {
  return (
    <span className="jobs-state">
      <StatusBadge {...badge} />
      {progress !== null && (
        <>
          <Bar tone="busy" label={`Progress of ${of}`} fraction={progress} />
          <span>{progressText(progress)}</span>
        </>
      )}
    </span>
  );
}
