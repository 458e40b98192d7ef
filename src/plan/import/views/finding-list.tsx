/** Lists the import's findings (contradictions, changes and omissions), each with the objects that it concerns. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { findingsByKind, isRoutine } from '../inventory/review-text.ts';
import type { ReviewFinding } from '../inventory/review.ts';
import { StatusShape } from '../../../console/ui/controls/status-badge.tsx';

const LISTED = 100;

function Line({ finding: { text, details } }: { finding: ReviewFinding }) {
  if (details.length === 0) return <p>{text}</p>;
  return (
    <details>
      <summary>{text}</summary>
      <ul className="import-details">
        {details.map((detail, place) => (
          <li key={place}>{detail}</li>
        ))}
        {details.length >= LISTED && <li>Only the first {LISTED} are listed.</li>}
      </ul>
    </details>
  );
}

const lines = (findings: readonly ReviewFinding[]) =>
  findings.map((finding) => <Line key={finding.code} finding={finding} />);

export function FindingList({ findings }: { findings: readonly ReviewFinding[] }) {
  const routine = findings.filter(isRoutine);
  return (
    <>
      {findingsByKind(findings.filter((it) => !isRoutine(it))).map(({ kind, title, own }) => (
        <section key={kind} aria-label={title}>
          <header>
            {(kind === 'contradiction' || kind === 'doubt') && (
              <StatusShape status="warning" title="Warning" />
            )}
            <h4>{title}</h4>
          </header>
          {lines(own)}
        </section>
      ))}
      {routine.length > 0 && (
        <details className="import-more">
          <summary>{formatQuantity(routine.length, 'routine change')}</summary>
          <section aria-label="Routine changes">{lines(routine)}</section>
        </details>
      )}
    </>
  );
}
