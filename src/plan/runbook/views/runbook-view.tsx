/** The page of a runbook, which Risks opens. */
import { useState, type ReactNode } from 'react';
import type { RiskTable } from '../../risks/model/table/table.ts';
import { RunbookPage } from './runbook-page.tsx';
import type { ViewProps } from '../../../console/ui/layout/view-props.ts';
import { type TableSource, useRiskTable } from '../../risks/views/table/use-table.ts';
import type { WatchedStrikeProps } from '../../risks/views/risks-view.tsx';
import type { SetupStart } from '../../../console/features/setup/editor.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { type RunbookStrike, isOfRunbook } from '../../../simulation/domain/failures/strike.ts';
import { strikeAt, failureAt, strikeTab } from '../../risks/views/table/strike-address.ts';
import { hasAllColumns, runbookStrikeOf } from '../../risks/model/table/columns.ts';
import { failuresWorstFirst } from '../../risks/model/table/rows.ts';
import { RUNBOOK_FAILURES } from '../../../simulation/domain/failures/runbook.ts';
import { useRunbookEdits } from './use-runbook-edits.ts';
import { PlanPage } from '../../components/plan-page/plan-page.tsx';
import { NoTable } from '../../risks/views/table/no-table.tsx';
import { type FixCallbacks, useApplying } from '../../risks/views/applying.tsx';

type Props = Pick<ViewProps, 'tab' | 'onTab' | 'goTo'> & {
  source: TableSource;
  changes?: FixCallbacks;
  drawWatched: (props: WatchedStrikeProps) => ReactNode;
  drawFigures: (onClose: () => void) => ReactNode;
  onSetup: (start: SetupStart) => void;
  onReport: () => void;
  onPractice?: ((setup: Scenario, strike: RunbookStrike) => void) | undefined;
  onTabletop?: (setup: Scenario, strike: RunbookStrike) => void;
};

/** An address without a known case opens the worst of its failure, or of all. Returns null until that is played. */
const runbookAt = (tab: string | null, table: RiskTable): RunbookStrike | null => {
  const named = strikeAt(tab, table);
  if (named && isOfRunbook(named)) return named;
  const order = [failureAt(tab), ...(hasAllColumns(table) ? failuresWorstFirst(table) : [])];
  const failure = order.flatMap((it) => RUNBOOK_FAILURES.filter((kind) => kind === it)).at(0);
  return failure ? runbookStrikeOf(table, failure) : null;
};

export function RunbookView({
  tab,
  onTab,
  goTo,
  source,
  changes,
  drawWatched,
  drawFigures,
  onSetup,
  onReport,
  onPractice,
  onTabletop,
}: Props) {
  const run = useRiskTable(source);
  const edit = useRunbookEdits(source);
  const [opened, open] = useState<'watch' | 'figures' | null>(null);
  const [{ table, setup }, onClose] = [run, () => open(null)];
  const applying = useApplying(changes, false);
  const strike = table && runbookAt(tab, table);
  return (
    <PlanPage title="Runbook" more={[]} onReport={onReport}>
      {table && setup && strike ? (
        <>
          <RunbookPage
            {...{ table, strike, edit }}
            own={setup.runbook}
            onOpen={(next) => onTab(strikeTab(next))}
            onBack={() => goTo('weak-points', null, strikeTab(strike))}
            onPurchase={(purchase) => applying?.openOption(purchase, setup.options)}
            onPractice={onPractice && (() => onPractice(setup, strike))}
            onTabletop={onTabletop && (() => onTabletop(setup, strike))}
            onWatch={() => open('watch')}
            onFigures={() => open('figures')}
            onTests={() => onSetup({ section: 'protection' })}
          />
          {opened === 'watch' && drawWatched({ table, setup, strike, from: 'the runbook', onClose })}
        </>
      ) : (
        <NoTable
          run={{ ...run, table: table?.services.length === 0 ? table : null }}
          onSetup={() => onSetup({ section: 'machines' })}
        />
      )}
      {opened === 'figures' && drawFigures(onClose)}
    </PlanPage>
  );
}
