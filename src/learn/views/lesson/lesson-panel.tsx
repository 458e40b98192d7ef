/**
 * The lesson panel beside the console. Its pages are "Think first", the steps, "Why" and "Check"; `place.step` is the
 * zero-based page number.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import { hostOs, OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { COURSE, type LessonId } from '../../model/course.ts';
import type { LessonPosition } from '../../../simulation/domain/exercise/exercise.ts';
import { RIGHT_ANSWER, type ConsoleLocation } from '../../model/lesson.ts';
import { LESSONS } from '../../model/lessons/all.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import { LearnPanel } from '../panel.tsx';
import { recordLesson } from '../progress-store.ts';
import { Prose } from '../prose.tsx';
import type { LessonGuide } from './guide.ts';
import { Check, Think } from './questions.tsx';
import { LessonPage } from './stage.tsx';
import { CANNOT_CONTINUE, Step, useAttempt, type RenderStepFrame } from './step.tsx';
import './lesson.css';

type LessonPanelProps = {
  id: LessonId;
  place: LessonPosition;
  guide: LessonGuide;
  /** The view that the console shows. */
  view: string;
  shows: (spot: ConsoleLocation) => boolean;
  onShow: (spot: ConsoleLocation) => void;
  /** The button that leads on after the lesson. */
  next: { label: string; run: () => void };
  onLeave: () => void;
};

const versionsIn = ({ tables: { clusters, hosts } }: DatacenterState): string => {
  const all =
    clusters.size > 0
      ? [...clusters.values()].map(({ os }) => os)
      : [...hosts.values()].map((host) => hostOs(host, null));
  return [...new Set(all)].map((os) => OS_NAMES[os]).join(' and ');
};

const useIsOutdated = (guide: LessonGuide): boolean => {
  const [isOutdated, setOutdated] = useState(false);
  // Errors are ignored: without the server, the lesson continues as it is.
  useEffect(() => void guide.isOutdated().then(setOutdated, () => {}), [guide]);
  return isOutdated;
};

function Completed({ helped, onAgain }: { helped: readonly number[]; onAgain: () => void }) {
  return (
    <section className="lesson-stage">
      <h3>{helped.length > 0 ? 'Lesson watched' : 'Lesson completed'}</h3>
      {helped.length > 0 && (
        <p>
          <em>Do it for me</em> did {helped.length > 1 ? `${helped.length} steps` : 'a step'}. To complete the
          lesson, <LinkButton onClick={onAgain}>do it yourself</LinkButton>.
        </p>
      )}
    </section>
  );
}

export function LessonPanel({ id, place, guide, view, shows, onShow, next, onLeave }: LessonPanelProps) {
  const lesson = LESSONS[id];
  const notify = useNotify();
  const move = (change: Partial<LessonPosition>) =>
    void guide
      .moveTo({ ...place, ...change })
      .catch(({ message }: Error) => notify({ kind: 'error', title: CANNOT_CONTINUE, text: message }));
  const why = lesson.steps.length + 1;
  const { helped = [] } = place;
  const versions = useDatacenter(versionsIn);
  const isOutdated = useIsOutdated(guide);
  const attempt = useAttempt();
  const beginAgain = () =>
    void attempt(() => guide.startAgain({ step: 0, since: 0, guess: null, answers: [] }));
  const showStart = useEffectEvent(() => {
    if (place.step > 0) return;
    onShow(lesson.steps[0].startsAt);
    if (lesson.opensAt) void guide.skipTo(lesson.opensAt).catch(() => {});
  });
  useEffect(() => showStart(), []);

  const frame: RenderStepFrame = (content, footer) => (
    <LearnPanel
      kicker={`Page ${Math.min(place.step, why + 1) + 1} of ${why + 2} · ${versions}`}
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

  if (isOutdated)
    return frame(
      <LessonPage title="This lesson has changed">
        <p>An earlier release of Failover Lab began it, with another datacenter.</p>
      </LessonPage>,
      <Button look="primary" onClick={beginAgain}>
        Start the lesson again
      </Button>,
    );
  if (place.step === 0)
    return frame(
      <Think
        think={lesson.think}
        onGuess={(guess) => move({ step: 1, guess, since: lesson.opensAt ?? 0 })}
      />,
    );
  if (place.step < why)
    return (
      <Step
        key={place.step}
        {...{ lesson, place, guide, view, shows, frame, onShow }}
        onHelped={(isHelped) =>
          move({ helped: [...helped.filter((one) => one !== place.step), ...(isHelped ? [place.step] : [])] })
        }
        onNext={({ at }) => move({ step: place.step + 1, since: place.step + 1 < why ? at : place.since })}
      />
    );
  if (place.step === why)
    return frame(
      <LessonPage title="Why">
        <Prose text={lesson.why} />
        {back('Back to what you saw', why - 1)}
      </LessonPage>,
      <Button look="primary" onClick={() => move({ step: why + 1 })}>
        Next: one question
      </Button>,
    );

  const answer = (chosen: number) => {
    if (chosen === RIGHT_ANSWER) recordLesson(id, helped.length > 0);
    move({ answers: [...place.answers, chosen] });
  };
  const isCompleted = place.answers.includes(RIGHT_ANSWER);
  return frame(
    <>
      <Check check={lesson.check} given={place.answers} onAnswer={answer} />
      {isCompleted && <Completed helped={helped} onAgain={beginAgain} />}
      {back('Back to the explanation', why)}
    </>,
    isCompleted && (
      <Button look="primary" onClick={next.run}>
        {next.label}
      </Button>
    ),
  );
}
