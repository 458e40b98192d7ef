import type { JobStep } from '../../../../simulation/domain/records/management.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useClockText } from '../../../store/clock.ts';
import { useNow } from '../../../store/hooks.tsx';
import { useJobRows, type JobRow } from '../../../store/selectors/job-rows.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { EmptyState } from '../../../ui/controls/empty-state.tsx';
import { formatSpent } from '../../../../lib/format/format.ts';
import { StatusBadge, type Status } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { seconds } from './phases.ts';

const STATES: Record<JobStep['state'], { status: Status; text: string }> = {
  waiting: { status: 'idle', text: 'Not started' },
  running: { status: 'busy', text: 'Running' },
  completed: { status: 'ok', text: 'Completed' },
  failed: { status: 'error', text: 'Failed' },
  canceled: { status: 'idle', text: 'Canceled' },
};

/** The jobs of a virtual machine and of its group, newest first, each with its steps. */
export function VmJobs({ vm, goTo }: { vm: Vm } & Pick<ViewProps, 'goTo'>) {
  const jobs = useJobRows().filter(
    (job) => job.vm === vm.id || (vm.group !== null && job.group === vm.group),
  );
  if (jobs.length === 0)
    return (
      <EmptyState
        title={`No jobs for ${vm.name} yet`}
        action={{ label: 'Show all jobs', run: () => goTo('jobs') }}
      >
        Actions that change this virtual machine run as jobs and are listed here with their steps.
      </EmptyState>
    );
  return (
    <div className="vm-pane">
      {jobs.map((job) => (
        <JobTable key={job.id} job={job} onOpen={() => goTo('jobs', job.id)} />
      ))}
    </div>
  );
}

function JobTable({ job, onOpen }: { job: JobRow; onOpen: () => void }) {
  const now = useNow();
  const clock = useClockText();
  const { number, name, subject, state, startedAt, endedAt, steps } = job;
  return (
    <section aria-label={`Job ${number}`} className="vm-job">
      <p className="vm-job-title">
        <StatusBadge {...STATES[state]} />
        <LinkButton onClick={onOpen}>
          Job {number}: {name}
        </LinkButton>
        <span>{subject}</span>
        <span className="ui-muted">
          {clock(startedAt)}, {formatSpent((endedAt ?? now) - startedAt)}
        </span>
      </p>
      <table className="ui-table vm-table">
        <caption className="ui-visually-hidden">Steps of job {number}</caption>
        <thead>
          <tr>
            <th scope="col">Step</th>
            <th scope="col">State</th>
            <th scope="col" className="ui-numeric">
              Time
            </th>
          </tr>
        </thead>
        <tbody>
          {steps.map((step, index) => (
            <tr key={step.name}>
              <th scope="row">
                {index + 1} {step.name}
              </th>
              <td>
                <StatusBadge {...STATES[step.state]} />
              </td>
              <td className="ui-numeric">
                {step.since === null ? '–' : seconds((step.endedAt ?? now) - step.since)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
