/** Comparisons and proofs in words. */
import type {
  Comparison,
  Difference,
  Measured,
  Outcome,
  Pair,
  Saving,
} from '../../domain/runs/comparison.ts';
import { SIDES } from '../../domain/runs/comparison.ts';
import { SECOND } from '../../domain/units.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatCount, formatDuration, formatMB, formatQuantity } from '../../format/format.ts';

const downtimeText = (ms: number): string => (ms === 0 ? 'none' : formatDuration(ms));

export const outcomeDowntime = ({ downtimeMs, isStillDown }: Outcome): string =>
  isStillDown ? 'still down' : downtimeText(downtimeMs);

const gapText = ({ left, right }: Pair<number>): string =>
  `${formatDuration(Math.abs(left - right))} ${right < left ? 'less' : 'more'}`;

/** How the right side differs for one virtual machine; null if there is nothing to compare, or no difference. */
export const differenceOf = ({
  left,
  right,
}: Difference): { status: 'good' | 'warning'; text: string } | null => {
  if (left.isStillDown && right.isStillDown) return null;
  if (right.isStillDown) return { status: 'warning', text: 'still down' };
  if (left.isStillDown) return { status: 'good', text: 'not down' };
  if (left.downtimeMs === right.downtimeMs) return null;
  const text = gapText({ left: left.downtimeMs, right: right.downtimeMs });
  return { status: right.downtimeMs < left.downtimeMs ? 'good' : 'warning', text };
};

export const stateText = ({ status, isAvailable, slowdown }: Outcome): string => {
  if (slowdown !== undefined) return `${status}, ${slowdown} times slower`;
  return status === 'Running' && !isAvailable ? 'Running, unavailable' : status;
};

export const memoryText = ({ memoryMB, memoryLosses }: Outcome, other: Outcome): string => {
  const lost =
    ['Kept', 'Lost once', 'Lost twice'].at(memoryLosses) ?? `Lost ${formatCount(memoryLosses)} times`;
  // The state already says if a virtual machine is off and has no memory.
  if (memoryMB === other.memoryMB || memoryMB === 0 || other.memoryMB === 0) return lost;
  const looksSame = formatMB(memoryMB) === formatMB(other.memoryMB);
  return `${lost}, ${looksSame ? `${formatCount(memoryMB)} MB` : formatMB(memoryMB)} assigned`;
};

/** Of the virtual machines that are too slow on the right only. */
const slowedText = ({ differences }: Comparison): string | null => {
  const factors = differences.flatMap(({ left, right }) => (left.slowdown ? [] : (right.slowdown ?? [])));
  if (factors.length === 0) return null;
  const most = factors.reduce((a, b) => Math.max(a, b));
  return `${formatQuantity(factors.length, 'virtual machine')} ${factors.length === 1 ? 'responds' : 'respond up to'} ${most} times slower`;
};

const areText = (count: number): string =>
  formatQuantity(count, 'virtual machine is', 'virtual machines are');

/** What the same virtual machines do on the side where they are not down at the end. */
const otherwiseText = (outcomes: readonly Outcome[]): string => {
  const longest = outcomes.reduce((most, { downtimeMs }) => Math.max(most, downtimeMs), 0);
  const they = outcomes.length === 1 ? 'it is' : 'they are';
  if (longest === 0) return `${they} never down`;
  return `${they} back after ${outcomes.length === 1 ? '' : 'at most '}${formatDuration(longest)} of downtime`;
};

/** Virtual machines that are still down have no duration, so they are counted. Null if they are the same on both sides. */
const stayingText = (differences: readonly Difference[]): string | null => {
  const only = (down: keyof Pair<Outcome>, up: keyof Pair<Outcome>) =>
    differences.flatMap((row) => (row[down].isStillDown && !row[up].isStillDown ? row[up] : []));
  const [lost, saved] = [only('right', 'left'), only('left', 'right')];
  if (lost.length > 0 && saved.length > 0)
    return `${areText(lost.length)} still down at the end, in place of ${formatQuantity(saved.length, 'other')}`;
  if (lost.length > 0)
    return `${areText(lost.length)} still down at the end; otherwise ${otherwiseText(lost)}`;
  if (saved.length === 0) return null;
  return `${areText(saved.length)} no longer down at the end: ${otherwiseText(saved)}`;
};

/** `opening` names the right side: "With one more node". */
export const resultSentence = (comparison: Comparison, opening: string): string => {
  const { left, right, differences } = comparison;
  if (differences.length === 0) return `${opening}, the result is the same for every virtual machine.`;
  const slowed = slowedText(comparison);
  const also = slowed ? ` Also, ${slowed}.` : '';
  const staying = stayingText(differences);
  if (staying !== null) return `${opening}, ${staying}.${also}`;
  const sums = { left: left.endedMs, right: right.endedMs };
  const isOpen = left.stillDown > 0;
  if (sums.left === sums.right)
    return `${opening}, ${isOpen ? `${areText(left.stillDown)} still down either way` : 'total downtime is the same'}, but ${slowed ?? `the result differs for ${formatQuantity(differences.length, 'virtual machine')}`}.`;
  const over = isOpen ? 'the virtual machines that are back' : 'all virtual machines';
  return `${opening}, there is ${gapText(sums)} downtime, summed over ${over}: ${downtimeText(sums.right)} instead of ${downtimeText(sums.left)}.${also}`;
};

const refusedText = (count: number): string =>
  `${formatQuantity(count, 'action')} of the history ${count === 1 ? 'was' : 'were'} refused with this change.`;

export const stillDownText = ({ left, right, until }: Comparison, clock: ClockText): string | false =>
  left.stillDown + right.stillDown > 0 &&
  `Virtual machines still down at ${clock(until)}: ${formatCount(left.stillDown)} on the left, ${formatCount(right.stillDown)} on the right.`;

/** What a reader must know before relying on the result. */
export const caveatsOf = (comparison: Comparison, names: Pair<string>, clock: ClockText): string[] => {
  const { left, right, until, isFaithful } = comparison;
  const last = Math.min(until, Math.max(left.endsAt, right.endsAt));
  const shorter = SIDES.find((side) => comparison[side].endsAt < last);
  return [
    right.refused.length > 0 && refusedText(right.refused.length),
    stillDownText(comparison, clock),
    shorter !== undefined &&
      `“${names[shorter]}” ends at ${clock(comparison[shorter].endsAt)} and continues here without new actions.`,
    !isFaithful &&
      'The history was run again with this version, and the result differs from what the console showed.',
    left.downtimeMs + right.downtimeMs === 0 &&
      'No virtual machine has been down yet. Inject a fault, then compare again.',
  ].filter((text) => text !== false);
};

const savedMs = ({ left, right }: Pair<Measured>): number => left.downtimeMs - right.downtimeMs;

/** By how much a change would shorten what is still to come of an outage that is not over. */
const soonerMs = (saving: Saving): number =>
  saving.continued ? savedMs(saving.continued) - savedMs(saving) : 0;

export const verdictOf = (saving: Saving): { status: 'good' | 'warning' | 'idle'; text: string } => {
  const [saved, sooner] = [savedMs(saving), soonerMs(saving)];
  if (saved <= -SECOND) return { status: 'warning', text: `Adds ${formatDuration(-saved)}` };
  if (saved + sooner <= -SECOND) return { status: 'warning', text: 'Ends later' };
  if (saved > 0) return { status: 'good', text: `Saves ${formatDuration(saved)}` };
  return sooner >= SECOND
    ? { status: 'good', text: 'Ends sooner' }
    : { status: 'idle', text: 'Saves nothing' };
};

const outlookText = (saving: Saving): string => {
  if (!saving.continued || saving.right.downtimeMs === 0) return '';
  const { left, right } = saving.continued;
  if (left.isStillDown !== right.isStillDown)
    return ` The virtual machine would ${right.isStillDown ? 'stay down' : 'come back automatically'}.`;
  const sooner = soonerMs(saving);
  return Math.abs(sooner) < SECOND || !saving.right.isStillDown
    ? ''
    : ` The outage would end ${sooner > 0 ? 'sooner' : 'later'}.`;
};

export const savingText = (saving: Saving, clock: ClockText): string => {
  const { left, right, until, refused } = saving;
  const [before, after] = [formatDuration(left.downtimeMs), formatDuration(right.downtimeMs)];
  const figures =
    right.downtimeMs === 0
      ? `no downtime${left.downtimeMs === 0 ? ' yet' : ` instead of ${before}`}`
      : before === after
        ? `still ${after} of downtime`
        : `${after} of downtime instead of ${before}`;
  const end = left.isStillDown || right.isStillDown ? `, counted until ${clock(until)}` : '';
  return `${figures}${end}.${outlookText(saving)}${refused > 0 ? ` ${refusedText(refused)}` : ''}`;
};
