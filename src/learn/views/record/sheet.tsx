/** What all sheets of an exercise record share. */
import type { ReactNode } from 'react';
import { Facts } from '../../../console/components/paper/facts.tsx';

export type RecordSheet = { headline: string; detail: string; body: ReactNode };

/** Splits a list among sheets. The first sheet, which may have less room, exists even for an empty list. */
export const sheetsOf = <T,>(list: readonly T[], size: number, first = size): T[][] => [
  list.slice(0, first),
  ...Map.groupBy(list.slice(first), (_, index) => Math.floor(index / size)).values(),
];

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
