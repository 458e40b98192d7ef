/** What the learner may know of a drill. */
import type { Attempt, LiveScore } from '../../domain/learn/attempt.ts';
import type { Debrief, ShownDrill, ShownRepair, Sitting } from '../../domain/learn/exercise.ts';
import { FNV_START, fold, mix } from '../../domain/text/text-hash.ts';
import type { SimMs } from '../../domain/units.ts';
import { judge } from '../../runs/drill/judge.ts';
import type { StoredEntry } from '../../runs/timeline/timeline.ts';
import { phaseOf } from './rules.ts';
import { playedIn, repairKey } from './steps.ts';

/** Mixed by their texts, and moved on by one place with each attempt. */
const questionsOf = ({ drill, turn, attempt }: Sitting): ShownDrill['questions'] =>
  drill.questions.map(({ text, points, answers }, question) => {
    const rank = (one: { text: string }) => mix(fold(text + one.text, FNV_START));
    const mixed = answers
      .map((one, answer) => ({ answer, text: one.text }))
      .toSorted((a, b) => rank(a) - rank(b));
    return {
      text,
      points,
      answers: mixed.map((_, i) => mixed[(i + turn) % mixed.length]),
      chosen: attempt.answers[question] ?? null,
    };
  });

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
    identity,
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
