/** The files that a class of eight hands in, for screens and pictures. */
import { newAttempt, type Attempt } from '../src/simulation/domain/exercise/attempt.ts';
import type { Drill } from '../src/simulation/domain/exercise/drill.ts';
import { SCORING } from '../src/learn/model/result.ts';
import { judge, solutionAttemptOf } from '../src/learn/drill/judge.ts';
import { bundledDrill } from '../src/learn/drill/testing/drills.ts';
import { writeHandIn } from '../src/learn/trainer/hand-in.ts';

const NAMES = [
  'Ada Brandt',
  'Ben Okafor',
  'Cleo Marsh',
  'Dan Ito',
  'Eva Novak',
  'Finn Berg',
  'Gita Rao',
  'Hugo Silva',
];
/** The places of those who pass every drill. */
const READY = [0, 2, 5];
const DRILLS = ['bring-a-host-back', 'sql-is-unreachable', 'the-file-server-froze', 'two-interruptions'];

/** Each learner acts a millisecond later than the one before, or the check would find them the same. */
const attemptOf = (drill: Drill, learner: number, way: number): Attempt => {
  const solved = solutionAttemptOf(drill, 0);
  if (way === 0) return { ...newAttempt(0), finishedAt: solved.finishedAt };
  const later = <Step extends { at: number }>(step: Step) => ({ ...step, at: step.at + learner });
  return {
    ...solved,
    actions: solved.actions.map(later),
    repairs: solved.repairs.map(later),
    evidence: (solved.evidence ?? []).map(later),
    answers: solved.answers.map((right, place) => (way < 3 && place === 0 ? Number(right === 0) : right)),
    hints: Number(way === 3),
    finishedAt: solved.finishedAt! + learner,
  };
};

export const classFiles = (): Record<string, string> => {
  const drills = DRILLS.map((id) => bundledDrill(id));
  const fileOf = (learner: string, place: number) => {
    const done = place === 3 ? 'watched' : 'completed';
    const worked = drills.map((drill, column) => {
      const { identity, title } = drill;
      const attempt = attemptOf(
        drill,
        place,
        READY.includes(place) ? 3 + ((place + column) % 3) : (place + 3 * column + 4) % 7,
      );
      const result = {
        item: identity,
        drill: { identity, title },
        score: judge(drill, attempt).score,
        scoring: SCORING,
        attempt,
      };
      return { kind: 'drill' as const, title, attempts: place + column > 9 ? [] : [result] };
    });
    const items = [{ kind: 'lesson', title: 'What a cluster is', done, attempts: [] } as const, ...worked];
    return JSON.stringify(
      writeHandIn({ learner, agenda: 'Monday afternoon', savedAt: '2026-03-02T15:00:00Z', items }).file,
    );
  };
  return Object.fromEntries(NAMES.map((name, place) => [`${name}.json`, fileOf(name, place)]));
};
