/** What all sheets of an exercise record share. */
import type { ReactNode } from 'react';

export type RecordSheet = { headline: string; detail: string; body: ReactNode };

/** Splits a list among sheets. The first sheet, which may have less room, exists even for an empty list. */
export const sheetsOf = <T,>(list: readonly T[], size: number, first = size): T[][] => [
  list.slice(0, first),
  ...Map.groupBy(list.slice(first), (_, index) => Math.floor(index / size)).values(),
];

/** Labels and texts, one pair to a line. Pairs without a text are left out. */
export function Facts({ facts }: { facts: Record<string, ReactNode> }) {
  return (
    <dl className="record-facts">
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

/** The rule, and how far the verdict can be trusted. */
export function Grounds({ rule }: { rule: string }) {
  return (
    <Facts
      facts={{
        Rule: rule,
        Verified: 'Each score that counts was confirmed by playing its attempt again.',
        'Not verified':
          "Who made the attempts and with what help, when, how many there were, the lessons, and the list of items. All of these come from the learner's file.",
      }}
    />
  );
}

export function Signature({ of }: { of: string }) {
  return (
    <p className="decision-signed">
      <span>{of}</span> <span>Date</span> <span>Signature</span>
    </p>
  );
}
