/** Page 1 of the continuity plan, which stands alone for a director or an insurer. */
import { Footer, type PageNumber } from '../../../../console/components/paper/footer.tsx';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { listed } from '../../../../simulation/domain/text/listed.ts';
import { FATE_LABELS, fateOf } from '../../../risks/model/table/copies.ts';
import type { worstRows } from '../../../risks/model/table/rows.ts';
import type { RiskTable } from '../../../risks/model/table/table.ts';
import { attackNoteOf } from '../../../risks/model/table/attack.ts';
import { latestTestsOf, testPair } from '../../model/tests.ts';
import { Pairs } from './parts.tsx';
import { Results } from './results.tsx';
import { paperLeadOf } from '../../model/paper-lead.ts';
import type { CopyFate } from '../../../../simulation/domain/failures/outcome.ts';
import { FAILURE_LABELS } from '../../../../simulation/domain/failures/strike.ts';
import { PlanSheet } from './plan-sheet.tsx';

const FATE_ICONS = {
  survives: 'check',
  partly: 'warning',
  unknown: 'warning',
  destroyed: 'close',
  encrypted: 'close',
} as const;

function Fate({ fate }: { fate: CopyFate }) {
  return (
    <td data-fate={fate}>
      <Icon name={FATE_ICONS[fate]} /> {FATE_LABELS[fate]}
    </td>
  );
}

/** The most machines without a copy that are named. */
const MAX_NAMED = 8;

function Copies({ copies, columns, unprotected }: RiskTable) {
  const judged = [columns.site!, columns.ransomware!];
  if (copies.length === 0)
    return (
      <section className="plan-paper-pairs">
        <h4>Our copies</h4>
        <p>No backup or replica is entered.</p>
      </section>
    );
  return (
    <section>
      <div className="plan-paper-wide">
        <table className="plan-paper-copies" aria-label="Our copies">
          <thead>
            <tr>
              <th scope="col">
                <h4>Our copies</h4>
              </th>
              <th scope="col">Place</th>
              <th scope="col">Contents</th>
              {judged.map(({ failure }) => (
                <th key={failure} scope="col">
                  {FAILURE_LABELS[failure]}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {copies.map((copy) => (
              <tr key={copy.key}>
                <th scope="row">{copy.name}</th>
                <td>{copy.place}</td>
                <td>
                  {copy.contents} {copy.facts && <small>{copy.facts}</small>}
                </td>
                {judged.map((column) => (
                  <Fate key={column.failure} fate={fateOf(column, copy)} />
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {unprotected.length > 0 && (
        <p>
          <b>Without any copy:</b> {listed(unprotected, MAX_NAMED)}.
        </p>
      )}
    </section>
  );
}

const RESULT = (
  <>
    <i /> Passed <i /> Failed
  </>
);

/** A simulation never fills these lines. */
function RealTest(table: RiskTable) {
  const tests = latestTestsOf(table).map(testPair);
  const blanks = ['Date', 'Failure tested', 'Time taken'].map((label) => ({ label, value: null }));
  const none = table.tests.length > 0 ? 'none of what the runbooks use' : 'none recorded';
  return tests.length > 0 ? (
    <Pairs title="Last real test" rows={tests} />
  ) : (
    <Pairs title={`Last real test: ${none}`} rows={[...blanks, { label: 'Result', value: RESULT }]} />
  );
}

type SummaryProps = { table: RiskTable; rows: ReturnType<typeof worstRows> } & PageNumber;

export function SummaryPage({ table, rows, ...number }: SummaryProps) {
  const [{ headline, lead, fix }, { machines, assumptions }] = [paperLeadOf(table), table];
  const attackNote = attackNoteOf(table, lead);
  return (
    <PlanSheet table={table} headline={headline} detail={lead}>
      <p className="paper-simulated">
        <b>All times in this plan are simulated, not measured.</b> They come from a model of our{' '}
        {formatQuantity(machines, 'machine')}
        {assumptions.length > 0 && ' and from the assumptions below'}. Only a real test can confirm them.
      </p>
      <Results table={table} {...rows} />
      {attackNote && <p>{attackNote}</p>}
      {fix && (
        <p className="plan-paper-misses">
          <Icon name="warning" />
          <span>{fix}</span>
        </p>
      )}
      {table.caveats.length > 0 && <p>{table.caveats.join(' ')}</p>}
      <Copies {...table} />
      <div className="plan-paper-two">
        {assumptions.length > 0 && <Pairs title="Assumptions that decide the times" rows={assumptions} />}
        <RealTest {...table} />
      </div>
      <p className="decision-signed">
        <span>Approved by</span> <span>Date</span> <span>Signature</span>
      </p>
      <Footer {...number}>
        Simulated by Failover Lab. Lost work is the worst case. ~ marks an assumed time. Times are for the
        servers only.
      </Footer>
    </PlanSheet>
  );
}
