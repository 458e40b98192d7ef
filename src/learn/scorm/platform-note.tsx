import { attemptsAt, bestScoreIn } from '../model/agenda.ts';
import { FULL_SCORE } from '../../simulation/domain/exercise/drill.ts';
import { isPass } from './status.ts';
import { FormProblem } from '../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../console/ui/controls/link-button.tsx';
import { chosenAgenda, useAgendas } from '../pages/agenda/agenda-store.ts';
import { TROUBLES, useReporting } from './reporting.ts';

/** Tells the learner of a SCORM package what the learning platform has, or why it has nothing. */
export function PlatformNote() {
  const { trouble, isPractice, reported, reportPass } = useReporting();
  const agenda = useAgendas(chosenAgenda);
  if (trouble) return <FormProblem>{TROUBLES[trouble]}</FormProblem>;
  if (isPractice)
    return (
      <p role="status">
        Your learning platform opened this course without credit. What you do now does not change your grade.
      </p>
    );
  if (!reported || !agenda) return null;
  const { done, total, score, status } = reported;
  const lacksAttempts =
    !agenda.isSingleDrill &&
    agenda.items.some((id) => (bestScoreIn(agenda, id) ?? -1) > (attemptsAt(agenda, id).at(-1)?.score ?? -1));
  const parts = [
    total > 1 && `${done} of ${total} done`,
    score !== null && `score ${score} of ${FULL_SCORE}`,
    status,
  ];
  return (
    <p role="status">
      Reported to your learning platform: {parts.filter(Boolean).join(', ')}.
      {isPass(reported) && done < total && ' Your earlier pass stays.'}
      {reportPass && (
        <>
          {' '}
          The course has changed, and you have done all that it now asks.{' '}
          <LinkButton onClick={reportPass}>Report the pass</LinkButton>
        </>
      )}
      {lacksAttempts && ' The file of Hand in lacks the attempts that this browser does not have.'}
    </p>
  );
}
