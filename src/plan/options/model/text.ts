/** The texts of the recommendation, shared by Cost, Risks, the decision paper, the stories and the command line. */

import { MISSING_ENTRIES } from '../../../simulation/domain/backup/stores.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { amountText, roughText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { termText } from '../../../simulation/domain/business-figures/plan-text.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { designPhraseOf, rivalOf, worstMissedCell } from './alternatives.ts';
import { outcomeTimeText, noWayBackText, failureText, overloadTimeText } from './cell-text.ts';
import { targetText, roundedTimeText } from '../../../simulation/domain/targets/time-text.ts';
import type { JudgedOutcome } from './judge.ts';
import { retainedHostsText, stepsText } from './names.ts';
import { findOutFor, orderHeadline, orderSteps, unjudgedHostsText, type OrderStep } from './order.ts';
import { reversalText, designHostsText } from './platforms.ts';
import { rebuildingText } from './rebuilt.ts';
import { bestOf, type DesignColumn, type Recommendation, untestedIn } from './recommend.ts';
import { isStillDue } from './still-due.ts';
import {
  TARGET_ROWS,
  RETAINABLE_ASSETS,
  type TargetRow,
} from '../../../simulation/domain/targets/targets.ts';
import { hasNoWayBack, replacesHosts, regroupingsOf } from './table.ts';
import { upgradingText } from './upgrade.ts';
import { setbacksOf } from './replacing.ts';

export type CostVerdict = { headline: string; detail: string };

const capital = (text: string): string => text[0].toUpperCase() + text.slice(1);

const playedIn = ({ cells }: DesignColumn): JudgedOutcome[] => TARGET_ROWS.flatMap((row) => cells[row] ?? []);

/** The status below a column's price; empty without targets, and while its failures are simulated. */
export const columnStatusText = (column: DesignColumn, result: Recommendation): string => {
  const { targets, recommended, closest } = result;
  if (targets === null || playedIn(column).length < TARGET_ROWS.length) return '';
  if (column === recommended) return findOutFor(result).length > 0 ? 'Cheapest so far' : 'Recommended';
  if (column.missed.length === 0)
    return column.breaks.length > 0 ? `Other ${column.breaks.at(-1)}` : 'Meets all';
  return `${column === closest ? 'Closest. ' : ''}Misses ${column.missed.length}`;
};

/** The costliest outage that remains with a design. `phrase` is the subject of "… costs". */
export const worstOutage = (column: DesignColumn, workingHour: number) => {
  const outcome = playedIn(column)
    .filter(({ downtimeMs }) => downtimeMs)
    .toSorted((a, b) => +hasNoWayBack(b) - +hasNoWayBack(a) || b.workingHours - a.workingHours)
    .at(0);
  return outcome ? { outcome, phrase: failureText(outcome), cost: outcome.workingHours * workingHour } : null;
};

const ACCEPTED: Record<TargetRow, string> = {
  host: 'a host failure',
  storage: 'a storage outage',
  site: 'a fire or lost storage',
  patching: 'downtime for patching',
};

/** Names the accepted failures that take machines down. */
export const acceptedText = ({ cells }: DesignColumn): string => {
  const rows = TARGET_ROWS.filter((row) => cells[row]?.status === 'accepted' && cells[row].downtimeMs !== 0);
  return rows.length === 0 ? '' : ` You accept ${rows.map((row) => ACCEPTED[row]).join(', and ')}.`;
};

/** `more`: what a design adds to the spending on the owned datacenter. */
export const beyondTodayText = (more: number, currency: string): string =>
  Math.abs(more) < 1
    ? 'as today'
    : `${amountText(Math.abs(more), currency)} ${more > 0 ? 'more' : 'less'} than today`;

const paymentText = ({ bill: { now, perYear, perYearToday } }: DesignColumn, currency: string): string => {
  const change = perYearToday ? ` (${beyondTodayText(perYear - perYearToday, currency)})` : '';
  return `${now === 0 ? 'Nothing to buy' : amountText(now, currency)} now, then ${amountText(perYear, currency)} a year${change}.`;
};

/** Completes "No design …". */
const unmetText = (cell: JudgedOutcome, row: TargetRow): string => {
  const [allowed, failure] = [cell.target.minutes, failureText(cell)];
  if (cell.service) return `meets the targets of every service after ${failure}`;
  if (!cell.isTooLong) return `survives ${failure} with so little lost work`;
  if (row === 'patching')
    return `can be patched ${allowed === 0 ? 'without downtime' : `within ${targetText(allowed)}`}`;
  return allowed === 0
    ? `survives ${failure} without downtime`
    : `recovers from ${failure} within ${targetText(allowed)}`;
};

/** "a host failure would stop all machines for about 9 h, because they are in no cluster". */
const impactText = (cell: JudgedOutcome, all: number): string => {
  const failure = failureText(cell);
  if (cell.lacksStore)
    return `${failure} would destroy machines whose way back depends on ${MISSING_ENTRIES[cell.lacksStore.missing]}`;
  if (hasNoWayBack(cell)) return `${failure} would leave ${noWayBackText(cell)}, because ${cell.cause}`;
  if (cell.downtimeMs === null) return `the result of ${failure} is unknown`;
  if (!cell.isTooLong)
    return `${failure} would cost ${cell.service ? `${cell.service} ` : ''}${roundedTimeText(cell.lostWorkMs)} of work`;
  const [where, time] = [cell.cluster ? ` of ${cell.cluster}` : '', outcomeTimeText(cell, 'about ')];
  if (cell.overload) return `${failure} would overload the processors${where} for ${overloadTimeText(cell)}`;
  const machines = cell.service ?? (cell.machines >= all ? 'all machines' : `machines${where}`);
  return `${failure} would stop ${machines} for ${time}${cell.cause ? `, because ${cell.cause}` : ''}`;
};

/** Limits a claim about all designs to those that may be recommended. */
export const withRetainedText = ({ keeps }: Recommendation, whose: 'our' | 'your'): string => {
  const kept = RETAINABLE_ASSETS.filter((it) => keeps[it]);
  return kept.length > 0 ? ` with ${whose} ${kept.join(' and ')}` : '';
};

const noDesign = (closest: DesignColumn, result: Recommendation): CostVerdict => {
  const failsAlike = (row: TargetRow) => {
    const reason = closest.cells[row]!.isTooLong ? 'isTooLong' : 'losesTooMuch';
    return result.all.every(({ cells }) => cells[row]![reason]);
  };
  const row = closest.missed.find(failsAlike);
  const cell = closest.cells[row ?? closest.missed[0]]!;
  return {
    headline: `No design${withRetainedText(result, 'your')} ${row ? unmetText(cell, row) : 'meets all your targets'}.`,
    detail: `With ${closest.design.phrase}, ${impactText(cell, result.machines)}.`,
  };
};

/** The label of the link that applies `attainable`. */
export const attainableText = ({ attainable }: Recommendation): string | null => {
  const eased = Object.values(attainable ?? {});
  if (eased.length !== 1) return attainable && `Ease ${eased.length} targets`;
  return eased[0] === null ? 'Accept this risk' : `Allow ${targetText(eased[0])}`;
};

/**
 * Says which eased targets would do, on a paper without a recommendation. Empty if a result is unknown, which needs
 * data instead.
 */
export const easingText = ({ closest, attainable }: Recommendation): string => {
  if (!closest || !attainable || playedIn(closest).some(({ status }) => status === 'unknown')) return '';
  const eased = [...TARGET_ROWS, 'lostWork' as const].flatMap((row) => {
    const minutes = attainable[`${row}Minutes`];
    if (minutes === undefined) return [];
    const what = row === 'lostWork' ? 'of lost work' : `for ${failureText(closest.cells[row]!)}`;
    return `${minutes === null ? 'any length of time' : targetText(minutes)} ${what}`;
  });
  return `“${closest.name}” would do if you allowed ${listed(eased, Infinity)}.`;
};

const platformText = (best: DesignColumn, result: Recommendation, isInFull = false): string => {
  const { columns, currency } = result;
  const stays = best.key === 'stay';
  const others = columns.filter(
    ({ key, missed, breaks }) =>
      (key === 'stay') !== stays && breaks.length === 0 && missed.every((row) => best.missed.includes(row)),
  );
  const choice = stays ? 'Staying on VMware' : 'Moving to Hyper-V';
  if (result.keeps.platform) return 'Stay on VMware.';
  if (others.length === 0)
    return `${choice} is the cheapest way to meet your targets${withRetainedText(result, 'your')}.`;
  const [{ bill, design }] = others.toSorted((a, b) => a.bill.total - b.bill.total);
  const where =
    designHostsText(design) === designHostsText(best.design) && !replacesHosts(design.source)
      ? ''
      : ` on ${designHostsText(design)}`;
  return `${choice}${!isInFull && replacesHosts(best.design.source) ? ' with new hosts' : ''} costs ${amountText(bill.total - best.bill.total, currency)} less than ${stays ? 'moving' : 'staying'}${isInFull ? where : ''}.`;
};

const isAboutVmware = ({ columns }: Recommendation): boolean => columns[0].key === 'stay';

const addedText = (
  { design: { source, purchase, additions, keeps } }: DesignColumn,
  isOwned: boolean,
): string => {
  if (isOwned && keeps?.moved) return stepsText(keeps.moved, keeps.besideSite);
  const added = (isOwned && additions) || (source.kind === 'fixed' && purchase);
  const forms = regroupingsOf(source).some(({ isNew }) => isNew) && 'cluster the single hosts';
  return stepsText(0, added || '', keeps?.closes ? 'close the other site' : forms);
};

const keepText = ({ bill }: DesignColumn): string => (isStillDue(bill) ? 'Carry out the plan for' : 'Keep');

/** Comes before the headline of a recommendation that depends on an invented fact. */
const budgetText = (findOut: readonly string[]): string => (findOut.length > 0 ? 'Budget only. ' : '');

const headlineOf = (best: DesignColumn, result: Recommendation): string => {
  const { source, phrase, isPlural } = best.design;
  if (isAboutVmware(result)) return platformText(best, result);
  if (best.design.rebuilt) return rebuildingText(best.design.rebuilt, 'your');
  if (best.design.isProposed || (source.kind === 'fixed' && !result.alreadyOwned))
    return `Buy ${result.yours.design.purchase}${addedText(best, false)}.`;
  if (best.design.keeps && result.alreadyOwned)
    return `Keep ${retainedHostsText(best.design.keeps, 'your')}${addedText(best, true)}.`;
  if (source.kind === 'fixed' || (source.kind === 'open' && result.alreadyOwned))
    return `${keepText(best)} ${result.yours.design.additions ? 'your hardware' : result.yours.design.phrase}${addedText(best, result.alreadyOwned)}.`;
  return `${capital(phrase)} ${isPlural ? 'are' : 'is'} the cheapest way to meet your targets.`;
};

/**
 * The verdict if the closest design misses only targets with unknown results. Two platforms with the same misses can
 * still be compared by price.
 */
const undecided = (closest: DesignColumn, result: Recommendation): CostVerdict => {
  const cell = closest.cells[closest.missed[0]]!;
  const { note, lacksStore } = cell;
  // Licenses and migration are priced by the machine.
  const hasAllMachines = !closest.design.clusters?.some(({ margin }) => margin?.memory.share === null);
  const isComparable =
    isAboutVmware(result) &&
    hasAllMachines &&
    result.columns.every(({ missed }) => missed.join() === closest.missed.join());
  return {
    headline: `The result of ${failureText(cell)} is unknown: ${note}.`,
    detail: sentences(
      'Nothing is recommended.',
      isComparable ? platformText(closest, result) : !lacksStore && 'See Risks for what is missing.',
    ),
  };
};

/** With more machines, simulating the designs that cost too much to win takes longer than a reader will wait. */
const MANY_MACHINES = 100;

/** The design that will be recommended, as soon as it has met all targets and each cheaper one has missed one. */
const certainIn = ({ all, isListed, machines }: Recommendation): DesignColumn | null => {
  const best = isListed && machines > MANY_MACHINES && !untestedIn(all) ? bestOf(all) : null;
  return best?.missed.length === 0 && playedIn(best).length === TARGET_ROWS.length ? best : null;
};

/** Ends the sentence that a design costs least so far, with the price in its column. */
export const priceSoFarText = ({ bill }: DesignColumn, result: Recommendation): string =>
  `: ${amountText(bill.total, result.currency)} for ${termText(result)}.`;

/** The headline while answers can still change the order. */
const soFarText = (best: DesignColumn, result: Recommendation): string => {
  const platform = best.key === 'stay' ? 'staying on VMware' : 'moving to Hyper-V';
  return `So far, ${isAboutVmware(result) ? platform : `“${best.name}”`} costs least${priceSoFarText(best, result)}`;
};

const openText = (result: Recommendation): string => {
  const count = result.inquiry?.questions.length;
  if (count === undefined) return 'Trying other answers to our assumptions…';
  return count === 0
    ? unjudgedHostsText(result)!
    : `${formatQuantity(count, 'question is', 'questions are')} open.`;
};

/** The two lines at the top of the Cost screen. */
export const costVerdictOf = (result: Recommendation): CostVerdict => {
  const { targets, closest, currency } = result;
  const recommended = result.recommended ?? (isAboutVmware(result) ? null : certainIn(result));
  if (targets === null)
    return {
      headline: 'How long may your machines be down?',
      detail: 'Choose a start. You can change each target afterwards.',
    };
  if (closest?.missed.every((row) => closest.cells[row]!.status === 'unknown'))
    return undecided(closest, result);
  if (closest) return noDesign(closest, result);
  if (recommended === null)
    return {
      headline: 'Testing the designs against your targets…',
      detail: 'Each failure is played on a copy.',
    };
  const isFinal = findOutFor(result).length === 0;
  const upgrading = isAboutVmware(result) ? '' : upgradingText(recommended.bill);
  const { closes } = recommended.design.steps;
  const setbacks = isFinal && result.isComplete ? setbacksOf(recommended, result) : [];
  return {
    headline: isFinal ? headlineOf(recommended, result) + upgrading : soFarText(recommended, result),
    detail: sentences(
      result.alreadyOwned && closes && `This closes ${closes}.`,
      (isFinal ? paymentText(recommended, currency) : openText(result)) + acceptedText(recommended),
      setbacks.length > 0 && `Worse than now: ${setbacks.join('; ')}.`,
    ),
  };
};

/** The saving, and the yearly price of VMware at which the other platform would win. */
const turningText = (best: DesignColumn, result: Recommendation): string => {
  const reversal = reversalText(best, result);
  return reversal && `${platformText(best, result, true)} ${reversal}`;
};

/** The nearest cheaper design, its saving and its miss. */
const rivalText = (chosen: DesignColumn, result: Recommendation, workingHour: number): string => {
  const rival = rivalOf(chosen, result);
  if (rival === null) return '';
  const { currency, machines } = result;
  const { source, rebuilt, shape } = rival.design;
  const name =
    rival.key === 'yours' && rival.bill.now === 0 ? 'changing nothing' : designPhraseOf(rival, result);
  const where =
    source.kind === 'new' && !rebuilt && shape.sites < chosen.design.shape.sites ? ' in one site' : '';
  const saving = `${capital(name)}${where} would save ${amountText(chosen.bill.total - rival.bill.total, currency)} over ${termText(result)}`;
  if (rival.missed.length === 0) return `${saving}, but replace our ${rival.breaks.join(' and ')}.`;
  const miss = worstMissedCell(rival);
  const cost =
    miss.isTooLong && !miss.overload && miss.kind !== 'patching' ? miss.workingHours * workingHour : 0;
  return `${saving}, but ${impactText(miss, machines)}${cost >= 1 ? ` (${roughText(cost, currency)} each time)` : ''}.`;
};

/** With anything to `findOut`, the paper is a budget. `reasons`: the sentences of `detail`, the main one first. */
export type Decision = CostVerdict & { steps: OrderStep[]; findOut: string[]; reasons: string[] };

/** What is signed, and why a cheaper design will not do. Null without a recommendation. */
export const decisionOf = (result: Recommendation, workingHour = 0): Decision | null => {
  const best = result.recommended;
  if (!best) return null;
  const findOut = findOutFor(result);
  const reasons = [
    `It is the cheapest tested design that meets our targets${withRetainedText(result, 'our')}.`,
    rivalText(best, result, workingHour),
    turningText(best, result),
  ];
  return {
    headline: budgetText(findOut) + orderHeadline(best, result),
    steps: orderSteps(best, result),
    findOut,
    reasons,
    detail: sentences(...reasons),
  };
};
