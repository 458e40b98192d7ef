/** The view Plan, Risks: what each failure does to each service, why, and what helps. */
import { useState, type ReactNode } from 'react';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import type { FindRisks } from '../model/analysis.ts';
import { risksHeadlineOf } from '../model/headline.ts';
import type { RequestPrices } from '../model/prices.ts';
import type { Fold } from '../../components/plan-page/folds.tsx';
import { useImportAgain } from '../../components/plan-page/import-again.ts';
import { PlanPage } from '../../components/plan-page/plan-page.tsx';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import type { Action } from '../../../console/ui/menus/action.ts';
import { saveList } from '../../../console/ui/grid/grid-export.ts';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../console/ui/layout/view-props.ts';
import type { MarkedMapProps } from './marked-map/marks.ts';
import { LastApplied, useApplying, type FixCallbacks, type FixControls } from './applying.tsx';
import { riskListOf } from './csv.ts';
import { AllFailures, Analyzed, CheckedAndAssumed, Pairs, ValidationLinks } from './details.tsx';
import { NoResult } from './no-result.tsx';
import { PricesContext, usePrices } from './prices.tsx';
import { Status } from './status.tsx';
import { useAnalysis, type AnalysisRun } from './use-analysis.ts';
import { useWatching, type DrawWatched } from './use-watching.tsx';
import { SupportEnd } from '../../components/plan-page/support-end.tsx';
import { lazyComponent } from '../../../console/ui/loading/lazy.tsx';
import { type Strike, FAILURE_KINDS } from '../../../simulation/domain/failures/strike.ts';
import { type TableSource, type TableRun, useRiskTable } from './table/use-table.ts';
import type { SetupStart } from '../../../console/features/setup/editor.ts';
import type { RiskTable, PlayedTable } from '../model/table/table.ts';
import type { WatchFailure } from './risk-list.tsx';
import { Assumptions } from './table/fold-contents.tsx';
import { ProgressBar } from '../../../console/ui/controls/progress-bar.tsx';
import { columnsIn, hasAllColumns } from '../model/table/columns.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Board } from './table/board.tsx';
import { strikeTab } from './table/strike-address.ts';
import { NoTable } from './table/no-table.tsx';
import { DialogPart } from '../../../console/ui/loading/part.tsx';
import { leadOf } from '../model/table/lead.ts';

const TargetsDialog = lazyComponent(async () => (await import('./targets/targets-dialog.tsx')).TargetsDialog);

export type WatchedStrikeProps = PlayedTable & { strike: Strike; from: string; onClose: () => void };

type RisksViewProps = Pick<ViewProps, 'goTo' | 'tab' | 'onTab'> & {
  source: TableSource;
  find: FindRisks;
  askPrices: RequestPrices;
  dialog: DrawWatched;
  drawWatched: (props: WatchedStrikeProps) => ReactNode;
  drawFigures: (onClose: () => void) => ReactNode;
  map: (props: MarkedMapProps) => ReactNode;
  /** The validation warnings, and the form with the facts of an import. */
  validation: ReactNode;
  facts: ReactNode;
  changes?: FixCallbacks;
  onReport: () => void;
  onImport: () => void;
  onSetup: (start: SetupStart) => void;
  onAgenda: () => void;
};

const useActions = ({ result, isRunning, isRedacted, isBegun, start, cancel }: AnalysisRun): Action[] => {
  const name = useDatacenter(({ datacenter }) => datacenter?.name ?? '');
  return [
    isRunning
      ? { id: 'run', label: 'Cancel', icon: 'stop', run: cancel }
      : {
          id: 'run',
          label: isBegun ? 'Play all failures again' : 'Play all failures',
          icon: 'refresh',
          disabled: isRedacted ? HIDDEN.anything : undefined,
          run: start,
        },
    {
      id: 'csv',
      label: 'Save all failures as CSV',
      icon: 'export',
      disabled: result ? undefined : 'There is no result yet.',
      run: () => result && void saveList(riskListOf(name, result.analysis)),
    },
  ];
};

const fold = (id: string, title: string, content: ReactNode): Fold => ({
  id,
  title,
  content: <div className="weak">{content}</div>,
});

type FoldsInput = Pick<RisksViewProps, 'goTo' | 'facts' | 'validation'> & {
  run: AnalysisRun;
  table: RiskTable;
  watch: WatchFailure;
  applying: FixControls;
  onFigures: () => void;
};

/** Unlike the table, the analysis is about the moment shown, with its faults. */
const foldsOf = ({ run, table, goTo, facts, validation, onFigures, watch, applying }: FoldsInput): Fold[] => {
  const details = run.result && { watch, applying, analysis: run.result.analysis, isRunning: run.isRunning };
  const count = details?.analysis.cases.length ?? 0;
  return [
    fold(
      'all',
      count > 1 ? `All ${formatQuantity(count, 'failure')}` : 'All failures',
      details ? (
        <>
          <Status run={run} />
          <Analyzed {...details} />
          {!table.imported && !run.isRunning && <p>{risksHeadlineOf(details.analysis)}</p>}
          {!table.imported && <SupportEnd />}
          <AllFailures {...details} />
          <h4>Pairs of hosts</h4>
          <Pairs {...details} />
        </>
      ) : (
        <NoResult run={run} hasMachines goTo={goTo} />
      ),
    ),
    fold(
      'assumed',
      'Checked and assumed',
      <>
        {table.imported && details && <CheckedAndAssumed {...details} />}
        <Assumptions table={table} onChange={onFigures} />
        {table.imported && (
          <section aria-labelledby="weak-facts">
            <h4 id="weak-facts">Answers and assumptions</h4>
            {facts}
          </section>
        )}
        {table.imported ? <ValidationLinks goTo={goTo} /> : validation}
      </>,
    ),
  ];
};

const useTableActions = ({ table }: TableRun, props: RisksViewProps, onFigures: () => void): Action[] => [
  { id: 'setup', label: 'Change services in Setup…', run: () => props.onSetup({ section: 'services' }) },
  { id: 'figures', label: 'Change all figures…', run: onFigures },
  { id: 'agenda', label: 'Agenda for this datacenter…', run: props.onAgenda },
  ...useImportAgain(table?.imported ? props.onImport : undefined),
];

export function RisksView(props: RisksViewProps) {
  const { goTo, tab, onTab, map, onSetup, onImport } = props;
  const played = useRiskTable(props.source);
  const { table, setup, picture, isRedacted } = played;
  const openFold = useState<string | null>(null);
  // The table has the workers to itself, unless a fold is open.
  const run = useAnalysis(props.find, openFold[0] !== null || table?.isComplete === true);
  const applied = { applied: setup?.applied };
  const applying = useApplying(props.changes, applied.applied !== undefined);
  const { watch, dialog } = useWatching(run, props.dialog, applying);
  const prices = usePrices(run, props.askPrices);
  const [opened, open] = useState<'targets' | 'figures' | Strike | null>(null);
  const [onClose, onFigures] = [() => open(null), () => open('figures')];
  const more = [...useTableActions(played, props, onFigures), ...useActions(run)];
  const status = (
    <>
      <span role="status">
        {applying?.isPending && <StatusBadge status="busy" text="Changing the datacenter…" />}
      </span>
      {!table?.isComplete && !isRedacted && played.error === null && !applying?.isPending && (
        <ProgressBar
          fraction={(table ? columnsIn(table).length : 0) / (FAILURE_KINDS.length + 1)}
          label="Progress of the table"
          text={table && hasAllColumns(table) ? 'Testing fixes…' : 'Playing the failures…'}
        />
      )}
      <LastApplied survey={applied} applying={applying} />
    </>
  );
  return (
    <PlanPage
      title="Risks"
      onReport={props.onReport}
      more={isRedacted ? [] : more}
      status={status}
      button={!isRedacted && <Button onClick={() => open('targets')}>Targets…</Button>}
    >
      <PricesContext value={prices.known}>
        {table && setup && table.services.length > 0 ? (
          <Board
            {...{ table, setup, picture, map, tab, onTab, applying, onSetup, onImport }}
            fold={openFold}
            folds={foldsOf({ ...props, run, table, watch, applying, onFigures })}
            onWatch={open}
            onRunbook={(strike) => goTo('continuity', null, strikeTab(strike))}
            onDesigns={() => goTo('cost')}
            onList={() => goTo('weak-points')}
          />
        ) : (
          <NoTable run={played} onSetup={() => onSetup({ section: 'machines' })} />
        )}
        {dialog}
      </PricesContext>
      {opened === 'figures' && props.drawFigures(onClose)}
      {opened === 'targets' && (
        <DialogPart title="Targets" onClose={onClose}>
          <TargetsDialog
            services={setup?.services}
            onSetup={() => onSetup({ section: 'services' })}
            onClose={onClose}
          />
        </DialogPart>
      )}
      {typeof opened === 'object' &&
        opened &&
        table?.columns[opened.failure] &&
        setup &&
        props.drawWatched({ table, setup, strike: opened, from: 'Risks', onClose })}
      <p role="status" className="ui-visually-hidden">
        {table?.isComplete && table.services.length > 0 && leadOf(table).sentence}
      </p>
    </PlanPage>
  );
}
