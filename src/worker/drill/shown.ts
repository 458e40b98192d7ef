/** What the learner may know of a drill. */
import { answersInOrder } from '../../domain/learn/answer-order.ts';
import type { Attempt, LiveScore } from '../../domain/learn/attempt.ts';
import type { Debrief, ShownDrill, ShownRepair, Sitting } from '../../domain/learn/exercise.ts';
import type { SimMs } from '../../domain/units.ts';
import { judge } from '../../runs/drill/judge.ts';
import type { StoredEntry } from '../../runs/timeline/timeline.ts';
import { phaseOf } from './rules.ts';
import { playedIn, repairKey } from './steps.ts';

const questionsOf = ({ drill, turn, attempt }: Sitting): ShownDrill['questions'] =>
  drill.questions.map((question, place) => ({
    text: question.text,
    points: question.points,
    answers: answersInOrder(question, turn),
    chosen: attempt.answers[place] ?? null,
  }));

export const repairsOf = (sitting: Sitting, now: SimMs, entries: readonly StoredEntry[]): ShownRepair[] => {
  const requests = playedIn(sitting).repairs;
  return sitting.drill.repairs.map(({ id, text, takes }) => {
    const place = requests.findLastIndex(({ at, repair }) => repair === id && at <= now);
    const endsAt = place < 0 ? null : requests[place].at + takes;
    if (endsAt === null || endsAt > now) return { id, text, takes, endsAt, outcome: null };
    const hasHelped = entries.some(({ key }) => key === repairKey(place));
    return { id, text, takes, endsAt, outcome: hasHelped ? 'helped' : 'useless' };
  });
};

const debriefs = new WeakMap<Attempt, Debrief>();

const debriefOf = ({ drill, attempt }: Sitting): Debrief => {
  if (!debriefs.has(attempt))
    debriefs.set(attempt, { verdict: judge(drill, attempt), attempt, text: drill.debrief });
  return debriefs.get(attempt)!;
};

export const shownDrill = (
  sitting: Sitting,
  now: SimMs,
  entries: readonly StoredEntry[],
  live: LiveScore,
): ShownDrill => {
  const { kind, id, turn, resumesAt, drill, attempt } = sitting;
  const { identity, title, level, takes, story, task, takeoverMs } = drill;
  const phase = phaseOf(sitting, now);
  return {
    ...live,
    kind,
    id,
    turn,
    isRetry: resumesAt !== undefined,
    ...(sitting.learner !== undefined && { learner: sitting.learner }),
    identity,
    ...(drill.format && { format: drill.format }),
    title,
    level,
    takes,
    story,
    task,
    takeoverMs,
    phase,
    endMs: drill.scenario.untilMs,
    questions: questionsOf(sitting),
    hints: drill.hints.slice(0, attempt.hints),
    hintsLeft: drill.hints.length - attempt.hints,
    repairs: repairsOf(sitting, now, entries),
    debrief: phase === 'debrief' || phase === 'solution' ? debriefOf(sitting) : null,
  };
};
