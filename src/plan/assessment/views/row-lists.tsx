/** The rows of the table that did not become servers: those with problems, and titles, notes and totals. */
import { listed } from '../../../simulation/domain/text/listed.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import type { AssessmentFindings, TruncatedList } from '../worker/question.ts';
import type { OtherRow } from '../../../lib/tables/rows.ts';
import { problemText } from '../../../lib/tables/sheet.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';

function Lines<T>({ label, of, text }: { label: string; of: TruncatedList<T>; text: (entry: T) => string }) {
  const more = of.count - of.first.length;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls, so the keyboard must reach it.
    <ul className="assessment-lines" aria-label={label} tabIndex={0}>
      {of.first.map(text).map((line) => (
        <li key={line}>{line}</li>
      ))}
      {more > 0 && <li>And {formatCount(more)} more.</li>}
    </ul>
  );
}

type ProblemsProps = { findings: AssessmentFindings; onLeaveOut: () => void };

export function Problems({ findings: { missing, problems, rows, assessment }, onLeaveOut }: ProblemsProps) {
  if (missing.length > 0)
    return (
      <FormProblem>
        No column was recognized for {listed(missing)}. Choose {missing.length === 1 ? 'it' : 'them'} under
        Columns and units, or use the headings of the template.
      </FormProblem>
    );
  if (rows.bad === 0)
    return rows.good === 0 && <FormProblem>The table has no servers. Add a row for each server.</FormProblem>;
  const bad = formatQuantity(rows.bad, 'row');
  return (
    <div className="assessment-problems" data-accepted={assessment ? '' : undefined}>
      <p role="alert">
        {assessment
          ? `${bad} with problems ${rows.bad === 1 ? 'is' : 'are'} left out, so more hosts may be needed.`
          : `${bad} cannot be read. Correct the table and choose it again, or check the columns and units.`}
      </p>
      <Lines label="Problems" of={problems} text={problemText} />
      {assessment === null && rows.good > 0 && <Button onClick={onLeaveOut}>Assess without {bad}</Button>}
    </div>
  );
}

const KINDS: Record<OtherRow['is'], string> = {
  title: 'above the headings',
  headings: 'repeated headings',
  note: 'a note',
  totals: 'totals',
};

export function OtherRows({ others }: Pick<AssessmentFindings, 'others'>) {
  return (
    others.count > 0 && (
      <details className="assessment-details" open={others.count <= 3}>
        <summary>
          <b>{formatQuantity(others.count, 'row is not a server', 'rows are not servers')}.</b>
        </summary>
        <Lines
          label="Rows that are not servers"
          of={others}
          text={({ row, is, text }) => `Row ${formatCount(row)}, ${KINDS[is]}: ${text}`}
        />
      </details>
    )
  );
}
