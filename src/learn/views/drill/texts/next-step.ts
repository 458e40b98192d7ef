/** Chooses the one blue button of a running drill. */
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { WorkInSight } from './work-in-sight.ts';
import type { Wait } from '../../../../simulation/domain/exercise/drill-forecast.ts';

export type NextStep =
  | { kind: 'again' | 'answer' | 'finish' }
  | { kind: 'skip'; to: SimMs; awaited: 'answer' | Wait['awaited'] };

export const openQuestionsOf = ({ questions }: ShownDrill): number =>
  questions.filter(({ chosen }) => chosen === null).length;

/** Returns null while the next step is the learner's to find. */
export const nextStepOf = (
  drill: ShownDrill,
  hasActed: boolean,
  work: WorkInSight | null = null,
): NextStep | null => {
  const { outlook, evidence, repairs, checks, endMs } = drill;
  if (outlook.lost !== null) return { kind: 'again' };
  if (drill.disaster) {
    if (checks.every(({ kind, state }) => kind !== 'goal' || state === 'met'))
      return { kind: openQuestionsOf(drill) > 0 ? 'answer' : 'finish' };
    return outlook.skip && outlook.skip.to < endMs ? { kind: 'skip', ...outlook.skip } : null;
  }
  const pending = [
    ...evidence.flatMap(({ answer, endsAt }) => (answer ? [] : { to: endsAt, awaited: 'answer' as const })),
    ...repairs.flatMap(({ outcome, endsAt }) =>
      outcome || endsAt === null ? [] : { to: endsAt, awaited: 'repair' as const },
    ),
  ];
  const first = pending.toSorted((a, b) => a.to - b.to).at(0);
  // Skipping to the end of the drill would finish it without asking.
  if (first && first.to < endMs) return { kind: 'skip', ...first };
  if (!hasActed || checks.some(({ kind, state }) => kind === 'goal' && state === 'open'))
    return work && work.to < endMs ? { kind: 'skip', ...work } : null;
  return { kind: openQuestionsOf(drill) > 0 ? 'answer' : 'finish' };
};
