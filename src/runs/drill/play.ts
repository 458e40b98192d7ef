/** Runs of a drill: of an attempt, and of moves that an author wrote. */
import { ACTION_NAMES } from '../../domain/actions.ts';
import { newAttempt, type Attempt } from '../../domain/learn/attempt.ts';
import { isForbidden, scenarioOf, type Drill, type Move } from '../../domain/learn/drill.ts';
import type { SimMs } from '../../domain/units.ts';
import { openRun, type Deeds, type Run } from './run.ts';

export const runOf = (drill: Drill, variant: number): Run =>
  openRun({ ...drill, scenario: scenarioOf(drill, variant) }, [...drill.checks, ...drill.mistakes]);

const byTime = (a: { at: SimMs }, b: { at: SimMs }): number => a.at - b.at;

const ACTIONS: ReadonlySet<string> = new Set(ACTION_NAMES.filter((name) => !isForbidden(name)));

/** Leaves out what the console does not allow in a drill. An attempt can come from a file that was edited. */
export const deedsOf = (drill: Drill, { actions, repairs, finishedAt }: Attempt): Deeds => {
  const isInTime = ({ at }: { at: SimMs }) => at >= drill.takeoverMs && at <= (finishedAt ?? Infinity);
  return {
    actions: actions.filter((action) => isInTime(action) && ACTIONS.has(action.name)).toSorted(byTime),
    repairs: repairs
      .filter((one) => isInTime(one) && drill.repairs.some(({ id }) => id === one.repair))
      .toSorted(byTime),
  };
};

/** An attempt, and its run to the end of the drill. */
export type Played = { attempt: Attempt; run: Run };

export const playMoves = (
  drill: Drill,
  variant: number,
  moves: readonly Move[],
  answers: Attempt['answers'],
): Played => {
  const sorted = moves.toSorted(byTime);
  const repairs = sorted.flatMap((move) => ('do' in move ? [] : move));
  const run = runOf(drill, variant);
  run.catchUp({ actions: sorted.filter((move) => 'do' in move), repairs }, drill.scenario.untilMs);
  const finishedAt = sorted.at(-1)?.at ?? drill.takeoverMs;
  return { run, attempt: { ...newAttempt(variant), actions: [...run.taken], repairs, answers, finishedAt } };
};

const solutions = new WeakMap<Drill['variants'][number], Played>();

/** Every verdict compares with the solution, so it is played only once. */
export const playSolution = (drill: Drill, variant: number): Played => {
  const key = drill.variants[variant];
  if (!solutions.has(key)) solutions.set(key, playMoves(drill, variant, key.solution, key.answers));
  return solutions.get(key)!;
};
