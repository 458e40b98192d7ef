/** What contradicts itself, was changed or was left out, each with the things that it concerns. */
import { findingsByKind } from '../../import/inventory/review-text.ts';
import type { Finding } from '../../import/inventory/review.ts';
import { StatusShape } from '../../ui/status-badge.tsx';

const LISTED = 100;

function Line({ finding: { text, details } }: { finding: Finding }) {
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

export function FindingList({ findings }: { findings: readonly Finding[] }) {
  return findingsByKind(findings).map(({ kind, title, own }) => (
    <section key={kind} aria-label={title}>
      <header>
        {(kind === 'contradiction' || kind === 'doubt') && <StatusShape status="warning" title="Warning" />}
        <h4>{title}</h4>
      </header>
      {own.map((finding) => (
        <Line key={finding.code} finding={finding} />
      ))}
    </section>
  ));
}
