import type { ShownDrill } from '../../../domain/learn/exercise.ts';

/** Says when the learner could finish. Hidden faults may still be to come, so it promises nothing. */
export function Reached({ drill: { checks, questions } }: { drill: ShownDrill }) {
  const goals = checks.filter(({ kind }) => kind === 'goal');
  const isReached = goals.length > 0 && goals.every(({ state }) => state === 'met');
  const next = questions.some(({ chosen }) => chosen === null)
    ? 'Answer the questions before you finish.'
    : 'Finish if you expect no more trouble.';
  return (
    <p className="drill-reached" aria-live="polite">
      {isReached && (
        <>
          <strong>All goals are reached for now.</strong> {next}
        </>
      )}
    </p>
  );
}
