/** What the table of designs rests on, for Cost and for the paper. */
import type { FigureName } from '../money/money.ts';
import { listed } from '../text/listed.ts';
import type { Column, Recommendation } from './recommend.ts';

/** The times behind each "~". */
export const assumedIn = (columns: readonly Column[]): FigureName[] =>
  columns.flatMap(({ design }) => Object.values(design.outcomes).flatMap(({ assumed }) => assumed));

/** One paragraph for the caveats that apply to the same columns. */
const caveatsOf = ({ columns }: Recommendation): string[] => {
  const openingOf = (caveat: string) => {
    const names = columns.flatMap(({ name, design }) => (design.caveats.includes(caveat) ? `“${name}”` : []));
    return names.length === columns.length ? '' : `For ${listed(names, Infinity)}: `;
  };
  const all = [...new Set(columns.flatMap(({ design }) => design.caveats))];
  return Array.from(Map.groupBy(all, openingOf), ([opening, own]) => opening + own.join(' '));
};

export const conditionsOf = (decision: Recommendation, targetsAssumed = false): string[] => [
  ...(targetsAssumed
    ? ['The targets are our reading of what this company needs. The company did not state them.']
    : []),
  'Prices are before tax. They leave out backup, on-call pay, applications, client access licenses and the office network.' +
    (decision.yours.design.clusters ? '' : ' New hosts are sized for today’s machines.'),
  ...caveatsOf(decision),
];
