/** Puts all options side by side, and recommends the cheapest that meets all targets. Failure rates play no part. */
import type { Suggestions, UnfitOption, PlanOption, OwnOptions } from './option.ts';
import type { Inquiry } from './questions/inquiry.ts';
import { FAILURE_KINDS, type FailureKind } from '../../../simulation/domain/failures/strike.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { ProposalEntries } from '../../../simulation/domain/targets/proposal.ts';
import { withEntries } from '../../bill/model/entries.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import { billedNameOf } from '../../../simulation/domain/targets/options.ts';

export type OptionComparison = Suggestions & {
  unfit: UnfitOption[];
  /** Both are null until all is played, and without targets. `closest` is set only if no option meets all. */
  recommended: PlanOption | null;
  closest: PlanOption | null;
  /** The questions about an import, once their answers have been tried. */
  inquiry?: Inquiry | undefined;
};

const rowCellsOf = ({ results }: PlanOption): Cell[] =>
  FAILURE_KINDS.flatMap((failure) => results[failure]?.cell ?? []);

export const isPlayed = (option: PlanOption): boolean => rowCellsOf(option).length === FAILURE_KINDS.length;

export const missedBy = (option: PlanOption): FailureKind[] =>
  rowCellsOf(option).flatMap((it) => (isMiss(it) ? it.failure : []));

export const unknownIn = (option: PlanOption): FailureKind[] =>
  rowCellsOf(option).flatMap((it) => (it.unknown ? it.failure : []));

export const meetsAll = (option: PlanOption): boolean =>
  isPlayed(option) && missedBy(option).length + unknownIn(option).length === 0;

export const isEligible = ({ kind, breaches }: PlanOption): boolean =>
  kind !== 'former' && breaches.length === 0;

const lostIn = (option: PlanOption): number =>
  rowCellsOf(option).filter(({ verdict }) => verdict === 'noCopy').length;

const missedCellsIn = ({ results }: PlanOption): number =>
  sumOf(Object.values(results), ({ cells }) => cells.filter(isMiss).length);

/** What is unknown is no reason to pay more. Of equal options the first wins, so nothing replaces Today without a gain. */
const closerFirst = (a: PlanOption, b: PlanOption): number =>
  lostIn(a) - lostIn(b) ||
  missedBy(a).length - missedBy(b).length ||
  missedCellsIn(a) - missedCellsIn(b) ||
  Number(a.key !== 'all' && a.key !== 'stay' && missedBy(a).length > 0) -
    Number(b.key !== 'all' && b.key !== 'stay' && missedBy(b).length > 0) ||
  a.bill.total - b.bill.total;

const cheapestOf = (options: readonly PlanOption[]): PlanOption | null =>
  options.toSorted((a, b) => a.bill.total - b.bill.total).at(0) ?? null;

/** `own` is null while the own options are being played. `entries` may be newer than the bills. */
export const compareOptions = (
  suggestions: Suggestions,
  own: OwnOptions | null,
  entries: ProposalEntries | undefined,
): OptionComparison => {
  const [stay, others] = [true, false].map((is) =>
    suggestions.options.filter(({ key }) => (key === 'stay') === is),
  );
  const options = [...others, ...(own?.options ?? []), ...stay].map((it) => ({
    ...it,
    bill: withEntries(
      it.bill,
      billedNameOf(it),
      it.kind === 'former' ? { unitPrices: entries?.unitPrices } : entries,
    ),
  }));
  const isDecided = suggestions.isDecided && own !== null;
  const eligible =
    isDecided && suggestions.hasTargets ? options.filter((it) => isEligible(it) && isPlayed(it)) : [];
  const recommended = cheapestOf(eligible.filter(meetsAll));
  // Without a store that is entered, Today cannot tell what a disaster does, and is not close for that reason.
  const near = eligible.filter(
    (it) => it.kind !== 'today' || rowCellsOf(it).every(({ unknown }) => unknown !== 'backups'),
  );
  return {
    ...suggestions,
    options,
    unfit: own?.unfit ?? [],
    isDecided,
    recommended,
    closest: recommended ? null : (near.toSorted(closerFirst).at(0) ?? null),
  };
};

export const bestIn = ({ recommended, closest }: OptionComparison): PlanOption | null =>
  recommended ?? closest;

/** Returns the cheapest option on the other platform that does as well as `option`. */
export const rivalPlatformOf = (
  option: PlanOption,
  { options, renewal }: OptionComparison,
): PlanOption | null =>
  renewal &&
  cheapestOf(
    options.filter(
      (it) =>
        it.isOnVmware !== option.isOnVmware &&
        isEligible(it) &&
        isPlayed(it) &&
        missedBy(it).length <= missedBy(option).length,
    ),
  );

/** The price is rounded to this step, away from the present one, so that the decision has reversed by then. */
const RENEWAL_STEP = 10;

/** Returns the yearly price of today's hosts `at` which the other platform wins. Null if no price reverses the decision. */
export const renewalTurnOf = (best: PlanOption, comparison: OptionComparison) => {
  const [winner, { renewal, years }] = [rivalPlatformOf(best, comparison), comparison];
  if (!winner || !renewal) return null;
  const [staying, moving] = best.isOnVmware ? [best, winner] : [winner, best];
  const paid = staying.bill.lines.find(({ key }) => key === 'subscription')?.perYear ?? 0;
  const even = ((paid + (moving.bill.total - staying.bill.total) / years) / paid) * renewal.perYear;
  const at =
    RENEWAL_STEP *
    (best.isOnVmware ? Math.floor(even / RENEWAL_STEP) + 1 : Math.ceil(even / RENEWAL_STEP) - 1);
  return at > 0 && paid > 0
    ? { at, winner: { ...winner, bill: { ...winner.bill, total: moving.bill.total } } }
    : null;
};

/** Returns what must be found out before an option can be ordered. Until then, its proposal is a budget. */
export const findOutFor = ({ results }: PlanOption, { isImported, inquiry }: OptionComparison): string[] => [
  ...new Set([
    ...(isImported
      ? (inquiry?.questions.map(({ fact }) => fact.question) ?? ['Do our assumptions change the order?'])
      : []),
    ...Object.values(results).flatMap(({ doubt }) => doubt ?? []),
  ]),
];

export const conditionsFor = ({ conditions, setup }: PlanOption, { inquiry }: OptionComparison): string[] => [
  ...(setup.targetsAssumed ? ['The targets are ours. They were only assumed.'] : []),
  ...conditions,
  ...(inquiry?.conditions.map(({ text }) => text) ?? []),
];
