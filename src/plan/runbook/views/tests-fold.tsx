/** The real tests that say something about a runbook. */
import type { Play } from '../../../simulation/domain/failures/outcome.ts';
import type { RiskTable } from '../../risks/model/table/table.ts';
import type { Fold } from '../../components/plan-page/folds.tsx';
import { testsFor, testResultText } from '../model/tests.ts';
import { PlainTable } from '../../../console/ui/controls/plain-table.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';

/** A simulation is no test. The title has only a date that says something about this runbook. */
export const testsFold = (table: RiskTable, play: Play, onEnter: () => void): Fold => {
  const tests = testsFor(table, [play]);
  const last = tests.at(0);
  return {
    id: 'tests',
    title: `Last real test: ${last?.date ?? 'none'}${last?.passed === false ? ', failed' : ''}`,
    content: (
      <div className="planning-facts">
        <PlainTable
          title="Real tests of this failure, and of the backups that its runbook uses"
          rows={tests}
          rowId={(test) => String(tests.indexOf(test))}
          columns={[
            { title: 'Date', cell: ({ date }) => date },
            { title: 'Test', cell: ({ what }) => what },
            { title: 'Result', cell: testResultText },
          ]}
          emptyText="No such test is recorded."
        />
        <Button onClick={onEnter}>Enter a test in Setup…</Button>
      </div>
    ),
  };
};
