/**
 * Works out the outlook of a running attempt. It states only what holds whichever variant is being played, so that it
 * reveals no cause.
 */
import type { LiveScore } from '../../simulation/domain/exercise/attempt.ts';
import { PASSING_SCORE, type Check, type Drill } from '../../simulation/domain/exercise/drill.ts';
import type { LimitBar, DrillForecast, SpentCount } from '../../simulation/domain/exercise/drill-forecast.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { findingsOf } from '../../simulation/replay/conditions/unmet.ts';
import { upperLimitOf } from '../../simulation/scenario/schema/comparison.ts';
import { isMetForGood } from './criterion-status.ts';
import { certainLapsesIn } from './essentials.ts';
import { missedText } from './losses.ts';
import type { DrillRun } from './run.ts';
import { waitIn } from './disaster/wait.ts';

const NUMBERS = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const UNITS: Partial<Record<string, SimMs>> = { s: SECOND, m: MINUTE, h: HOUR };
const DURATION = /\b(\d+|[a-z]+)\s(?:more\s)?(s|seconds?|min|minutes?|h|hours?)\b/g;

/** Whether an author's text names this duration, as in "10 s", "five minutes" or "20 more minutes". */
const names = (text: string, ms: SimMs): boolean =>
  [...text.toLowerCase().matchAll(DURATION)].some(
    ([, amount, unit]) => (Number(amount) || NUMBERS.indexOf(amount)) * UNITS[unit[0]]! === ms,
  );

export const limitBarOf = (run: DrillRun, check: Check): LimitBar | null => {
  if (check.kind !== 'limit' || check.quiet) return null;
  const bars = run
    .criterionStatus(check)
    .findings.filter(({ field }) => field === 'downtime' || field === 'longest')
    .map(({ found, expected }) => ({ usedMs: Number(found), limitMs: upperLimitOf(String(expected)) }))
    .filter(({ limitMs }) => limitMs > 0 && names(check.text, limitMs));
  return bars.toSorted((a, b) => b.usedMs / b.limitMs - a.usedMs / a.limitMs).at(0) ?? null;
};

const spentOf = ({ world, tally }: DrillRun, { essential, quiet, when, conditions, text }: Check) => {
  if (!essential || quiet || when === 'once' || (typeof when === 'number' && world.now >= when)) return [];
  return conditions.flatMap((condition): SpentCount | [] => {
    if (!('used' in condition || 'steps' in condition)) return [];
    const { used = null, with: values = {} } = 'used' in condition ? condition : {};
    // The values of a repair are the fault that it heals, which the learner does not know.
    if (used === 'healFault' && Object.keys(values).length > 0) return [];
    const [{ found, expected }] = findingsOf(world, tally, condition);
    return Number(found) >= upperLimitOf(String(expected)) ? { text, action: used, with: values } : [];
  });
};

/** The dangerous mistakes and the harm that nothing can undo. What they did beyond a cut-off seat is not known. */
const doneForGood = (drill: Drill, run: DrillRun): string[] => [
  ...certainLapsesIn(drill, run).map(({ text }) => text),
  ...drill.mistakes
    .filter((one) => one.dangerous && one.variants === null && !run.isCutOff)
    .filter((one) => isMetForGood(one, run.criterionStatus(one), run.world.now))
    .map(({ title }) => `${title}.`),
];

/** `shown` is the run that the console shows, which differs from `run` while the learner is cut off. */
export const drillForecastOf = (
  drill: Drill,
  run: DrillRun,
  shown: DrillRun,
  { score }: LiveScore,
): DrillForecast => {
  const broken = drill.checks.find((check) => check.essential && shown.criterionStatus(check).ceiling < 1);
  const lost =
    (broken && missedText(broken)) ??
    doneForGood(drill, run).at(0) ??
    (score < PASSING_SCORE ? `You have lost too many points to reach ${PASSING_SCORE}.` : null);
  return {
    lost,
    possible: lost === null ? score : null,
    bars: drill.checks.map((check) => limitBarOf(shown, check)),
    spent: drill.checks.flatMap((check) => spentOf(run, check)),
    ...(drill.disaster && { skip: waitIn(drill, run) }),
  };
};
