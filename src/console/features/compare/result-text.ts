/** The texts that describe the results of comparisons and proofs. */
import type {
  ApplicationDifference,
  Comparison,
  MeasuredDowntime,
  VmOutcome,
  Pair,
  Saving,
} from '../../../simulation/domain/replay/comparison.ts';
import { SIDES } from '../../../simulation/domain/replay/comparison.ts';
import { isRealGap, NOISE } from '../../../simulation/domain/replay/real-gap.ts';
import { otherwiseText, stillDownOf } from '../../../simulation/domain/replay/still-down.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatCount, formatDuration, formatMB, formatQuantity } from '../../../lib/format/format.ts';

const downtimeText = (ms: number): string => (ms === 0 ? 'none' : formatDuration(ms));

type Downtime = VmOutcome | MeasuredDowntime;

export const outcomeDowntime = ({ downtimeMs, isStillDown }: Downtime): string =>
  isStillDown ? 'still down' : downtimeText(downtimeMs);

const gapText = ({ left, right }: Pair<number>): string =>
  `${formatDuration(Math.abs(left - right))} ${right < left ? 'less' : 'more'}`;

/**
 * Describes how the right side's downtime differs for one virtual machine or application; null if both are still down
 * or there is no difference.
 */
export const differenceOf = ({
  left,
  right,
}: Pair<Downtime>): { status: 'good' | 'warning' | 'idle'; text: string } | null => {
  if (left.isStillDown && right.isStillDown) return null;
  if (right.isStillDown) return { status: 'warning', text: 'still down' };
  if (left.isStillDown) return { status: 'good', text: 'not down' };
  if (left.downtimeMs === right.downtimeMs) return null;
  const text = gapText({ left: left.downtimeMs, right: right.downtimeMs });
  if (!isRealGap(left.downtimeMs, right.downtimeMs, NOISE.ms)) return { status: 'idle', text };
  return { status: right.downtimeMs < left.downtimeMs ? 'good' : 'warning', text };
};

export const outcomeStateText = ({ status, isAvailable, isFrozen, slowdown }: VmOutcome): string => {
  if (isFrozen) return `${status}, frozen`;
  if (slowdown !== undefined) return `${status}, ${slowdown} times slower`;
  return status === 'Running' && !isAvailable ? 'Running, unavailable' : status;
};

export const memoryText = ({ memoryMB, memoryLosses }: VmOutcome, other: VmOutcome): string => {
  const lost =
    ['Kept', 'Lost once', 'Lost twice'].at(memoryLosses) ?? `Lost ${formatCount(memoryLosses)} times`;
  // The size is omitted for a virtual machine that is off, because the State column already explains it.
  if (memoryMB === other.memoryMB || memoryMB === 0 || other.memoryMB === 0) return lost;
  const looksSame = formatMB(memoryMB) === formatMB(other.memoryMB);
  return `${lost}, ${looksSame ? `${formatCount(memoryMB)} MB` : formatMB(memoryMB)} assigned`;
};

/** Describes the virtual machines that are slowed down on the right side only, or returns null. */
const slowedText = ({ differences }: Comparison): string | null => {
  const factors = differences.flatMap(({ left, right }) => (left.slowdown ? [] : (right.slowdown ?? [])));
  if (factors.length === 0) return null;
  const maxSlowdown = factors.reduce((a, b) => Math.max(a, b));
  return `${formatQuantity(factors.length, 'virtual machine')} ${factors.length === 1 ? 'responds' : 'respond up to'} ${maxSlowdown} times slower`;
};

const machinesAreText = (count: number, more = ''): string =>
  formatQuantity(count, `${more}virtual machine is`, `${more}virtual machines are`);

/**
 * Describes the virtual machines that are still down on only one side, or returns null. They are counted, because their
 * outages have no duration yet.
 */
const stillDownDifferenceText = ({ left, differences }: Comparison): string | null => {
  const { lost, saved } = stillDownOf(differences);
  if (lost.length > 0 && saved.length > 0)
    return `${machinesAreText(lost.length)} still down at the end, in place of ${formatQuantity(saved.length, 'other')}`;
  if (lost.length > 0)
    return `${machinesAreText(lost.length, left.stillDown > 0 ? 'more ' : '')} still down at the end; otherwise ${otherwiseText(lost)}`;
  if (saved.length === 0) return null;
  if (saved.every((ms) => ms === 0))
    return `${formatQuantity(saved.length, 'virtual machine stays', 'virtual machines stay')} up`;
  return `${otherwiseText(saved, machinesAreText(saved.length))} instead of staying down`;
};

const applicationText = ({ name, left, right }: ApplicationDifference): string => {
  const it = `the application of ${name}`;
  if (right.isStillDown)
    return `${it} is still down at the end; otherwise ${otherwiseText([left.downtimeMs])}`;
  if (left.isStillDown) return `${it} is no longer down at the end: ${otherwiseText([right.downtimeMs])}`;
  return `${it} has ${gapText({ left: left.downtimeMs, right: right.downtimeMs })} downtime: ${downtimeText(right.downtimeMs)} instead of ${downtimeText(left.downtimeMs)}`;
};

/**
 * Describes the applications of guest clusters, because users notice the application and not its nodes. Returns null if
 * other virtual machines differ too.
 */
const guestClusterText = ({ applications, differences }: Comparison): string | null => {
  const members = new Set(applications.flatMap((it) => it.members));
  const isAll = applications.length > 0 && differences.every(({ name }) => members.has(name));
  return isAll ? applications.map(applicationText).join(', and ') : null;
};

/** Summarizes a comparison. `opening` starts the sentence and names the right side: "With one more node". */
export const resultSentence = (comparison: Comparison, opening: string): string => {
  const { left, right, differences } = comparison;
  const ofApplications = guestClusterText(comparison);
  if (ofApplications !== null) return `${opening}, ${ofApplications}.`;
  if (differences.length === 0) return `${opening}, the result is the same for every virtual machine.`;
  const slowed = slowedText(comparison);
  const also = slowed ? ` Also, ${slowed}.` : '';
  const staying = stillDownDifferenceText(comparison);
  if (staying !== null) return `${opening}, ${staying}.${also}`;
  const sums = { left: left.endedMs, right: right.endedMs };
  const isOpen = left.stillDown > 0;
  if (sums.left === sums.right)
    return `${opening}, ${isOpen ? `${machinesAreText(left.stillDown)} still down either way` : 'total downtime is the same'}, but ${slowed ?? `the result differs for ${formatQuantity(differences.length, 'virtual machine')}`}.`;
  const over = isOpen ? 'the virtual machines that are back' : 'all virtual machines';
  return `${opening}, there is ${gapText(sums)} downtime, summed over ${over}: ${downtimeText(sums.right)} instead of ${downtimeText(sums.left)}.${also}`;
};

export const refusedCountText = (count: number): string =>
  `${formatQuantity(count, 'action')} of the history ${count === 1 ? 'was' : 'were'} refused with this change.`;

export const stillDownText = ({ left, right }: Comparison): string | false =>
  left.stillDown + right.stillDown > 0 &&
  `Virtual machines still down at the end: ${formatCount(left.stillDown)} on the left, ${formatCount(right.stillDown)} on the right.`;

export const UNFAITHFUL = 'With this version, the history has another result than the console showed.';

/** Returns the caveats that a reader must know before relying on the result. */
export const comparisonCaveatsOf = (
  comparison: Comparison,
  names: Pair<string>,
  clock: ClockText,
): string[] => {
  const { left, right, until, isFaithful } = comparison;
  const last = Math.min(until, Math.max(left.endsAt, right.endsAt));
  const shorter = SIDES.find((side) => comparison[side].endsAt < last);
  return [
    right.refused.length > 0 && refusedCountText(right.refused.length),
    stillDownText(comparison),
    shorter !== undefined &&
      `“${names[shorter]}” ends at ${clock(comparison[shorter].endsAt)} and continues here without new actions.`,
    !isFaithful && UNFAITHFUL,
  ].filter((text) => text !== false);
};

export const savingVerdictOf = (saving: Saving): { status: 'good' | 'warning' | 'idle'; text: string } => {
  const { left, right, isContinued } = saving;
  if (right.isStillDown && !left.isStillDown) return { status: 'warning', text: 'Stays down' };
  if (right.isStillDown) return { status: 'idle', text: 'Saves nothing' };
  if (right.downtimeMs === 0 && (left.isStillDown || isContinued))
    return { status: 'good', text: 'Prevents it' };
  if (left.isStillDown) return { status: 'good', text: 'Comes back' };
  const saved = left.downtimeMs - right.downtimeMs;
  if (saved <= -SECOND)
    return { status: 'warning', text: isContinued ? 'Ends later' : `Adds ${formatDuration(-saved)}` };
  if (saved < (isContinued ? SECOND : 1)) return { status: 'idle', text: 'Saves nothing' };
  return { status: 'good', text: isContinued ? 'Ends sooner' : `Saves ${formatDuration(saved)}` };
};

const figuresText = ({ left, right }: Pair<MeasuredDowntime>): string => {
  if (left.isStillDown && right.isStillDown) return 'the virtual machine stays down either way';
  if (right.isStillDown)
    return `the virtual machine stays down; otherwise ${otherwiseText([left.downtimeMs])}`;
  if (left.isStillDown) return `the virtual machine does not stay down; ${otherwiseText([right.downtimeMs])}`;
  const [before, after] = [formatDuration(left.downtimeMs), formatDuration(right.downtimeMs)];
  if (right.downtimeMs === 0) return `no downtime instead of ${before}`;
  return before === after ? `still ${after} of downtime` : `${after} of downtime instead of ${before}`;
};

export const savingText = (saving: Saving): string =>
  `${figuresText(saving)}${saving.isCut ? ', counted until its next outage' : ''}.${saving.refused > 0 ? ` ${refusedCountText(saving.refused)}` : ''}`;
