/** The assumptions behind the table of designs, for the Cost screen and the decision paper. */
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import type { DesignColumn, Recommendation } from './recommend.ts';
import { formatPercent } from '../../../lib/format/format.ts';
import { MAX_BUSY_SHARE } from '../../../simulation/domain/load/profiles.ts';
import { threadsFor } from '../../../simulation/domain/hosts/proposed-processors.ts';
import { MAX_MEMORY_SHARE } from '../../../simulation/domain/hosts/proposed-memory.ts';

/** Returns the assumed times behind each "~" in the table. */
export const assumedIn = (columns: readonly DesignColumn[]): FigureName[] =>
  columns.flatMap(({ design }) => Object.values(design.outcomes).flatMap(({ assumed }) => assumed));

/** One paragraph for the caveats that apply to the same columns. */
const caveatsOf = (
  columns: readonly DesignColumn[],
  nameOf: (column: DesignColumn) => string,
  printedCaveats: readonly string[],
): string[] => {
  const openingOf = (caveat: string) => {
    const names = columns.flatMap((one) => (one.design.caveats.includes(caveat) ? `“${nameOf(one)}”` : []));
    return names.length === columns.length
      ? `${printedCaveats.length > 0 ? 'Also to' : 'To'} confirm: `
      : `For ${listed(names, Infinity)}: `;
  };
  const all = [...new Set(columns.flatMap(({ design }) => design.caveats))].filter(
    (it) => !printedCaveats.includes(it),
  );
  return Array.from(Map.groupBy(all, openingOf), ([opening, own]) => opening + own.join(' '));
};

const SIZING = `Imported, new or fewer hosts keep room for growth: at most ${formatPercent(MAX_MEMORY_SHARE)} of memory, ${formatPercent(MAX_BUSY_SHARE)} of processors and ${1 / threadsFor(1)} virtual processors a thread, in each site of a new cluster even with one node down. Storage has a quarter to spare, and a pool a drive in each node.`;

/** `said`: the caveats already printed on the previous page. */
export const conditionsOf = (
  decision: Recommendation,
  targetsAssumed = false,
  { nameOf = ({ name }: DesignColumn) => name, said = [] as readonly string[] } = {},
): string[] => [
  ...(targetsAssumed
    ? ['The targets are assumed for a company of this kind. Confirm them before signing.']
    : []),
  `Left out of every design: tax, applications, client access licenses, the office network, and the administration and backup of the machines. ${SIZING}`,
  ...(decision.columns[0].key === 'stay'
    ? ['Failures are played on Hyper-V. On VMware, the memory in use counts, as in Risks.']
    : []),
  ...(decision.leftOut ?? []).map((reason) => `A design is left out. ${reason}`),
  ...caveatsOf(decision.recommended ? [decision.recommended] : decision.columns, nameOf, said),
];
