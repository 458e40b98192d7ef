/** The sentences of the proposal. The talk uses them too. */
import type { PlanOption } from './option.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import { YEAR_MS, HOUR, DAY } from '../../../simulation/domain/units.ts';
import { phraseOf, spokenName, downtimeText } from '../../risks/model/table/text.ts';
import { roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import { type OptionComparison, missedBy, rivalPlatformOf, meetsAll } from './comparison.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import { spelled } from '../../risks/model/wording.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { standingText } from './text.ts';
import { FAILURE_KINDS } from '../../../simulation/domain/failures/strike.ts';
import type { Bill } from '../../bill/model/bill.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { billRowsOf } from '../../bill/model/entries.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';

/** Patching is done when it harms least, so it comes last. */
const worstMissOf = ({ results }: PlanOption): Cell | undefined =>
  Object.values(results)
    .map(({ cell }) => cell)
    .filter(isMiss)
    .sort(
      (a, b) =>
        Number(a.failure === 'patching') - Number(b.failure === 'patching') ||
        Number(b.failure !== 'ransomware' && b.verdict === 'noCopy') -
          Number(a.failure !== 'ransomware' && a.verdict === 'noCopy') ||
        excessOf(b) - excessOf(a),
    )
    .at(0);

const excessOf = ({ verdict, downtimeMs, lostWorkMs, misses }: Cell): number =>
  verdict === 'noCopy' || downtimeMs === null
    ? YEAR_MS
    : Number(misses.downtime) * downtimeMs + Number(misses.lostWork) * lostWorkMs!;

/** Completes "Today," or begins a sentence. */
const harmText = (cell: Cell): string => {
  const { verdict, misses, downtimeMs, lostWorkMs, service, strike } = cell;
  const [failure, who] = [phraseOf(strike), spokenName(service)];
  if (verdict === 'noCopy') return `${failure} would leave no copy of ${who}`;
  if (downtimeMs === null) return `${who} would not come back after ${failure}`;
  if (misses.load && !misses.downtime) return `${failure} would overload the other hosts`;
  if (misses.lostWork && !misses.downtime)
    return `${failure} would cost up to ${roundedTimeText(lostWorkMs!)} of work`;
  return `${failure} would stop ${who} for ${downtimeText(cell, 'about ')}`;
};

/** Says why there is a project. */
export const reasonsText = (option: PlanOption, comparison: OptionComparison): string => {
  const { options, renewal, currency, isOwned, isAssumed } = comparison;
  const [today] = options;
  const worst = option !== today && !isAssumed && worstMissOf(today);
  const reasons = [
    renewal &&
      !option.isOnVmware &&
      `renewing VMware costs ${renewal.isQuoted ? '' : 'about '}${amountText(renewal.perYear, currency)} a year`,
    today.breaches.includes('oldHosts') && !isAssumed && 'hosts must be replaced',
    worst && `${isOwned ? 'today' : 'as set up so far,'} ${harmText(worst)}`,
  ].filter((it) => typeof it === 'string');
  return reasons.length > 0 ? `${capitalizeFirst(reasons.join(', and '))}.` : '';
};

export const claimText = (option: PlanOption, comparison: OptionComparison): string => {
  const { recommended, closest, options, currency } = comparison;
  const among = options.length > 1 ? `Of the ${spelled(options.length)} options compared, this` : 'This';
  if (option === recommended) return `${among} is the cheapest that meets all our targets.`;
  if (option === closest)
    return missedBy(option).length > 0
      ? `No option meets all our targets. This comes closest.`
      : `${among} is the cheapest that misses no target that we can judge.`;
  const rival =
    recommended &&
    `Another option, “${recommended.name}”, ${meetsAll(option) ? 'does too' : 'meets all'}, for ${amountText(recommended.bill.total, currency)}.`;
  return sentences(standingText(option, comparison, `This proposal, “${option.name}”,`), rival ?? '');
};

/** The targets that an option misses, and the long outages that no target covers. */
export const remainingRisksOf = ({ results, services }: PlanOption): { isMissed: boolean; text: string }[] =>
  FAILURE_KINDS.flatMap((failure) => {
    const { cell, cells } = results[failure]!;
    const isLimited = services.some(({ allowed }) => allowed[failure].downtimeMs !== null);
    const isAccepted =
      !cell.unknown && cell.allowed.downtimeMs === null && (cell.downtimeMs ?? 0) >= (isLimited ? DAY : HOUR);
    const text =
      isMiss(cell) || isLimited
        ? harmText(cell)
        : `recovering from ${phraseOf(cell.strike)} takes ${downtimeText(cell, 'about ')}`;
    // Accepting a failure also accepts its lost work, which those who sign must know.
    const lostMs = isAccepted && !isMiss(cell) ? Math.max(0, ...cells.map((it) => it.lostWorkMs ?? 0)) : 0;
    const loss = lostMs > 0 ? `, and up to ${roundedTimeText(lostMs)} of work is lost` : '';
    return isMiss(cell) || isAccepted
      ? { isMissed: isMiss(cell), text: `${capitalizeFirst(text)}${loss}.` }
      : [];
  });

/** Only two suggestions are built to the same goal. */
export const rivalLabelOf = (option: PlanOption, rival: PlanOption): string =>
  [option, rival].every(({ key }) => key === 'all' || key === 'stay')
    ? `Same on ${rival.isOnVmware ? 'VMware' : 'Hyper-V'}`
    : rival.name;

/** The prices beside that of the proposal. */
export const pricesBeside = (
  option: PlanOption,
  comparison: OptionComparison,
): { label: string; total: number; isProposed?: true }[] => {
  const [today] = comparison.options;
  const rival = rivalPlatformOf(option, comparison);
  return [
    ...(option === today || comparison.isAssumed
      ? []
      : [{ label: comparison.isOwned ? 'Change nothing' : 'As set up', total: today.bill.total }]),
    {
      label: option === today && comparison.isOwned ? 'Change nothing' : 'This proposal',
      total: option.bill.total,
      isProposed: true,
    },
    ...(rival && rival !== today ? [{ label: rivalLabelOf(option, rival), total: rival.bill.total }] : []),
  ];
};

export const paymentsText = ({ now, perYear }: Bill, currency: string): string =>
  `${amountText(now, currency)} now, then ${amountText(perYear, currency)} a year`;

export const estimatesText = (bill: Bill): string => {
  const estimated = sumOf(billRowsOf(bill), (it) =>
    it.isOwn || it.estimate !== undefined ? 0 : it.now + bill.years * it.perYear,
  );
  return estimated === 0 ? '' : `${2 * estimated > bill.total ? 'Most' : 'Some'} prices are estimates.`;
};
