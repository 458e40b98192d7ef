/** Where a learner left the solution, as far as that can matter for one outage. Each text states only what was done. */
import { SECOND, type SimMs } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';
import type { ComparedStep } from './steps-taken.ts';

/** Nobody keeps the times of the solution, so a shorter delay says less than another step or other values. */
const NOTABLE_DELAY = 30 * SECOND;

/** `parEndedAt` is null if the solution prevents the outage. `when` puts a time into words. */
type Outage = { beganAt: SimMs; endedAt: SimMs; parEndedAt: SimMs | null; when: (at: SimMs) => string };
type Pair = { wanted: ComparedStep; taken: ComparedStep; delay: SimMs };
type Moment = { at: SimMs; text: string };

const counts = ({ kind, outcome }: ComparedStep): boolean => kind !== 'evidence' && outcome !== 'refused';

/** The most telling come first, which among the pairs is the longest delay. */
const matched = (steps: readonly ComparedStep[], solution: readonly ComparedStep[]) => {
  const added = steps.filter(counts);
  const missing: ComparedStep[] = [];
  const pairs: Pair[] = [];
  for (const wanted of solution.filter(counts)) {
    const place = added.findIndex(({ text }) => text === wanted.text);
    const taken = place < 0 ? undefined : added.splice(place, 1)[0];
    if (taken) pairs.push({ wanted, taken, delay: taken.at - wanted.at });
    else missing.push(wanted);
  }
  // Another action on the same object may have served as well.
  const isReplaced = (step: ComparedStep) => Number(added.some((one) => one.object === step.object));
  missing.sort((a, b) => isReplaced(a) - isReplaced(b));
  return { added, missing, pairs: pairs.toSorted((a, b) => b.delay - a.delay) };
};

/** Any host with room will do as a target, so that is no difference to speak of. */
const hasOtherValues = ({ wanted, taken }: Pair): boolean =>
  taken.details !== wanted.details && !(taken.details === undefined ? wanted : taken).hasTarget;

export const departureOf = (
  steps: readonly ComparedStep[],
  solution: readonly ComparedStep[],
  { beganAt, endedAt, parEndedAt, when }: Outage,
): Moment | null => {
  const { added, missing, pairs } = matched(steps, solution);
  // Later steps of the solution neither prevented nor shortened the outage.
  const matters = ({ at }: ComparedStep) => at <= (parEndedAt ?? beganAt);
  const due = pairs.filter(({ wanted }) => matters(wanted));
  const extras = added.filter(({ at }) => at <= endedAt);
  const extra = extras.find((one) => !missing.some((step) => one.object === step.object));
  const did = ({ kind, text }: ComparedStep) => `you ${kind === 'repair' ? 'requested' : 'chose'} "${text}"`;
  const taking = (step: ComparedStep, rest: string) => ({
    at: step.at,
    text: `${when(step.at)}, ${did(step)}${rest}.`,
  });

  const leftOut = (step?: ComparedStep) => {
    if (!step) return undefined;
    const other =
      extras.find((one) => one.label === step.label) ??
      extras.find((one) => one.object === step.object) ??
      extra;
    const instead = other ? ` Instead, ${did(other)} ${when(other.at)}.` : '';
    return {
      at: step.at,
      text: `${when(step.at)}, the solution has a step that you left out: "${step.text}".${instead}`,
    };
  };
  const timed = (pair?: Pair) =>
    pair &&
    taking(
      pair.taken,
      `, ${formatDuration(Math.abs(pair.delay))} ${pair.delay > 0 ? 'later' : 'earlier'} than the solution`,
    );
  const valued = (pair?: Pair) =>
    pair &&
    taking(pair.taken, ` with other values than the solution: ${pair.taken.details ?? 'the defaults'}`);

  return (
    leftOut(missing.find(matters)) ??
    timed(
      due.find(
        ({ taken, delay }) => taken.at > beganAt && delay >= (parEndedAt === null ? 1 : NOTABLE_DELAY),
      ),
    ) ??
    valued(due.find(hasOtherValues)) ??
    (extra && taking(extra, ', which the solution does not need')) ??
    leftOut(missing.find(({ at }) => at <= endedAt)) ??
    timed(pairs.find(({ delay }) => delay > 0) ?? pairs.findLast(({ delay }) => delay < 0)) ??
    null
  );
};
