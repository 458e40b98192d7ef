import type { ReactNode } from 'react';

/** Labels and texts, one pair to a line. Pairs without a text are left out. */
export function Facts({ facts }: { facts: Record<string, ReactNode> }) {
  return (
    <dl className="paper-facts">
      {Object.entries(facts).map(
        ([label, text]) =>
          text && (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{text}</dd>
            </div>
          ),
      )}
    </dl>
  );
}

export function Signature({ of }: { of: string }) {
  return (
    <p className="decision-signed">
      <span>{of}</span> <span>Date</span> <span>Signature</span>
    </p>
  );
}
