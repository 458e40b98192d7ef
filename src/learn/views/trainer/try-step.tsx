/** The editor's last steps: trying out the draft, and sending it once it is a valid drill. */
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query';
import { useOpening } from '../../../console/api-hooks/opening.ts';
import type { RecordedDraft, TriedDraft } from '../../model/draft.ts';
import { FULL_SCORE } from '../../../simulation/domain/exercise/drill.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { FormProblem } from '../../../console/ui/controls/form-row.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { useSettled } from '../../../console/ui/input/use-settled.ts';
import { changeDraft, closeDraft, discardDraft } from './draft-store.ts';
import { Mistakes } from './mistakes.tsx';
import { DRILL_NOT_STORED, POLL_MS } from './not-stored.ts';
import { OWN_QUERY } from './own-query.ts';
import { STEP_TITLES, StepPanel } from './step-panel.tsx';
import type { SendDrill, EditorStepProps } from './editor-service.ts';

const MAX_MISTAKES = 20;
const NOT_VALID = 'The drill is not ready yet. Make the changes that are listed.';

const useTried = ({ draft, workshop }: EditorStepProps) => {
  const text = useSettled(JSON.stringify(draft));
  return useQuery({
    queryKey: ['tried draft', text],
    queryFn: () => workshop.tryOut(JSON.parse(text) as RecordedDraft),
    placeholderData: keepPreviousData,
    ...OWN_QUERY,
  });
};

function Outcome({ tried: { scores, problems } }: { tried: TriedDraft }) {
  return (
    <>
      {scores && (
        <ul className="trainer-stack" aria-label="Scores">
          <li>
            <StatusBadge
              status={scores.solution.score === FULL_SCORE ? 'good' : 'error'}
              text={`Your solution: ${scores.solution.score} of ${FULL_SCORE}`}
            />
          </li>
          <li>
            <StatusBadge
              status={scores.idle.passed ? 'error' : 'good'}
              text={`Doing nothing: ${scores.idle.score} of ${FULL_SCORE}`}
            />
          </li>
          {scores.careless.map(({ way, verdict: { score, passed } }) => (
            <li key={way}>
              <StatusBadge status={passed ? 'warning' : 'good'} text={`${way}: ${score} of ${FULL_SCORE}`} />
            </li>
          ))}
        </ul>
      )}
      {scores?.careless.some(({ verdict }) => verdict.passed) && (
        <p>
          A learner can pass by guessing. Offer more useless repairs for the same object, add a question, or
          give the limits more points.
        </p>
      )}
      {problems.length === 0 && <p>The drill is ready.</p>}
      {problems.map(({ step, text }) => (
        <p key={text} className="ui-form-problem">
          {text}{' '}
          {step !== 'try' && (
            <LinkButton onClick={() => changeDraft({ step })}>{STEP_TITLES[step]}</LinkButton>
          )}
        </p>
      ))}
    </>
  );
}

export function TryStep({ draft, workshop }: EditorStepProps) {
  const { data, error } = useTried({ draft, workshop });
  const learner = useOpening(workshop.begin, () => {});
  /** Tries the draft again, because the shown result may be older than the last keystroke. */
  const validFile = async () => {
    const { file } = await workshop.tryOut(draft);
    if (file === null) throw new Error(NOT_VALID);
    return file;
  };
  const side = useMutation({ mutationFn: (act: () => Promise<void>) => act() });
  const playMistake = async () =>
    changeDraft({ takeover: await workshop.returnTo(draft.recording), step: 'mistake' });
  const finish = async () => {
    await workshop.keep(await validFile(), draft);
    changeDraft({ step: 'send' });
  };
  const problem = side.error?.message ?? learner.problem;
  return (
    <StepPanel
      step="try"
      intro={`Your solution must score ${FULL_SCORE}, and doing nothing must not pass.`}
      next={{ label: 'Finish the drill', run: finish }}
      error={error}
    >
      <div role="status" className="trainer-stack">
        {data ? <Outcome tried={data} /> : !error && <p>Playing…</p>}
      </div>
      <div className="trainer-buttons">
        <Button onClick={() => side.mutate(async () => learner.start(await validFile()))}>
          Try it as a learner{learner.isLost && ' anyway'}
        </Button>
        {draft.mistakes.length < MAX_MISTAKES && (
          <Button onClick={() => side.mutate(playMistake)}>Play a typical mistake</Button>
        )}
      </div>
      {problem && <FormProblem>{problem}</FormProblem>}
      <Mistakes mistakes={draft.mistakes} verdicts={data?.scores?.mistakes} />
    </StepPanel>
  );
}

export function SendStep({ draft, workshop, Send }: EditorStepProps & { Send: SendDrill }) {
  const { data, error } = useTried({ draft, workshop });
  // Stores the drill again in this step, because the page may have been reloaded since the drill was finished.
  const keep = async () => {
    const file = data?.file ?? (await workshop.tryOut(draft)).file;
    return file !== null && workshop.keep(file, { ...draft, step: 'try' });
  };
  const { data: isStored } = useQuery({
    queryKey: ['drill is stored', data?.file],
    queryFn: keep,
    enabled: Boolean(data?.file),
    refetchInterval: ({ state }) => state.data === false && POLL_MS,
    ...OWN_QUERY,
  });
  const done = async () => {
    if (await keep()) return discardDraft();
    // The drill is not stored, so the draft goes back one step: in the step `send`, another draft would replace it
    // without confirmation.
    changeDraft({ step: 'try' });
    closeDraft();
  };
  const isLost = isStored === false;
  return (
    <StepPanel
      step="send"
      intro={
        isLost
          ? `“${draft.title}” is finished.`
          : `“${draft.title}” is listed in Learn, where you can edit and send it again.`
      }
      next={{ label: 'Done', run: done }}
      error={error}
    >
      {isLost && (
        <FormProblem>{DRILL_NOT_STORED} Choose Save as JSON file. Done keeps your draft.</FormProblem>
      )}
      {data?.file && <Send file={data.file} />}
      <p>
        Learners open the link, or drop the file on Failover Lab. After the drill, they choose Save result and
        send you that file. Drop their files on this window to see the results.
      </p>
      <p className="ui-muted">
        The file and the link contain the solution. This is practice, not a secure exam.
      </p>
    </StepPanel>
  );
}
