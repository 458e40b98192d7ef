/** Comparisons and proofs in words. */
import type { Comparison, Measured, Outcome, Pair, Saving } from '../../domain/runs/comparison.ts';
import { SIDES } from '../../domain/runs/comparison.ts';
import { SECOND } from '../../domain/units.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatCount, formatDuration, formatMB, formatQuantity } from '../../format/format.ts';

export const downtimeText = (ms: number): string => (ms === 0 ? 'none' : formatDuration(ms));

export const gapText = ({ left, right }: Pair<{ downtimeMs: number }>): string =>
  `${formatDuration(Math.abs(left.downtimeMs - right.downtimeMs))} ${right.downtimeMs < left.downtimeMs ? 'less' : 'more'}`;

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

/** `opening` names the right side: "With one more node". */
export const resultSentence = (comparison: Comparison, opening: string): string => {
  const { left, right, differences } = comparison;
  if (differences.length === 0) return `${opening}, the result is the same for every virtual machine.`;
  const slowed = slowedText(comparison);
  if (left.downtimeMs === right.downtimeMs)
    return `${opening}, total downtime is the same, but ${slowed ?? `the result differs for ${formatQuantity(differences.length, 'virtual machine')}`}.`;
  return `${opening}, there is ${gapText(comparison)} downtime, summed over all virtual machines: ${downtimeText(right.downtimeMs)} instead of ${downtimeText(left.downtimeMs)}.${slowed ? ` Also, ${slowed}.` : ''}`;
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
