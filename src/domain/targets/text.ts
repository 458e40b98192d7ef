/** The recommendation in words. Cost, Risks, the paper, the stories and the command line share them. */

import { formatQuantity } from '../../format/format.ts';
import { roughText } from '../money/amount-text.ts';
import { downtimeText, FAILURE_PHRASES, targetText, timeText } from './cell-text.ts';
import type { Judged } from './judge.ts';
import { bestOf, type Column, type Recommendation } from './recommend.ts';
import { type Row, ROWS } from './targets.ts';

export type Verdict = { headline: string; detail: string };

const capital = (text: string): string => text[0].toUpperCase() + text.slice(1);

const playedIn = ({ cells }: Column): Judged[] => ROWS.flatMap((row) => cells[row] ?? []);

/** Below the price of a column; empty without targets, and while its failures are played. */
export const standingText = (column: Column, { targets, recommended, closest }: Recommendation): string => {
  if (targets === null || playedIn(column).length < ROWS.length) return '';
  if (column === recommended) return 'Recommended';
  if (column.missed.length === 0) return 'Meets all';
  return `${column === closest ? 'Closest. ' : ''}Misses ${column.missed.length}`;
};

/** The costliest outage that remains with a design. `phrase` is the subject of "… costs". */
export const worstOutage = (column: Column, workingHour: number) => {
  const outcome = playedIn(column)
    .filter(({ downtimeMs }) => downtimeMs)
    .toSorted((a, b) => b.workingHours - a.workingHours)
    .at(0);
  return outcome
    ? { outcome, phrase: FAILURE_PHRASES[outcome.kind], cost: outcome.workingHours * workingHour }
    : null;
};

const LOST: Record<Exclude<Row, 'patching'>, string> = {
  host: 'a host',
  storage: 'the storage',
  site: 'the site',
};

/** Names the accepted failures that take machines down. */
const acceptedText = ({ cells }: Column): string => {
  const rows = ROWS.filter((row) => cells[row]?.status === 'accepted' && cells[row].downtimeMs !== 0);
  const lost = rows.flatMap((row) => (row === 'patching' ? [] : LOST[row]));
  const parts = [
    lost.length > 0 && `losing ${lost.join(' or ')}`,
    rows.includes('patching') && 'downtime for patching',
  ];
  return rows.length === 0 ? '' : ` You accept ${parts.filter(Boolean).join(', and ')}.`;
};

const paymentText = ({ bill: { now, perYear } }: Column, currency: string): string =>
  `${now === 0 ? 'Nothing to buy' : roughText(now, currency)} now, then ${roughText(perYear, currency)} a year.`;

/** Completes "No design …". */
const unmetText = (cell: Judged, row: Row, { targets }: Recommendation): string => {
  const [allowed, failure] = [targets![`${row}Minutes`], FAILURE_PHRASES[cell.kind]];
  if (!cell.isTooLong) return `survives ${failure} with so little lost work`;
  if (row === 'patching')
    return `can be patched ${allowed === 0 ? 'without downtime' : `within ${targetText(allowed)}`}`;
  return allowed === 0
    ? `survives ${failure} without downtime`
    : `recovers from ${failure} within ${targetText(allowed)}`;
};

/** "a host failure would stop all machines for about 9 h". */
const harmText = (cell: Judged, all: number): string => {
  const failure = FAILURE_PHRASES[cell.kind];
  if (cell.downtimeMs === null) return `the result of ${failure} is unknown`;
  if (!cell.isTooLong) return `${failure} would cost ${timeText(cell.lostWorkMs)} of work`;
  if (cell.overload) return `${failure} would overload the processors for ${downtimeText(cell, 'about ')}`;
  const machines = cell.machines >= all ? 'all machines' : 'machines';
  return `${failure} would stop ${machines} for ${downtimeText(cell, 'about ')}`;
};

const noDesign = (closest: Column, result: Recommendation): Verdict => {
  const failsAlike = (row: Row) => {
    const reason = closest.cells[row]!.isTooLong ? 'isTooLong' : 'losesTooMuch';
    return result.all.every(({ cells }) => cells[row]![reason]);
  };
  const row = closest.missed.find(failsAlike);
  const cell = closest.cells[row ?? closest.missed[0]]!;
  return {
    headline: `No design ${row ? unmetText(cell, row, result) : 'meets all your targets'}.`,
    detail: `With ${closest.design.phrase}, ${harmText(cell, result.machines)}.`,
  };
};

/** The label of the link that applies `attainable`. */
export const attainableText = ({ attainable }: Recommendation): string | null => {
  const eased = Object.values(attainable ?? {});
  if (eased.length !== 1) return attainable && `Ease ${eased.length} targets`;
  return eased[0] === null ? 'Accept this risk' : `Allow ${targetText(eased[0])}`;
};

const platformText = (best: Column, { columns, currency }: Recommendation): string => {
  const stays = best.key === 'stay';
  const others = columns.filter(
    ({ key, missed }) => (key === 'stay') !== stays && missed.every((row) => best.missed.includes(row)),
  );
  const choice = stays ? 'Staying on VMware' : 'Moving to Hyper-V';
  if (others.length === 0) return `${choice} is the cheapest way to meet your targets.`;
  const saved = Math.min(...others.map(({ bill }) => bill.total)) - best.bill.total;
  return `${choice} costs ${roughText(saved, currency)} less than ${stays ? 'moving' : 'staying'}.`;
};

const isAboutVmware = ({ columns }: Recommendation): boolean => columns[0].key === 'stay';

const addedText = ({ design: { source, purchase, additions } }: Column, isOwned: boolean): string => {
  const added = (isOwned && additions) || (source.kind === 'fixed' && purchase);
  return added ? `, and add ${added}` : '';
};

const headlineOf = (best: Column, result: Recommendation): string => {
  const { source, phrase, isPlural } = best.design;
  if (isAboutVmware(result)) return platformText(best, result);
  if (source.kind === 'fixed' || (source.kind === 'open' && result.alreadyOwned))
    return `Keep ${result.yours.design.additions ? 'your hardware' : result.yours.design.phrase}${addedText(best, result.alreadyOwned)}.`;
  return `${capital(phrase)} ${isPlural ? 'are' : 'is'} the cheapest way to meet your targets.`;
};

/** The closest design misses only what is unknown. Two platforms with the same gap can still be compared by price. */
const undecided = (closest: Column, result: Recommendation): Verdict => {
  const { kind, note } = closest.cells[closest.missed[0]]!;
  // Licenses and migration are priced by the machine.
  const hasAllMachines = !closest.design.clusters?.some(({ margin }) => margin?.memory.share === null);
  const isComparable =
    isAboutVmware(result) &&
    hasAllMachines &&
    result.columns.every(({ missed }) => missed.join() === closest.missed.join());
  return {
    headline: `The result of ${FAILURE_PHRASES[kind]} is unknown: ${note}.`,
    detail: `Nothing is recommended. ${isComparable ? platformText(closest, result) : 'See Risks for what is missing.'}`,
  };
};

/** With more machines, the designs that cost too much to win take longer to play than a reader waits. */
const MANY_MACHINES = 100;

/** The design that will be recommended, as soon as it has met all targets and each cheaper one has missed one. */
const certainIn = ({ all, isListed, machines }: Recommendation): Column | null => {
  const best = isListed && machines > MANY_MACHINES ? bestOf(all) : null;
  return best?.missed.length === 0 && playedIn(best).length === ROWS.length ? best : null;
};

/** A cheaper column that misses only what is unknown might meet the targets after all. */
const untestedText = (best: Column, { columns }: Recommendation): string => {
  const other = columns.find(
    (it) => it.bill.total < best.bill.total && it.missed.every((row) => it.cells[row]!.status === 'unknown'),
  );
  return other ? ` “${other.name}” costs less, but cannot be tested.` : '';
};

/** The two lines at the top of Cost. */
export const verdictOf = (result: Recommendation): Verdict => {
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
  return {
    headline: headlineOf(recommended, result),
    detail:
      paymentText(recommended, currency) + acceptedText(recommended) + untestedText(recommended, result),
  };
};

const orderText = (best: Column, { yours, machines, alreadyOwned }: Recommendation): string => {
  const ours = `our ${formatQuantity(machines, 'machine')}`;
  if (best.key === 'stay') return `Keep ${ours} on VMware${addedText(best, alreadyOwned)}.`;
  if (best.key === 'sameHosts')
    return `Move ${ours} to Hyper-V on the same hosts${addedText(best, alreadyOwned)}.`;
  if (best.key === 'newHosts') return `Buy ${best.design.purchase}, and move ${ours} to Hyper-V.`;
  if (best.design.source.kind === 'new') return `Buy ${best.design.purchase} for ${ours}.`;
  return alreadyOwned
    ? `Keep our ${yours.design.additions ? 'hardware' : formatQuantity(yours.design.hosts, 'host')}${addedText(best, alreadyOwned)}.`
    : `Buy ${yours.design.purchase} for ${ours}${addedText(best, alreadyOwned)}.`;
};

const nameText = ({ key, name, bill }: Column): string =>
  key === 'yours' && bill.now === 0 ? 'Changing nothing' : `“${name}”`;

/** The saving, and the yearly price of VMware at which the other platform would win. */
const turningText = (best: Column, result: Recommendation): string => {
  const [stay, ...moves] = result.columns;
  const move = bestOf(moves);
  if (!isAboutVmware(result) || !move || stay.missed.length + move.missed.length > 0) return '';
  const renewal = stay.bill.lines.find(({ key }) => key === 'subscription')?.perYear ?? 0;
  const even = renewal + (move.bill.total - stay.bill.total) / result.years;
  const turn =
    even <= 0
      ? 'No discount on VMware would change that.'
      : `That reverses if VMware costs ${best === stay ? 'more' : 'less'} than ${roughText(even, result.currency)} a year, instead of ${roughText(renewal, result.currency)}.`;
  return ` ${platformText(best, result)} ${turn}`;
};

/** What is signed, and why the cheapest column will not do. Null without a recommendation. */
export const decisionOf = (result: Recommendation): Verdict | null => {
  const { recommended, columns, currency, machines } = result;
  if (recommended === null) return null;
  const cheapest = columns.reduce((a, b) => (b.bill.total < a.bill.total ? b : a), recommended);
  const saved = roughText(recommended.bill.total - cheapest.bill.total, currency);
  const other = cheapest.design.source.kind === 'new' ? capital(cheapest.design.phrase) : nameText(cheapest);
  const but =
    cheapest === recommended
      ? ''
      : ` ${other} would save ${saved}, but ${harmText(cheapest.cells[cheapest.missed[0]]!, machines)}.`;
  return {
    headline: orderText(recommended, result),
    detail: `Of the designs compared, it is the cheapest that meets our targets.${but}${turningText(recommended, result)}`,
  };
};
