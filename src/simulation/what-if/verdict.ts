/** Says which side of a comparison did better, by the gravest difference between them. */
import { amountText } from '../domain/business-figures/amount-text.ts';
import type { Comparison, Pair, Verdict } from '../domain/replay/comparison.ts';
import { isRealGap, NOISE, savedMsOf } from '../domain/replay/real-gap.ts';
import { stillDownOf } from '../domain/replay/still-down.ts';
import { formatCount, formatDuration, formatPercent, formatQuantity } from '../../lib/format/format.ts';
import { comparableIn, type MeasuredRun } from './measured-run.ts';
import { workLossText, worseBy } from './report/losses.ts';

type Found = Omit<Comparison, 'verdict' | 'widestGapAt' | 'isFaithful'>;
type Judge = (found: Found, runs: Pair<MeasuredRun>) => Verdict | null;

const outcomeOf = (gain: number) => (gain > 0 ? 'better' : 'worse');
const lessOrMore = (gain: number) => (gain > 0 ? 'less' : 'more');
const machinesAre = (count: number, more = '') =>
  formatQuantity(count, `${more}virtual machine is`, `${more}virtual machines are`);

const byMachinesLeftDown: Judge = ({ left, differences }) => {
  const { lost, saved } = stillDownOf(differences);
  if (lost.length + saved.length === 0) return null;
  if (lost.length === 0)
    return {
      outcome: 'better',
      sentence: `${machinesAre(saved.length)} available instead of staying down.`,
      brief: `${formatCount(saved.length)} fewer left down`,
    };
  const others = saved.length > 0 ? `, in place of ${formatQuantity(saved.length, 'other')}` : '';
  return {
    outcome: saved.length === lost.length ? 'mixed' : outcomeOf(saved.length - lost.length),
    sentence: `${machinesAre(lost.length, !others && left.stillDown > 0 ? 'more ' : '')} still down at the end${others}.`,
    brief: `${formatCount(lost.length)} ${others ? 'other' : 'more'} left down`,
  };
};

const byLostWork: Judge = (_, runs) => {
  const [left, right] = [runs.left, runs.right].map((it) => it.worstLoss ?? { workLostMs: 0, logs: 0 });
  const isReal = isRealGap(left.workLostMs, right.workLostMs, NOISE.ms);
  const gain = worseBy(left, isReal ? right : { ...right, workLostMs: left.workLostMs });
  if (gain === 0) return null;
  const [before, after] = [left, right].map((loss) => workLossText(loss) || 'no work');
  return {
    outcome: outcomeOf(gain),
    sentence: `The worst loss is ${after} instead of ${before}.`,
    brief: `${gain > 0 ? 'Less' : 'More'} work lost`,
  };
};

/** People can wait while all machines run, and an application can be down while its nodes are up. */
const byOpenEnd: Judge = ({ left, right, measure }) => {
  if (left.bar.isOpen === right.bar.isOpen) return null;
  const [over, open] =
    measure === 'wait'
      ? ['People work again instead of still waiting.', 'People are still waiting at the end.']
      : ['An application is available instead of staying down.', 'An application is still down at the end.'];
  return left.bar.isOpen
    ? { outcome: 'better', sentence: over, brief: 'Ends the outage' }
    : { outcome: 'worse', sentence: open, brief: 'The outage does not end' };
};

/** Returns the sentence and the brief form of a real difference in time. */
const timeTexts = ({ measure, right }: Found, savedMs: number): [string, string] => {
  const [time, isNone] = [formatDuration(Math.abs(savedMs)), right.bar.ms === 0];
  const brief = `${time} ${lessOrMore(savedMs)}`;
  if (measure === 'wait')
    return isNone
      ? ['People do not wait at all', 'No waiting']
      : [`People wait ${time} ${savedMs > 0 ? 'less' : 'longer'}`, brief];
  return [`The longest downtime is ${time} ${savedMs > 0 ? 'shorter' : 'longer'}`, brief];
};

const byTimeAndMoney: Judge = (found) => {
  const { left, right, currency } = found;
  const savedMs = savedMsOf(found);
  const [before, after] = [left.cost ?? 0, right.cost ?? 0];
  const saved = isRealGap(before, after, NOISE.cost) ? before - after : 0;
  if (savedMs === 0 && saved === 0) return null;
  const outcome = savedMs * saved < 0 ? 'mixed' : outcomeOf(savedMs || saved);
  const money = `${amountText(Math.abs(saved), currency)} ${lessOrMore(saved)}`;
  const what = left.bar.ms + right.bar.ms > 0 ? 'The outage' : 'Slow work';
  if (savedMs === 0) return { outcome, sentence: `${what} costs ${money}.`, brief: money };
  const [sentence, brief] = timeTexts(found, savedMs);
  if (saved === 0) return { outcome, sentence: `${sentence}.`, brief };
  return {
    outcome,
    sentence: `${sentence}, ${outcome === 'mixed' ? 'but' : 'and'} the outage costs ${money}.`,
    brief: `${brief}, ${money}`,
  };
};

/** The longest downtime does not show how many machines it befell. A shorter outage than the noise does not count. */
const byMachinesHit: Judge = ({ measure }, runs) => {
  const { left, right } = comparableIn(runs);
  const count = (all: typeof left) => all.filter(({ ms }) => ms >= NOISE.ms).length;
  const gain = count(left) - count(right);
  const longer = (own: typeof left, others: typeof left) => {
    const times = new Map(others.map(({ name, ms }) => [name, ms]));
    return own.some(({ name, ms }) => ms - (times.get(name) ?? 0) >= NOISE.ms);
  };
  if (measure === 'wait' || gain === 0 || !(gain > 0 ? longer(left, right) : longer(right, left)))
    return null;
  const fewer = gain > 0 ? 'fewer' : 'more';
  return {
    outcome: outcomeOf(gain),
    sentence: `${machinesAre(Math.abs(gain), `${fewer} `)} interrupted.`,
    brief: `${formatCount(Math.abs(gain))} ${fewer} interrupted`,
  };
};

const bySlowness: Judge = ({ differences }) => {
  const gain = differences.reduce(
    (sum, { left, right }) =>
      sum + Number(left.slowdown !== undefined) - Number(right.slowdown !== undefined),
    0,
  );
  if (gain === 0) return null;
  const fewer = gain > 0 ? 'fewer' : 'more';
  return {
    outcome: outcomeOf(gain),
    sentence: `${machinesAre(Math.abs(gain), `${fewer} `)} too slow at the end.`,
    brief: `${formatCount(Math.abs(gain))} ${fewer} too slow`,
  };
};

const noDifference = ({ left, right, measure }: Found): Verdict => {
  const same = (sentence: string, brief: string): Verdict => ({ outcome: 'same', sentence, brief });
  if (left.stillDown > 0 && measure === 'downtime')
    return same(
      `No real difference: ${machinesAre(left.stillDown)} still down either way.`,
      'Still down either way',
    );
  if (left.downtimeMs + right.downtimeMs + left.bar.ms + right.bar.ms === 0)
    return same('No virtual machine is down on either side.', 'No outage either way');
  const isWide = Math.abs(left.bar.ms - right.bar.ms) >= NOISE.ms;
  const limit = isWide ? formatPercent(NOISE.share) : formatDuration(NOISE.ms);
  return same(
    `No real difference: the ${measure === 'wait' ? 'waits' : 'longest downtimes'} differ by under ${limit}.`,
    `No real difference (under ${limit})`,
  );
};

const JUDGES = [byMachinesLeftDown, byLostWork, byOpenEnd, byTimeAndMoney, byMachinesHit, bySlowness];

export const comparisonVerdictOf = (found: Found, runs: Pair<MeasuredRun>): Verdict =>
  JUDGES.reduce<Verdict | null>((verdict, judge) => verdict ?? judge(found, runs), null) ??
  noDifference(found);
