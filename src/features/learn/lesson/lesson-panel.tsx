/** A lesson beside the console. Its pages are Think first, the steps, Why and Check; `place.step` counts them from 0. */
import { useEffect, useEffectEvent } from 'react';
import { COURSE, type LessonId } from '../../../domain/learn/course.ts';
import { DRILLS } from '../../../domain/learn/drills.ts';
import type { LessonPlace } from '../../../domain/learn/exercise.ts';
import { RIGHT_ANSWER, type Spot } from '../../../domain/learn/lesson.ts';
import { LESSONS } from '../../../domain/learn/lessons/all.ts';
import { TOPICS } from '../../../domain/learn/topics.ts';
import { Button } from '../../../ui/button.tsx';
import { LinkButton } from '../../../ui/link-button.tsx';
import { useNotify } from '../../../ui/notices.tsx';
import { LearnPanel } from '../panel.tsx';
import { recordLesson } from '../progress-store.ts';
import { Prose } from '../prose.tsx';
import type { Guide } from './guide.ts';
import { Check, Think } from './questions.tsx';
import { Stage } from './stage.tsx';
import { CANNOT_CONTINUE, Step, type Frame } from './step.tsx';
import './lesson.css';

type LessonPanelProps = {
  id: LessonId;
  place: LessonPlace;
  guide: Guide;
  /** The view that the console shows. */
  view: string;
  onShow: (spot: Spot) => void;
  /** Opens Learn, or begins a drill. */
  onLearn: (id?: string) => void;
  onLeave: () => void;
};

function Completed({ lesson, onLearn }: { lesson: LessonId; onLearn: (id: string) => void }) {
  const topic = TOPICS.find((one) => one.lesson?.includes(lesson));
  const drills = DRILLS.filter(({ id }) => topic?.drill?.includes(id));
  return (
    <section className="lesson-stage">
      <h3>Lesson completed</h3>
      {drills.map(({ id, title }) => (
        <p key={id}>
          Practice it in a drill: <LinkButton onClick={() => onLearn(id)}>{title}</LinkButton>
        </p>
      ))}
    </section>
  );
}

export function LessonPanel({ id, place, guide, view, onShow, onLearn, onLeave }: LessonPanelProps) {
  const lesson = LESSONS[id];
  const notify = useNotify();
  const move = (change: Partial<LessonPlace>) =>
    void guide
      .moveTo({ ...place, ...change })
      .catch(({ message }: Error) => notify({ kind: 'error', title: CANNOT_CONTINUE, text: message }));
  const why = lesson.steps.length + 1;
  const showStart = useEffectEvent(() => place.step === 0 && onShow(lesson.steps[0].startsAt));
  useEffect(() => void showStart(), []);

  const frame: Frame = (content, footer) => (
    <LearnPanel
      kicker={`Lesson, page ${Math.min(place.step, why + 1) + 1} of ${why + 2}`}
      title={COURSE.find((one) => one.id === id)!.title}
      leaveLabel="Leave the lesson"
      onLeave={onLeave}
      footer={footer}
    >
      {content}
    </LearnPanel>
  );

  const back = (label: string, step: number) => (
    <p>
      <LinkButton onClick={() => move({ step })}>{label}</LinkButton>
    </p>
  );

  if (place.step === 0)
    return frame(<Think think={lesson.think} onGuess={(guess) => move({ step: 1, guess })} />);
  if (place.step < why)
    return (
      <Step
        key={place.step}
        {...{ lesson, place, guide, view, frame, onShow }}
        onNext={({ at }) => move({ step: place.step + 1, since: place.step + 1 < why ? at : place.since })}
      />
    );
  if (place.step === why)
    return frame(
      <Stage title="Why">
        <Prose text={lesson.why} />
        {back('Back to what you saw', why - 1)}
      </Stage>,
      <Button look="primary" onClick={() => move({ step: why + 1 })}>
        Next: one question
      </Button>,
    );

  const answer = (given: number) => {
    if (given === RIGHT_ANSWER) recordLesson(id);
    move({ answers: [...place.answers, given] });
  };
  const isCompleted = place.answers.includes(RIGHT_ANSWER);
  return frame(
    <>
      <Check check={lesson.check} given={place.answers} onAnswer={answer} />
      {isCompleted && <Completed lesson={id} onLearn={onLearn} />}
      {back('Back to the explanation', why)}
    </>,
    isCompleted && (
      <Button look="primary" onClick={() => onLearn()}>
        Continue in Learn
      </Button>
    ),
  );
}
