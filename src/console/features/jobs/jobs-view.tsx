/** The Jobs view: all jobs, with their progress and result. */
import { useMemo, useState } from 'react';
import type { CommandName } from '../../api-hooks/run-action.tsx';
import { useImpacts } from '../../view-models/problems/impact.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useClockText } from '../../store/clock.ts';
import { useJobRows, type JobRow } from '../../store/selectors/job-rows.ts';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { lazyComponent } from '../../ui/loading/lazy.tsx';
import { ColumnsButton, GroupButton, PersistentGrid } from '../../ui/grid/persistent-grid.tsx';
import { routeOf } from '../../ui/layout/route-of.ts';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { useGridMemory } from '../../ui/grid/use-grid-memory.ts';
import { NotInDatacenter } from '../../ui/controls/not-in-datacenter.tsx';
import { useMedia } from '../../ui/layout/use-media.ts';
import { useOneSelected } from '../../ui/input/use-one-selected.ts';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { useErrorText } from './error-text.ts';
import { jobColumns } from './job-columns.tsx';
import { JobActionsMissing, useJobActions } from './use-job-actions.ts';
import './jobs.css';

const JobDetails = lazyComponent(async () => (await import('./job-details.tsx')).JobDetails);

const rowId = (row: JobRow): string => row.id;

type JobsProps = ViewProps & { onCommand: (name: CommandName, on: string | null) => void };

export function JobsView({ selected, onSelect, query, onQuery, goTo, onCommand }: JobsProps) {
  const jobs = useJobRows();
  const clock = useClockText();
  const errorText = useErrorText();
  const subject = jobs.reduce((longest, one) => Math.max(longest, one.subject.length), 0);
  const started = Math.max(...[jobs.at(0), jobs.at(-1)].map((one) => clock(one?.startedAt ?? 0).length));
  const columns = useMemo(
    () => jobColumns(clock, errorText, { subject, started }),
    [clock, errorText, subject, started],
  );
  const harmOf = useImpacts();
  const memory = useGridMemory('jobs', columns);
  const selection = useOneSelected(selected, onSelect);
  const jobOf = (wanted: string | null) => jobs.find(({ id }) => id === wanted);
  const job = jobOf(selected);
  const actionsOf = useJobActions({ goTo, onCommand });
  const isTall = useMedia('(min-height: 900px)');
  const [count, setCount] = useState<number>();
  const showResult = ({ vm, host, target }: JobRow) => {
    const id = vm ?? host ?? target;
    if (id !== null) goTo(...routeOf(id));
  };
  const noDetails = jobs.length > 0 ? null : undefined;
  const instead =
    selected === null ? noDetails : <NotInDatacenter noun="job" onShowAll={() => goTo('jobs')} />;
  return (
    <ViewLayout
      title="Jobs"
      count={query && `${formatQuantity(count ?? 0, 'job')} found`}
      rows={isTall ? 16 : 10}
      tools={
        <>
          <SearchBox value={query} onChange={onQuery} />
          <GroupButton memory={memory} />
          <ColumnsButton memory={memory} />
        </>
      }
      main={
        <PersistentGrid
          label="Jobs"
          memory={memory}
          rows={jobs}
          getRowId={rowId}
          {...selection}
          filterText={query}
          actionsOf={([id]) => actionsOf(jobOf(id))}
          impactOf={harmOf}
          selectFirst
          noun="job"
          onClearFilter={() => onQuery('')}
          onCountChange={setCount}
          onActivate={showResult}
          emptyText={
            <EmptyState
              icon="jobs"
              title="No jobs yet"
              action={{ label: 'Migrate a virtual machine…', run: () => onCommand('quickMigrate', null) }}
            >
              Every action on a virtual machine or node runs as a job and is listed here.
            </EmptyState>
          }
        />
      }
      details={job ? <JobDetails job={job} goTo={goTo} /> : instead}
      sections={[
        {
          title: job ? `Job ${job.number}` : 'Job',
          actions: actionsOf(job),
          missing: <JobActionsMissing />,
          emptyText: 'Select a job to see the available actions.',
        },
      ]}
    />
  );
}
