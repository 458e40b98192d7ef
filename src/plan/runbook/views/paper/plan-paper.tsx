/** The continuity plan on paper: a summary, a page for each failure, and appendixes for many services or tests. */
import { Footer } from '../../../../console/components/paper/footer.tsx';
import '../../../../console/components/paper/paper.css';
import { worstRows } from '../../../risks/model/table/rows.ts';
import { Results } from './results.tsx';
import { RunbookPage } from './runbook-page.tsx';
import { attackNoteOf } from '../../../risks/model/table/attack.ts';
import { runbookOf } from '../../model/runbook.ts';
import { Pairs } from './parts.tsx';
import { sheetsOf } from './sheets.ts';
import { latestTestsOf, testPair } from '../../model/tests.ts';
import { SummaryPage } from './summary-page.tsx';
import { RUNBOOK_FAILURES } from '../../../../simulation/domain/failures/runbook.ts';
import { runbookStrikeOf } from '../../../risks/model/table/columns.ts';
import { PlanSheet } from './plan-sheet.tsx';
import type { PlayedTable } from '../../../risks/model/table/table.ts';
import './plan-paper.css';

const ROWS = { summary: 7, appendix: 20 };

const inPages = <Row,>(rows: readonly Row[]): Row[][] => [
  ...Map.groupBy(rows, (_, i) => Math.floor(i / ROWS.appendix)).values(),
];

export function PlanPaper({ table, setup }: PlayedTable) {
  const rows = worstRows(table, ROWS.summary);
  const sheets = RUNBOOK_FAILURES.flatMap((failure) => runbookStrikeOf(table, failure) ?? [])
    .map((strike) => runbookOf(table, strike, setup.runbook))
    .flatMap((runbook) => sheetsOf(runbook.steps).map((shown) => ({ runbook, shown })));
  const listed = rows.rest ? [...table.services.keys()] : [];
  const appendix = inPages(listed);
  const tests = latestTestsOf(table).length < table.tests.length ? inPages(table.tests) : [];
  const pages = 1 + sheets.length + appendix.length + tests.length;
  return (
    <div className="plan-paper">
      <SummaryPage table={table} rows={rows} page={1} pages={pages} />
      {sheets.map((sheet, i) => (
        <RunbookPage key={i} {...{ table, setup, ...sheet, pages }} page={2 + i} />
      ))}
      {appendix.map((shown, i) => (
        <PlanSheet
          key={i}
          table={table}
          label={`Appendix ${i + 1}`}
          headline="Appendix: all services"
          detail={`Services ${shown[0] + 1} to ${shown.at(-1)! + 1} of ${listed.length}, in the order of their recovery.`}
        >
          <Results table={table} shown={shown} rest={null} />
          <p>{attackNoteOf(table)}</p>
          <Footer page={2 + sheets.length + i} pages={pages}>
            All times are simulated, not measured. Lost work is the worst case. ~ marks an assumed time.
          </Footer>
        </PlanSheet>
      ))}
      {tests.map((shown, i) => (
        <PlanSheet
          key={i}
          table={table}
          label={`Tests ${i + 1}`}
          headline="Appendix: all real tests"
          detail="The newest is first."
        >
          <Pairs title="Tests" rows={shown.map(testPair)} />
          <Footer page={pages - tests.length + i + 1} pages={pages}>
            Dates, results and the times taken are as we recorded them.
          </Footer>
        </PlanSheet>
      ))}
    </div>
  );
}
