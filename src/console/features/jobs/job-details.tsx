import type { ReactNode } from 'react';
import { actionOfJob } from '../../../api/client/job-action.ts';
import { ViewScript } from '../../api-hooks/view-script.tsx';
import { estimateText } from '../../../simulation/domain/forecasts/forecast.ts';
import type { HostId, JobId } from '../../../simulation/domain/ids.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { nextStep } from '../../view-models/advice/next-step.ts';
import { useClockText } from '../../store/clock.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import { useAll, useDatacenter, useEntity, useNameOf } from '../../store/hooks.tsx';
import { formatDuration } from '../../../lib/format/format.ts';
import { useVerdict } from '../../ui/menus/checked.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PropertyList } from '../../ui/controls/property-list.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { useErrorText } from './error-text.ts';
import { CONVERSION_LEAVES_OUT } from '../../../simulation/domain/vmware/conversion.ts';
import { afterError } from './next-steps.ts';
import { restartOf, whyElsewhere } from './restart.ts';
import { StepTable } from './step-table.tsx';
import { TimeSpent } from './time-spent.tsx';

type JobDetailsProps = Pick<ViewProps, 'goTo'> & { job: JobRow };

/** The steps of a job, and if it failed, why and what to do next. */
export function JobDetails({ job, goTo }: JobDetailsProps) {
  return (
    <div className="jobs-pane">
      <header>
        <h2>Job {job.number}</h2>
        <span className="ui-muted">{job.name}</span>
      </header>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It must be possible to scroll by keyboard. */}
      <div className="jobs-details" role="group" aria-label={`Details of job ${job.number}`} tabIndex={0}>
        {job.error && <JobError job={job} error={job.error} goTo={goTo} />}
        <div className="jobs-columns">
          <StepTable job={job} />
          <Summary job={job} goTo={goTo} />
        </div>
        {job.kind === 'convertVm' && <p className="ui-muted">{CONVERSION_LEAVES_OUT}</p>}
        <JobScript id={job.id} />
      </div>
    </div>
  );
}

/** Shows the script for the job's action, if the job has stored all of its settings. */
function JobScript({ id }: { id: JobId }) {
  const job = useEntity('jobs', id);
  const action = job && actionOfJob(job);
  return action && <ViewScript orders={() => [action]} />;
}

/** Returns advice on restarting the job now, or with another target. */
const useRestartAdvice = (job: JobRow): string => {
  const kind = useDatacenter(({ tables }) => restartOf(job, tables).kind);
  const asks = useDatacenter(({ tables }) => {
    const restart = restartOf(job, tables);
    return restart.kind === 'impossible' ? undefined : restart.asks;
  });
  const verdict = useVerdict(asks);
  const why = verdict && whyElsewhere(verdict);
  if (why) return `${why} Restart the job with another target.`;
  const isPossible = asks ? verdict && !verdict.reason : kind === 'form';
  return isPossible ? 'You can then restart the job.' : '';
};

/** Returns the job's virtual machine if it is unavailable, or the first unavailable one of the job's group. */
const subjectOf = (id: JobId, { jobs, groups, resources, vms }: Tables): Vm | undefined => {
  const { vm, group } = jobs.get(id) ?? {};
  const ids = vm
    ? [vm]
    : ((group && groups.get(group)?.resources) ?? []).map((one) => resources.get(one)?.vm);
  return ids.flatMap((one) => (one && vms.get(one)) ?? []).find((one) => !isServing(one));
};

function JobError({ job, error, goTo }: JobDetailsProps & { error: NonNullable<JobRow['error']> }) {
  const { vm } = job;
  const errorText = useErrorText();
  const advice = useRestartAdvice(job);
  const now = useDatacenter((state) => nextStep(subjectOf(job.id, state.tables), state));
  return (
    <section className="jobs-error" aria-label="Error">
      <p>
        <strong>{errorText(error)}</strong>
      </p>
      <p>
        {now === '' ? afterError(error.fact?.kind ?? null) : `Now: ${now}`} {advice}{' '}
        {vm !== null && (
          <LinkButton onClick={() => goTo('virtual-machines', vm, 'why')}>Why was it down?</LinkButton>
        )}
      </p>
    </section>
  );
}

function Summary({ job, goTo }: JobDetailsProps) {
  const clock = useClockText();
  const nameOf = useNameOf();
  const host = (id: HostId): ReactNode => (
    <LinkButton onClick={() => goTo('hosts', id)}>{nameOf(id)}</LinkButton>
  );
  const { vm } = job;
  // The machines that move along because they share the LUN. An evacuation already names all of its machines in its steps.
  const along = useAll('migrations').filter((it) => vm !== null && it.job === job.id && it.vm !== vm);
  const about = [
    vm !== null && {
      name: 'Virtual machine',
      value: <LinkButton onClick={() => goTo('virtual-machines', vm)}>{nameOf(vm)}</LinkButton>,
    },
    job.host !== null && { name: 'Host', value: host(job.host) },
    ...along.map(({ vm: other, predicted: { saveMs, ownerMs, restoreMs } }) => ({
      name: `Also moves ${nameOf(other)}`,
      value: `Forecast downtime: ${formatDuration(saveMs + ownerMs + restoreMs)}`,
    })),
    job.target !== null && { name: 'Target', value: host(job.target) },
  ].filter((property) => property !== false);
  return (
    <PropertyList
      title="Summary"
      properties={[
        ...about,
        { name: 'Started', value: clock(job.startedAt) },
        { name: 'Ended', value: job.endedAt === null ? 'Not yet' : clock(job.endedAt) },
        { name: 'Duration', value: <TimeSpent since={job.startedAt} until={job.endedAt} /> },
        ...(job.forecast
          ? [
              {
                name: job.vm === null ? 'Forecast' : 'Forecast downtime',
                value: estimateText(job.forecast, formatDuration),
              },
            ]
          : []),
      ]}
    />
  );
}
