import { elapsedText } from '../../view-models/outages/recovery.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useJobRows, type JobRow } from '../../store/selectors/job-rows.ts';
import { formatSpent } from '../../../lib/format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { StatusShape, type Status } from '../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { Section } from './section.tsx';

const MAX_JOBS = 4;

const STATES: Record<JobRow['state'], { status: Status; title: string }> = {
  running: { status: 'busy', title: 'Running' },
  completed: { status: 'ok', title: 'Completed' },
  failed: { status: 'error', title: 'Failed' },
  canceled: { status: 'idle', title: 'Canceled' },
};

/** Returns the running jobs, then the newest finished ones. */
const chosen = (jobs: readonly JobRow[]): readonly JobRow[] =>
  [
    ...jobs.filter(({ state }) => state === 'running'),
    ...jobs.filter(({ state }) => state !== 'running'),
  ].slice(0, MAX_JOBS);

export function JobList({ goTo }: Pick<ViewProps, 'goTo'>) {
  const jobs = useJobRows();
  return (
    <Section title="Jobs" link={{ label: 'All jobs', run: () => goTo('jobs') }}>
      {jobs.length === 0 && (
        <p className="ui-muted">
          No jobs yet. Every action on a virtual machine or node runs as a job and is listed here.
        </p>
      )}
      <ul>
        {chosen(jobs).map((job) => (
          <JobLine key={job.id} job={job} onOpen={() => goTo('jobs', job.id)} />
        ))}
      </ul>
    </Section>
  );
}

function JobLine({ job, onOpen }: { job: JobRow; onOpen: () => void }) {
  const clock = useClockText();
  const spent = useDatacenter(({ at }) =>
    job.endedAt === null ? elapsedText(at - job.startedAt) : formatSpent(job.endedAt - job.startedAt),
  );
  const step = job.steps.find(({ state }) => state === 'running');
  return (
    <li className="overview-row">
      <StatusShape {...STATES[job.state]} />
      <span className="overview-text">
        <LinkButton onClick={onOpen}>{job.name}</LinkButton> {job.subject}
        {step && <span className="ui-muted">: {step.name}</span>}
      </span>
      <span className="ui-quiet" title={`Started at ${clock(job.startedAt)}`}>
        {spent}
      </span>
    </li>
  );
}
