/** The panel for a case of the quorum practice: the learner's prediction, then the simulated result. */
import {
  HIGHEST_LEVEL,
  OUTCOMES,
  PRACTICE_TITLE,
  type PracticeCase,
  type GeneratedCase,
  type PlayedCase,
} from '../../model/practice.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { scrollIntoViewRef, LessonPage } from '../lesson/stage.tsx';
import { LearnPanel } from '../panel.tsx';
import { practiceAnswerText, clusterText, quorumRuleText, practiceStepText } from './case-text.ts';
import '../lesson/lesson.css';
import './practice.css';

export type PracticePanelProps = {
  level: number;
  drawn: GeneratedCase;
  /** The index of the predicted outcome in `OUTCOMES`. */
  guess: number | null;
  /** How far the console has played the case; Infinity at its end. */
  until: SimMs;
  /** Whether the learner has done something in the console while the case was played. */
  hasActed: boolean;
  /** The button that returns to the path, because the practice has no end. */
  next: { label: string; run: () => void };
  onGuess: (guess: number) => void;
  onSkip: () => void;
  onNext: (wasRight: boolean) => void;
  onLeave: () => void;
};

function Prediction({ drawn, onGuess }: Pick<PracticePanelProps, 'drawn' | 'onGuess'>) {
  const { steps, witness } = drawn;
  const reachesWitness =
    steps.at(-1)!.kind === 'split' && witness !== 'none' && steps.every(({ kind }) => kind !== 'witness');
  return (
    <LessonPage title="Predict">
      <p>
        {clusterText(drawn)} {steps.length > 1 && 'Several minutes pass between these events:'}
      </p>
      <ol className="practice-steps">
        {steps.map((step, place) => (
          <li key={place}>{practiceStepText(step)}</li>
        ))}
      </ol>
      <p>
        {reachesWitness && 'The split cuts nobody off from the witness. '}What happens to the cluster
        {steps.length > 1 && ' in the end'}?
      </p>
      <ul className="lesson-answers">
        {OUTCOMES.map((outcome, guess) => (
          <li key={outcome}>
            <button type="button" onClick={() => onGuess(guess)}>
              {practiceAnswerText(drawn, outcome)}
            </button>
          </li>
        ))}
      </ul>
    </LessonPage>
  );
}

type CourseProps = { one: PracticeCase; played: PlayedCase; until: SimMs };

function Course({ one, played, until }: CourseProps) {
  return (
    <ol className="practice-steps">
      {played.steps.map(
        ({ at, hosts, events, isWitnessLeftOut }, place) =>
          at <= until && (
            <li key={at}>
              {practiceStepText(one.steps[place], hosts)}
              {events.map(
                (event, index) =>
                  event.at <= until && (
                    <p key={event.text} className="ui-muted">
                      {event.text}.
                      {isWitnessLeftOut &&
                        index === 0 &&
                        ' This count leaves out the witness: its owner was lost, and the nodes had enough votes without it.'}
                    </p>
                  ),
              )}
            </li>
          ),
      )}
    </ol>
  );
}

export function PracticePanel(props: PracticePanelProps) {
  const { level, drawn, guess, until, hasActed, next, onSkip, onNext, onLeave } = props;
  const isOver = until === Infinity;
  const isRight = guess !== null && OUTCOMES[guess] === drawn.outcome;
  const { total, need } = drawn.shown.start;
  return (
    <LearnPanel
      kicker={`Level ${level} of ${HIGHEST_LEVEL}`}
      title={PRACTICE_TITLE}
      leaveLabel="Leave the practice"
      onLeave={onLeave}
      footer={
        guess !== null && (
          <>
            {isOver && <Button onClick={next.run}>{next.label}</Button>}
            <Button look={isOver ? 'primary' : 'plain'} onClick={isOver ? () => onNext(isRight) : onSkip}>
              {isOver ? 'Next case' : 'Skip to the result'}
            </Button>
          </>
        )
      }
    >
      {guess === null ? (
        <Prediction drawn={drawn} onGuess={props.onGuess} />
      ) : (
        <LessonPage title="What happens">
          <p>
            {clusterText(drawn)} It begins with {total} {total === 1 ? 'vote' : 'votes'}, and needs {need}.
          </p>
          <Course one={drawn} played={drawn.shown} until={until} />
          {isOver && drawn.otherwise && (
            <>
              <p>With other nodes, it ends differently:</p>
              <Course one={drawn} played={drawn.otherwise} until={until} />
            </>
          )}
          {isOver && (
            <div className="lesson-note" ref={scrollIntoViewRef}>
              <StatusBadge status={isRight ? 'good' : 'error'} text={isRight ? 'Right.' : 'Not right.'} />{' '}
              {practiceAnswerText(drawn, drawn.outcome)} {quorumRuleText(drawn)}
              {hasActed &&
                ' This is the case without your own actions, so the console may show something else.'}
            </div>
          )}
        </LessonPage>
      )}
    </LearnPanel>
  );
}
