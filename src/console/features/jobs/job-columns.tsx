/** The columns of the Jobs grid. */
import type { ClockText } from '../../store/clock.ts';
import type { JobRow } from '../../store/selectors/job-rows.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';

import type { ErrorText } from './error-text.ts';
import { JobStatus, JOB_STATES } from './job-status.tsx';
import { TimeSpent } from './time-spent.tsx';

/**
 * The longest text of two columns, in characters. A subject may be two names, and a time includes its date after the
 * first day.
 */
type Longest = { subject: number; started: number };

const widthOf = (letters: number): number => Math.min(300, 16 + 8 * Math.max(8, letters));

export const jobColumns = (
  clock: ClockText,
  errorText: ErrorText,
  longest: Longest,
): readonly GridColumn<JobRow>[] => [
  { id: 'name', title: 'Name', width: 215, narrow: 160, value: ({ name }) => name },
  { id: 'number', title: 'Number', width: 65, grow: 0, numeric: true, value: ({ number }) => number },
  {
    id: 'status',
    title: 'Status',
    width: 186,
    narrow: 186,
    grow: 0,
    value: ({ state }) => state,
    text: ({ state }) => JOB_STATES[state].text,
    render: ({ state, number, progress }) => (
      <JobStatus
        badge={JOB_STATES[state]}
        of={`job ${number}`}
        progress={state === 'running' ? progress : null}
      />
    ),
  },
  {
    id: 'subject',
    title: 'Result Name',
    width: Math.max(120, widthOf(longest.subject)),
    hint: 'The object that the job changes, and its target',
    value: ({ subject }) => subject,
  },
  {
    id: 'started',
    title: 'Started',
    width: widthOf(longest.started),
    grow: 0,
    optional: 1,
    value: ({ startedAt }) => startedAt,
    text: ({ startedAt }) => clock(startedAt),
  },
  {
    id: 'duration',
    title: 'Duration',
    width: 90,
    grow: 0,
    optional: 2,
    numeric: true,
    unsearchable: true,
    // A running job has no final duration yet.
    value: ({ startedAt, endedAt }) => (endedAt === null ? null : endedAt - startedAt),
    render: (job) => <TimeSpent since={job.startedAt} until={job.endedAt} />,
  },
  {
    id: 'error',
    title: 'Error',
    width: 240,
    grow: 6,
    optional: 3,
    value: ({ error }) => errorText(error),
    render: ({ error }) => (
      <span className="jobs-cell" data-may-cut>
        {errorText(error)}
      </span>
    ),
  },
];
