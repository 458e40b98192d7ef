/** Scores a finished attempt, and gives the reasons. */
import type { DrillVerdict } from '../../simulation/domain/exercise/attempt.ts';
import { PASSING_SCORE, type Check, type Drill } from '../../simulation/domain/exercise/drill.ts';
import { repairIn } from '../../simulation/domain/exercise/repairs.ts';
import type { ActiveFault } from '../../simulation/domain/records/management.ts';
import { timeText } from '../../simulation/domain/text/clock-text.ts';
import { DAY, type SimMs } from '../../simulation/domain/units.ts';
import { dangerousAnswers, questionParts } from './answers.ts';
import { faultText, missedEssentialsIn } from './essentials.ts';
import { applicationsDownIn, downtimeBesides, withDrillFigures, downAtEndIn } from './figures.ts';
import { learnerInputOf, playSolution, type PlayedAttempt } from './play.ts';
import { criterionProgressOf } from './progress.ts';
import { endOfRepair } from './repair-outcome.ts';
import type { DrillRun } from './run.ts';
import { capped, scoreRowsOf, scoreOf, type ChargedCounts, type ScorePart } from './score.ts';
import { shownStep, stepsTaken, type ComparedStep } from './steps-taken.ts';
import { encryptedDataIn } from './encrypted-data.ts';
import { comparedServicesOf } from './disaster/services.ts';

const MAX_MISTAKES = 2;

const OUTCOMES = {
  goal: ['Not reached.', 'Partly reached.', 'Reached.'],
  limit: ['Broken.', 'Exceeded.', 'Kept.'],
} as const;

const checkPart = (run: DrillRun, check: Check): ScorePart => {
  const status = run.criterionStatus(check);
  const { share } = status;
  const outcome = OUTCOMES[check.kind][Math.ceil(share) + Math.floor(share)];
  const progress = criterionProgressOf(run, check, status, true);
  const reason = progress === '' ? outcome : `${outcome} ${progress}.`;
  return { kind: check.kind, text: check.text, of: check.points, share, reason };
};

const repairsOf = (drill: Drill, { attempt, run }: PlayedAttempt): DrillVerdict['repairs'] =>
  learnerInputOf(drill, attempt).repairs.map(({ repair }, index) => ({
    text: repairIn(drill, repair)!.text,
    outcome: endOfRepair(drill, run, index) ?? 'late',
  }));

/** The mistakes that a run shows, the most important one first. */
const mistakesIn = ({ mistakes }: Drill, { attempt, run }: PlayedAttempt): Drill['mistakes'] =>
  mistakes.filter(
    (one) => (one.variants?.includes(attempt.variant) ?? true) && run.criterionStatus(one).share === 1,
  );

export const chargedIn = (drill: Drill, played: PlayedAttempt): ChargedCounts => ({
  hints: Math.max(0, played.attempt.hints),
  repairs: repairsOf(drill, played).filter(({ outcome }) => outcome === 'useless').length,
  restarts: played.run.needless.size,
});

/**
 * Returns the mistakes that the debrief shows, dangerous ones first. A dangerous one is always shown, even if it did no
 * harm. The others are dropped if every check is met, because an unusual solution is no mistake.
 */
const feedbackOf = (drill: Drill, played: PlayedAttempt, meetsAll: boolean): DrillVerdict['mistakes'] => {
  const solution = playSolution(drill, played.attempt.variant).run;
  const made = mistakesIn(drill, played).map(({ title, feedback, dangerous }) => ({
    title,
    feedback: withDrillFigures(feedback, played.run, solution),
    ...(dangerous && { dangerous }),
  }));
  const dangers = [...made.filter(({ dangerous }) => dangerous), ...dangerousAnswers(drill, played.attempt)];
  const others = meetsAll ? [] : made.filter(({ dangerous }) => !dangerous);
  return [...dangers, ...others].slice(0, Math.max(MAX_MISTAKES, dangers.length));
};

export const whenText = ({ world }: DrillRun, at: SimMs): string => {
  const { startsAt } = world.datacenter;
  const day = new Date(Date.parse(`${startsAt}Z`) + at).toLocaleDateString('en', {
    weekday: 'long',
    timeZone: 'UTC',
  });
  return `${world.now > DAY ? `on ${day} at` : 'at'} ${timeText(startsAt, at)}`;
};

/**
 * Describes the faults still active. A learner cannot inject faults, so all were hidden. Those added after the takeover
 * are marked.
 */
const remainingIn = ({ takeoverMs }: Drill, run: DrillRun): string[] => {
  const { world } = run;
  const sentenceOf = (one: ActiveFault): string =>
    one.since > takeoverMs
      ? `The drill added a fault ${whenText(run, one.since)}, after you took over: ${faultText(run, one)}`
      : faultText(run, one);
  return [...Map.groupBy(Object.values(world.faults), sentenceOf)].map(([sentence, { length }]) =>
    length > 1 ? `${sentence}, ${length === 2 ? 'twice' : `${length} times`}.` : `${sentence}.`,
  );
};

export const comparedStepsOf = (drill: Drill, played: PlayedAttempt): ComparedStep[] =>
  stepsTaken(drill, played, repairsOf(drill, played));

/** Returns the verdict without the costliest moment, which takes many replays; `explainedVerdict` adds it. */
export const drillVerdictOf = (drill: Drill, played: PlayedAttempt): DrillVerdict => {
  const { attempt, run } = played;
  const variant = drill.variants[attempt.variant];
  const solution = playSolution(drill, attempt.variant).run;
  const checks = drill.checks.map((check) => checkPart(run, check));
  const questions = questionParts(drill, attempt);
  const meetsAll = checks.every(({ share }) => share === 1);
  const mistakes = feedbackOf(drill, played, meetsAll);
  const earned = scoreRowsOf([...questions, ...checks], chargedIn(drill, played));
  const missed = missedEssentialsIn(drill, played, checks);
  const rows = capped(earned, {
    isDangerous: mistakes.some(({ dangerous }) => dangerous),
    isUnfinished: missed.length > 0,
  });
  const score = scoreOf(rows);
  const remaining = [...remainingIn(drill, run), ...encryptedDataIn(drill, played)];
  // A virtual machine may stay down if the solution leaves it down too.
  const excused = downAtEndIn(solution);
  const [own, par] = [run, solution].map((one) => downtimeBesides(one, excused));
  const applications = applicationsDownIn(run);
  return {
    score,
    passed: score >= PASSING_SCORE,
    ...(missed.length > 0 && { missed }),
    // Includes `news`, the text that a call to the other side gives. A learner who did not call has not seen it, and
    // other texts may build on it.
    cause: [variant.name, variant.news].filter(Boolean).join('\n\n'),
    rows,
    mistakes,
    ...(remaining.length > 0 && { remaining }),
    costliest: null,
    downtimeMs: own.ms,
    parMs: par.ms,
    ...(own.stillDown > 0 && { stillDown: own.stillDown }),
    ...(par.stillDown > 0 && { parStillDown: par.stillDown }),
    ...(applications.length > 0 && { applications }),
    ...(drill.disaster && { services: comparedServicesOf(run, solution) }),
    repairs: repairsOf(drill, played),
    steps: comparedStepsOf(drill, played).map(shownStep),
    solution: variant.steps,
    ...(variant.alternatives && { alternatives: variant.alternatives.map(({ steps }) => steps) }),
  };
};
