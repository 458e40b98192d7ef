/** What the table of designs rests on, for Cost and for the paper. */
import type { FigureName } from '../money/money.ts';
import { listed } from '../text/listed.ts';
import { otherPlatform } from './platforms.ts';
import type { Column, Recommendation } from './recommend.ts';
import { formatPercent } from '../../format/format.ts';
import { MOST_BUSY } from '../load/profiles.ts';
import { threadsFor } from '../hosts/proposed-processors.ts';
import { MOST_FULL } from '../hosts/proposed-memory.ts';

/** The times behind each "~". */
export const assumedIn = (columns: readonly Column[]): FigureName[] =>
  columns.flatMap(({ design }) => Object.values(design.outcomes).flatMap(({ assumed }) => assumed));

/** One paragraph for the caveats that apply to the same columns. */
const caveatsOf = (
  { columns }: Recommendation,
  nameOf: (column: Column) => string,
  said: readonly string[],
): string[] => {
  const openingOf = (caveat: string) => {
    const names = columns.flatMap((one) => (one.design.caveats.includes(caveat) ? `“${nameOf(one)}”` : []));
    return names.length === columns.length ? '' : `For ${listed(names, Infinity)}: `;
  };
  const all = [...new Set(columns.flatMap(({ design }) => design.caveats))].filter(
    (it) => !said.includes(it),
  );
  return Array.from(Map.groupBy(all, openingOf), ([opening, own]) => opening + own.join(' '));
};

/** A proposal has those of the designs that it itemizes. The second one gets only what is not yet said. */
const caveatsOfProposal = (best: Column, decision: Recommendation, said: readonly string[]): string[] => {
  const other = otherPlatform(best, decision);
  const further = other?.design.caveats.filter((it) => !best.design.caveats.includes(it)) ?? [];
  const left = best.design.caveats.filter((it) => !said.includes(it));
  return [
    ...(left.length > 0 ? [`${said.length > 0 ? 'Also to' : 'To'} confirm: ${left.join(' ')}`] : []),
    ...(further.length > 0 ? [`For “${other!.name}”: ${further.join(' ')}`] : []),
  ];
};

const SIZING = `New or fewer hosts keep room for growth: at most ${formatPercent(MOST_FULL)} of memory, ${formatPercent(MOST_BUSY)} of processors and ${1 / threadsFor(1)} virtual processors a thread, in each site of a new cluster even with one node down. Storage has a quarter to spare, and a pool a drive in each node.`;

/** `said`: the caveats that the page before has printed. */
export const conditionsOf = (
  decision: Recommendation,
  targetsAssumed = false,
  { nameOf = ({ name }: Column) => name, said = [] as readonly string[] } = {},
): string[] => [
  ...(targetsAssumed
    ? ['The targets are assumed for a company of this kind. Confirm them before signing.']
    : []),
  'Left out of every design: tax, applications, client access licenses, and the office network.' +
    (decision.yours.design.clusters ? '' : ` ${SIZING}`),
  ...(decision.recommended?.design.clusters
    ? caveatsOfProposal(decision.recommended, decision, said)
    : caveatsOf(
        decision.recommended ? { ...decision, columns: [decision.recommended] } : decision,
        nameOf,
        said,
      )),
];
