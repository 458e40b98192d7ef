/** Plan, Risks: which failures this datacenter survives, and what would remove those that it does not. */
import { useCallback, useEffect, useState, type ReactNode } from 'react';
import { HIDDEN } from '../../domain/hidden.ts';
import type { Case, Cell, FindWeakPoints, Remedy, WeakPointsJob } from '../../domain/weak-points/analysis.ts';
import { headlineOf } from '../../domain/weak-points/headline.ts';
import { verdictsSummary } from '../../domain/weak-points/summary.ts';
import { progressOf } from '../../domain/weak-points/text.ts';
import { useAll, useDatacenter } from '../../store/hooks.tsx';
import type { Action } from '../../ui/action.ts';
import { Button } from '../../ui/button.tsx';
import { useLetOut } from '../../ui/door/use-let-out.ts';
import { EmptyState } from '../../ui/empty-state.tsx';
import { csvParcel } from '../../ui/grid/grid-export.ts';
import { LinkButton } from '../../ui/link-button.tsx';
import { ProgressBar } from '../../ui/progress-bar.tsx';
import { StatusBadge } from '../../ui/status-badge.tsx';
import { ToolButton } from '../../ui/tool-button.tsx';
import { ViewLayout } from '../../ui/view-layout.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { useApplying, type Changes } from './applying.tsx';
import { listOf } from './csv.ts';
import { RiskPicture } from './risk-picture.tsx';
import { Sheet } from './sheet.tsx';
import { useAnalysis, type Result } from './use-analysis.ts';
import type { Watch } from './weak-point-list.tsx';
import './weak-points.css';

/** With `remedy`, the failure is compared with and without that. */
export type Watched = {
  job: WeakPointsJob;
  failure: Case;
  cell: Cell;
  remedy: Remedy | null;
  onClose: () => void;
};

type RisksProps = Pick<ViewProps, 'goTo'> & {
  find: FindWeakPoints;
  dialog: (watched: Watched) => ReactNode;
  changes?: Changes;
};
type Run = ReturnType<typeof useAnalysis>;

const useActions = (
  { result, isRunning, isVeiled, isBegun, start, cancel }: Run,
  onReport: () => void,
): Action[] => {
  const name = useDatacenter(({ datacenter }) => datacenter?.name ?? '');
  const letOut = useLetOut();
  const missing = result ? undefined : 'There is no result yet.';
  return [
    isRunning
      ? { id: 'run', label: 'Cancel', icon: 'stop', run: cancel }
      : {
          id: 'run',
          label: isBegun ? 'Run again' : 'Run',
          icon: 'refresh',
          disabled: isVeiled ? HIDDEN.anything : undefined,
          run: start,
        },
    { id: 'report', label: 'Report…', icon: 'print', run: onReport },
    {
      id: 'csv',
      label: 'Save as CSV',
      icon: 'export',
      disabled: missing,
      run: () => result && letOut(csvParcel(listOf(name, result.analysis))),
    },
  ];
};

export function WeakPointsView({ onReport, ...props }: RisksProps & { onReport: () => void }) {
  const run = useAnalysis(props.find);
  const actions = useActions(run, onReport);
  return (
    <>
      <ViewLayout
        title="Risks"
        tools={actions.map((action) => (
          <ToolButton key={action.id} action={action} />
        ))}
        main={<Risks {...props} run={run} hasPicture />}
        sections={[{ title: 'Risks', actions }]}
        foldActions
      />
      <p role="status" className="ui-visually-hidden">
        {run.result?.analysis.isComplete &&
          (run.result.analysis.imported ? verdictsSummary : headlineOf)(run.result.analysis)}
      </p>
    </>
  );
}

/** The section of the Report. It shares its analysis with the view, so that nothing is played twice. */
export function RisksSection({ onReady, ...props }: RisksProps & { onReady: (isReady: boolean) => void }) {
  const run = useAnalysis(props.find);
  const hasMachines = useDatacenter(({ tables }) => tables.vms.size > 0);
  const isReady = hasMachines && run.result !== null && !run.isRunning;
  useEffect(() => onReady(isReady), [onReady, isReady]);
  return <Risks {...props} run={run} />;
}

function Risks({ run, dialog, goTo, changes, hasPicture }: RisksProps & { run: Run; hasPicture?: true }) {
  const { result, isRunning } = run;
  const applying = useApplying(changes, result?.analysis.applied !== undefined);
  const name = useDatacenter(({ datacenter }) => datacenter?.name ?? '');
  const hasMachines = useDatacenter(({ tables }) => tables.vms.size > 0);
  const [chosen, choose] = useState<{ place: number; remedy: Remedy | null } | null>(null);
  const watch: Watch = useCallback((place, remedy = null) => choose({ place, remedy }), []);
  const main =
    result && hasMachines ? (
      <Sheet
        name={name}
        analysis={result.analysis}
        isRunning={isRunning}
        watch={watch}
        applying={applying}
        picture={
          hasPicture && (
            <RiskPicture
              key={`${result.analysis.at} ${result.analysis.applied?.length}`}
              analysis={result.analysis}
            />
          )
        }
        status={
          <>
            <Status run={run} result={result} />
            <ValidationLinks goTo={goTo} />
          </>
        }
      />
    ) : (
      <NoResult run={run} hasMachines={hasMachines} goTo={goTo} />
    );
  const cell = chosen && result?.analysis.cells[chosen.place];
  return (
    <>
      {main}
      {result &&
        chosen &&
        cell &&
        dialog({
          job: result.job,
          failure: result.analysis.cases[chosen.place],
          cell,
          remedy: chosen.remedy,
          onClose: () => choose(null),
        })}
    </>
  );
}

function Status({ run, result: { analysis } }: { run: Run; result: Result }) {
  const { done, of, text } = progressOf(analysis);
  return (
    <div className="weak-status">
      {run.isRunning ? (
        <ProgressBar fraction={done / Math.max(1, of)} label="Progress of the analysis" text={text} />
      ) : (
        <p className="ui-muted">{analysis.isComplete ? `${text}.` : `Canceled. ${text}.`}</p>
      )}
      {run.isOutdated && (
        <>
          <StatusBadge status="warning" text="The datacenter is no longer in the state that was analyzed." />
          <Button onClick={run.start}>Analyze it again</Button>
        </>
      )}
    </div>
  );
}

function ValidationLinks({ goTo }: Pick<ViewProps, 'goTo'>) {
  const clusters = useAll('clusters');
  return (
    clusters.length > 0 && (
      <p className="weak-validation">
        {clusters.map(({ id, name }) => (
          <LinkButton key={id} onClick={() => goTo('hosts', null, 'findings', id)}>
            Validation warnings of {name}
          </LinkButton>
        ))}
      </p>
    )
  );
}

function NoResult({ run, hasMachines, goTo }: Pick<ViewProps, 'goTo'> & { run: Run; hasMachines: boolean }) {
  if (run.isVeiled)
    return (
      <EmptyState icon="eye" title={HIDDEN.short}>
        The weak points would give away the faults of the drill.
      </EmptyState>
    );
  if (!hasMachines)
    return (
      <EmptyState
        icon="vm"
        title="No virtual machines that could go down"
        action={{ label: 'Show the virtual machines', run: () => goTo('virtual-machines') }}
      >
        Create a virtual machine to see which failures it survives.
      </EmptyState>
    );
  if (run.isRunning)
    return <EmptyState icon="bolt" title="Playing every failure on a copy of the datacenter…" />;
  const action = { label: 'Find the weak points', run: run.start };
  if (run.error !== null)
    return (
      <EmptyState icon="warning" title="The failures could not be played" action={action}>
        {run.error}
      </EmptyState>
    );
  return (
    <EmptyState icon="bolt" title="Which failures does this datacenter survive?" action={action}>
      Each failure is played on a copy. A large datacenter takes some minutes, and results appear as they
      come.
    </EmptyState>
  );
}
