/** Where a learner left the solution, as far as that can matter for one outage. Each text states only what was done. */
import type { TakenStep } from '../../domain/learn/attempt.ts';
import { SECOND, type SimMs } from '../../domain/units.ts';
import { formatDuration } from '../../format/format.ts';

/** Nobody keeps the times of the solution, so a shorter delay says less than another step or other values. */
const NOTABLE_DELAY = 30 * SECOND;

/** `parEndedAt` is null if the solution prevents the outage. `when` puts a time into words. */
type Outage = { beganAt: SimMs; endedAt: SimMs; parEndedAt: SimMs | null; when: (at: SimMs) => string };
type Pair = { wanted: TakenStep; taken: TakenStep; delay: SimMs };
type Moment = { at: SimMs; text: string };

const counts = ({ kind, outcome }: TakenStep): boolean => kind !== 'evidence' && outcome !== 'refused';

const labelOf = ({ text }: TakenStep): string => text.split(': ')[0];
const objectOf = ({ text }: TakenStep): string => text.split(': ').at(-1)!;

/** The most telling come first, which among the pairs is the longest delay. */
const matched = (steps: readonly TakenStep[], solution: readonly TakenStep[]) => {
  const added = steps.filter(counts);
  const missing: TakenStep[] = [];
  const pairs: Pair[] = [];
  for (const wanted of solution.filter(counts)) {
    const place = added.findIndex(({ text }) => text === wanted.text);
    const taken = place < 0 ? undefined : added.splice(place, 1)[0];
    if (taken) pairs.push({ wanted, taken, delay: taken.at - wanted.at });
    else missing.push(wanted);
  }
  // Another action on the same object may have served as well.
  const isReplaced = (step: TakenStep) => Number(added.some((one) => objectOf(one) === objectOf(step)));
  missing.sort((a, b) => isReplaced(a) - isReplaced(b));
  return { added, missing, pairs: pairs.toSorted((a, b) => b.delay - a.delay) };
};

/** Any host with room will do as a target, so that is no difference to speak of. */
const hasOtherValues = ({ wanted, taken }: Pair): boolean =>
  taken.details !== wanted.details && !(taken.details ?? wanted.details)!.startsWith('to ');

export const departureOf = (
  steps: readonly TakenStep[],
  solution: readonly TakenStep[],
  { beganAt, endedAt, parEndedAt, when }: Outage,
): Moment | null => {
  const { added, missing, pairs } = matched(steps, solution);
  // Later steps of the solution neither prevented nor shortened the outage.
  const matters = ({ at }: TakenStep) => at <= (parEndedAt ?? beganAt);
  const due = pairs.filter(({ wanted }) => matters(wanted));
  const extras = added.filter(({ at }) => at <= endedAt);
  const extra = extras.find((one) => !missing.some((step) => objectOf(one) === objectOf(step)));
  const did = ({ kind, text }: TakenStep) => `you ${kind === 'repair' ? 'requested' : 'chose'} "${text}"`;
  const taking = (step: TakenStep, rest: string) => ({
    at: step.at,
    text: `${when(step.at)}, ${did(step)}${rest}.`,
  });

  const leftOut = (step?: TakenStep) => {
    if (!step) return undefined;
    const other =
      extras.find((one) => labelOf(one) === labelOf(step)) ??
      extras.find((one) => objectOf(one) === objectOf(step)) ??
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
