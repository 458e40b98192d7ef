/**
 * Finds the essential conditions that an attempt missed. Points measure how well the task was done, while these
 * conditions decide whether it was done at all.
 */
import { FAULT_CATALOGUE } from '../../simulation/domain/faults.ts';
import type { MissedCondition } from '../../simulation/domain/exercise/attempt.ts';
import { ESSENTIALS, type Drill } from '../../simulation/domain/exercise/drill.ts';
import { causeOf } from '../../simulation/domain/outages/causes.ts';
import { faultSubject } from '../../simulation/domain/outages/event-text.ts';
import type { ActiveFault } from '../../simulation/domain/records/management.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { eventOf } from '../../simulation/engine/kernel/history.ts';
import { formatCount, formatQuantity } from '../../lib/format/format.ts';
import { sum } from '../../lib/format/numbers.ts';
import { questionParts } from './answers.ts';
import { causesLeftIn, type Harm } from './harm/handover.ts';
import {
  allowedBy,
  harmsAfterDisasterIn,
  harmsIn,
  describeHarms,
  lastingHarmsIn,
  harmsToSparedIn,
} from './harm/harms.ts';
import { playSolution, type PlayedAttempt } from './play.ts';
import type { DrillRun } from './run.ts';
import type { ScorePart } from './score.ts';

const MAX_LISTED = 3;

export const faultText = ({ world }: DrillRun, { fault, because }: ActiveFault): string => {
  const began = eventOf(world.history, because);
  // Falls back on the catalog's label if the event log has already dropped the fault's event.
  return began?.kind === 'faultInjected'
    ? causeOf([began], nameIn(world))!.sentence
    : `${FAULT_CATALOGUE[fault.kind].label}: ${faultSubject(fault, nameIn(world))}`;
};

/**
 * Returns what `find` reports for the learner's run, minus what `allowed` reports for the solution or an alternative:
 * the task demands or allows those. An alternative is played only while findings remain.
 */
const unexcused = <T extends { id: string }>(
  drill: Drill,
  { attempt: { variant }, run }: { attempt: { variant: number }; run: DrillRun },
  find: (run: DrillRun) => T[],
  allowed: (solution: DrillRun) => { id: string }[] = find,
): T[] => {
  let found = find(run);
  for (const way of [drill.variants[variant], ...(drill.variants[variant].alternatives ?? [])]) {
    if (found.length === 0) break;
    const excused = new Set(allowed(playSolution(drill, variant, way).run).map(({ id }) => id));
    found = found.filter(({ id }) => !excused.has(id));
  }
  return found;
};

/** Only a drill with a fault to find offers evidence, so only such a drill can demand it. */
export const needsEvidence = ({ seat, repairs, disaster }: Drill): boolean =>
  !disaster && (seat !== undefined || repairs.length > 0);

const ofAnswers = (drill: Drill, { attempt }: PlayedAttempt): string[] => {
  const open = drill.questions.filter((_, index) => (attempt.answers[index] ?? null) === null).length;
  if (open > 0) return [`${formatQuantity(open, 'question was', 'questions were')} not answered.`];
  const parts = questionParts(drill, attempt);
  const [earned, all] = [sum(parts.map(({ of, share }) => of * share)), sum(parts.map(({ of }) => of))];
  return 2 * earned < all ? [`You earned ${earned} of ${formatQuantity(all, 'point')}.`] : [];
};

const missedFor = (text: string, reasons: readonly string[]): MissedCondition[] => {
  const more = reasons.length > MAX_LISTED ? ` And ${formatCount(reasons.length - MAX_LISTED)} more.` : '';
  return reasons.length === 0 ? [] : [{ text, reason: reasons.slice(0, MAX_LISTED).join(' ') + more }];
};

/**
 * Returns the guesses: drastic actions, such as forcing quorum, that the learner took before getting the result of a
 * ping, call or management controller check that would justify them.
 * Empty if the drill does not demand evidence.
 */
export const guessesIn = (drill: Drill, played: PlayedAttempt): Harm[] =>
  needsEvidence(drill) ? unexcused(drill, played, ({ guesses }) => [...guesses.values()]) : [];

/**
 * Returns the guesses and the lasting harm of a running attempt that no variant excuses. Harm is left out while the
 * learner is cut off, and cannot see it.
 */
export const certainLapsesIn = (drill: Drill, run: DrillRun): Harm[] => {
  const guesses = (one: DrillRun) => (needsEvidence(drill) ? [...one.guesses.values()] : []);
  const allowed = (solution: DrillRun) => [...guesses(solution), ...allowedBy(solution)];
  return drill.variants.reduce(
    (found, _, variant) => unexcused(drill, { attempt: { variant }, run }, () => found, allowed),
    [...guesses(run), ...(run.isCutOff ? [] : (drill.disaster ? harmsToSparedIn : lastingHarmsIn)(run))],
  );
};

/** Returns the faults that the learner left unrepaired (`causes`) and the harm done, apart from what a solution excuses. */
export const lapsesIn = (drill: Drill, played: PlayedAttempt): Record<'causes' | 'harms', Harm[]> => ({
  causes: unexcused(drill, played, causesLeftIn).map((one) => ({
    id: one.id,
    text: `Not repaired: ${faultText(played.run, one)}.`,
  })),
  harms: unexcused(
    drill,
    played,
    (run) => (drill.disaster ? harmsAfterDisasterIn(run, drill.disaster) : harmsIn(run)),
    allowedBy,
  ),
});

/**
 * Returns the missed essential conditions, each with its reason. `checks` holds the score of each of the drill's
 * checks, in the same order.
 */
export const missedEssentialsIn = (
  drill: Drill,
  played: PlayedAttempt,
  checks: readonly ScorePart[],
): MissedCondition[] => {
  const { causes, harms } = lapsesIn(drill, played);
  return [
    ...checks
      .filter(({ share }, index) => drill.checks[index].essential && share < 1)
      .map(({ text, reason }) => ({ text, reason })),
    ...missedFor(ESSENTIALS.evidence, describeHarms(guessesIn(drill, played))),
    ...missedFor(ESSENTIALS.cause, describeHarms(causes)),
    ...missedFor(drill.disaster?.runbook ? ESSENTIALS.spared : ESSENTIALS.harm, describeHarms(harms)),
    ...missedFor(ESSENTIALS.answers(drill.questions.length), ofAnswers(drill, played)),
  ];
};
