/** The continuity plan on paper: a summary, a page for each failure, and an appendix for many services. */
import { Footer } from '../../../../console/components/paper/footer.tsx';
import { PaperPage } from '../../../../console/components/paper/page.tsx';
import '../../../../console/components/paper/paper.css';
import { columnsIn } from '../../model/judge.ts';
import { worstRows } from '../../model/rows.ts';
import type { PlayedContinuity } from '../../model/to-present.ts';
import { Results } from './results.tsx';
import { RunbookPage } from './runbook-page.tsx';
import { SummaryPage } from './summary-page.tsx';
import './plan-paper.css';

const ROWS = { summary: 7, appendix: 20 };

export function PlanPaper({ table, setup }: PlayedContinuity) {
  const rows = worstRows(table, ROWS.summary);
  const strikes = columnsIn(table).flatMap(({ worst }) => worst ?? []);
  const listed = rows.rest ? [...table.services.keys()] : [];
  const appendix = [...Map.groupBy(listed, (i) => Math.floor(i / ROWS.appendix)).values()];
  const pages = 1 + strikes.length + appendix.length;
  return (
    <div className="plan-paper">
      <SummaryPage table={table} rows={rows} page={1} pages={pages} />
      {strikes.map((strike, i) => (
        <RunbookPage
          key={strike.failure}
          table={table}
          setup={setup}
          strike={strike}
          page={2 + i}
          pages={pages}
        />
      ))}
      {appendix.map((shown, i) => (
        <PaperPage
          key={i}
          title="Continuity plan"
          label={`Appendix ${i + 1}`}
          headline="Appendix: all services"
          detail={`Services ${shown[0] + 1} to ${shown.at(-1)! + 1} of ${listed.length}, in the order of their recovery.`}
        >
          <Results table={table} shown={shown} rest={null} />
          <Footer page={2 + strikes.length + i} pages={pages}>
            All times are simulated, not measured. Lost work is the worst case. ~ marks an assumed time.
          </Footer>
        </PaperPage>
      ))}
    </div>
  );
}
