/** Puts an attempt's moments, lanes and lost points into the words of the debrief. */
import {
  attemptDowntimeText,
  type DrillVerdict,
  type VerdictRow,
} from '../../simulation/domain/exercise/attempt.ts';
import {
  DANGEROUS_SCORE,
  FULL_SCORE,
  GUESS_PRICE,
  PASSING_SCORE,
  UNFINISHED_SCORE,
  type Drill,
} from '../../simulation/domain/exercise/drill.ts';
import type { Flag, LanePart, LaneStep, Review } from '../../simulation/domain/exercise/review.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { formatCount, formatQuantity } from '../../lib/format/format.ts';
import { sum } from '../../lib/format/numbers.ts';
import { inputText, explainedVerdict } from './costliest.ts';
import { downAtEndIn } from './figures.ts';
import { attemptLaneOf } from './lanes.ts';
import { momentsOf, type Moment, type Moments } from './moments.ts';
import { playSolution, type PlayedAttempt } from './play.ts';
import type { ComparedStep } from './steps-taken.ts';
import { comparedStepsOf } from './verdict.ts';
import { serviceLaneOf } from './disaster/lane.ts';

const MAX_FLAGS = 3;
const MAX_LOST = 4;

const isUseless = ({ kind, step }: Moment): boolean => kind === 'taken' && step.outcome === 'useless';

const flagOf = (moment: Moment, { fatal }: Moments): Flag => {
  const { kind, step, at, loss } = moment;
  const text = {
    taken: step.text,
    late: `${step.text}, too late`,
    values: `${step.text}, with other values`,
    missing: `Left out: ${step.text}`,
  }[kind];
  if (moment.note) return { at, text, note: moment.note };
  if (moment === fatal) return { at, text, note: 'This failed the drill.' };
  if (isUseless(moment)) return { at, text, note: `Not needed: −${GUESS_PRICE} points` };
  return { at, text, note: loss?.isFatal ? 'This fails the drill, too.' : 'This cost points.' };
};

const mistakeText = (moment: Moment): string => {
  if (moment.kind !== 'taken') return `You ${inputText(moment)}.`;
  if (moment.step.kind === 'repair' && isUseless(moment))
    return 'You requested a repair that was not needed.';
  return moment.loss?.text ?? 'You restarted something that was healthy.';
};

const isOpen = ({ attempt }: PlayedAttempt, question: number): boolean =>
  (attempt.answers[question] ?? null) === null;

const leadOf = (
  played: PlayedAttempt,
  { rows, passed, missed }: DrillVerdict,
  first?: Moment,
): Review['lead'] => {
  if (first) return { kind: 'mistake', text: mistakeText(first) };
  const row = rows.findIndex(({ kind, points, of }) => kind === 'question' && points < of);
  if (row >= 0)
    return {
      kind: 'answer',
      row,
      text: isOpen(played, row) ? 'You left a question open.' : 'You gave a wrong answer.',
    };
  if (passed) return { kind: 'result', text: 'You completed the task.' };
  return { kind: 'result', text: missed?.[0].reason ?? `You earned fewer than ${PASSING_SCORE} points.` };
};

const capText = ({ mistakes, missed }: DrillVerdict): string =>
  mistakes.some(({ dangerous }) => dangerous)
    ? `A dangerous mistake leaves ${DANGEROUS_SCORE} at most`
    : `Essential, so ${UNFINISHED_SCORE} at most: ${missed![0].text}`;

/** A limit that was kept earns points only in proportion to the goals or, in some drills, to the answers. */
const withheldText = ({ checks }: Drill, { run }: PlayedAttempt): string =>
  checks.some((check) => check.kind === 'goal' && run.criterionStatus(check).share < 1)
    ? 'Points for limits withheld, because a goal was missed'
    : 'Points for limits withheld, because an answer was wrong or missing';

/** The rows of a verdict begin with the questions, followed by the checks. */
const lostText = (drill: Drill, played: PlayedAttempt, { kind, text }: VerdictRow, row: number): string => {
  if (kind === 'question') return `${isOpen(played, row) ? 'Not answered' : 'Wrong answer'}: ${text}`;
  if (kind !== 'limit') return kind === 'goal' ? `Missed: ${text}` : text;
  const { share } = played.run.criterionStatus(drill.checks[row - drill.questions.length]);
  if (share === 1) return withheldText(drill, played);
  return `${share > 0 ? 'Exceeded' : 'Broken'}: ${text}`;
};

const lostOf = (drill: Drill, played: PlayedAttempt, verdict: DrillVerdict): Review['lost'] => {
  // The score stops at 0, so the deductions, which come last, cost only what is left.
  let left = FULL_SCORE;
  const rows = verdict.rows.flatMap((row, index) => {
    const points = row.kind === 'danger' ? 0 : Math.min(row.of - row.points, left);
    left -= points;
    const cap = points < -row.points ? ` (${-row.points} points, but the score stops at 0)` : '';
    return points > 0 ? { text: lostText(drill, played, row, index) + cap, points } : [];
  });
  const total = (some: Review['lost']) => sum(some.map(({ points }) => points));
  const all = [...Map.groupBy(rows, ({ text }) => text)]
    .map(([text, same]) => ({ text, points: total(same) }))
    .toSorted((a, b) => b.points - a.points);
  const caps = verdict.rows.flatMap(({ kind, points }) =>
    kind === 'danger' ? { text: capText(verdict), points: -points } : [],
  );
  const room = MAX_LOST - caps.length;
  if (all.length <= room) return [...all, ...caps];
  const others = all.slice(room - 1);
  return [
    ...all.slice(0, room - 1),
    { text: formatQuantity(others.length, 'other reason'), points: total(others) },
    ...caps,
  ];
};

/** Returns how long anything in a lane was down. The verdict's downtime differs, because it adds up the machines. */
const totalText = (parts: readonly LanePart[], stillDown = 0): string => {
  if (stillDown > 0) return `${formatCount(stillDown)} still down`;
  const ms = sum(parts.map(({ kind, from, to }) => (kind === 'slow' ? 0 : to - from)));
  if (ms >= SECOND) return `${attemptDowntimeText(ms)} down`;
  return parts.length > 0 ? '' : 'No outage';
};

const laneStep = ({ at, text, outcome }: ComparedStep): LaneStep => ({
  at,
  text: outcome === 'refused' ? `Refused: ${text}` : text,
});

export const reviewOf = (drill: Drill, played: PlayedAttempt): { verdict: DrillVerdict; review: Review } => {
  const steps = comparedStepsOf(drill, played);
  const moments = momentsOf(drill, played, steps);
  const { all, fatal, retry } = moments;
  const verdict = explainedVerdict(drill, played, moments);
  const chosen = [...new Set([all.at(0), fatal, ...all])].filter(Boolean).slice(0, MAX_FLAGS);
  const flagged = all.filter((moment) => chosen.includes(moment));
  const model = playSolution(drill, played.attempt.variant);
  const laneOf = ({ attempt, run }: PlayedAttempt, stillDown?: number) => {
    const names = verdict.services?.flatMap(({ name, runbook }) => (runbook.downtimeMs === null ? [] : name));
    if (names) return { lane: serviceLaneOf(run, names), limit: null };
    const { parts, limit } = attemptLaneOf(drill, attempt, downAtEndIn(model.run));
    return { lane: { total: totalText(parts, stillDown), parts }, limit };
  };
  const own = laneOf(played, verdict.stillDown);
  const review: Review = {
    lead: leadOf(played, verdict, all.at(0)),
    flags: flagged.map((moment) => flagOf(moment, moments)),
    retryAt: retry?.at ?? null,
    own: {
      ...own.lane,
      steps: steps.filter((one) => flagged.every(({ step }) => step.input !== one.input)).map(laneStep),
    },
    solution: {
      ...laneOf(model, verdict.parStillDown).lane,
      steps: comparedStepsOf(drill, model).map(laneStep),
    },
    limit: own.limit,
    lost: lostOf(drill, played, verdict),
  };
  return { verdict, review };
};
