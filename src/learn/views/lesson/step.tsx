/**
 * One step of a lesson. It shows "Do" until the result is certain, "Watch" until the clock reaches the result, and then
 * "See".
 */
import { useEffect, useEffectEvent, useId, useRef, useState, type ReactNode } from 'react';
import { useReplacement } from '../../../console/api-hooks/commands.ts';
import type { LessonPosition } from '../../../simulation/domain/exercise/exercise.ts';
import type { Lesson, ConsoleLocation, StepResult } from '../../model/lesson.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { useNotify } from '../../../console/ui/layout/notices.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { Marked, Prose } from '../prose.tsx';
import { Command, offer, useHasTyped } from './command.tsx';
import type { LessonGuide } from './guide.ts';
import { Inquiries } from './inquiries.tsx';
import { Guess } from './questions.tsx';
import { On2008, LessonResult, WhatIf } from './result.tsx';
import { scrollIntoViewRef, LessonPage } from './stage.tsx';
import { Task } from './task.tsx';
import { useStepState } from './use-step-state.ts';

export type RenderStepFrame = (content: ReactNode, footer?: ReactNode) => ReactNode;

type StepProps = {
  lesson: Lesson;
  place: LessonPosition;
  guide: LessonGuide;
  /** The view that the console shows. */
  view: string;
  /** Whether the console shows this location, including its object, tab and filter. */
  shows: (spot: ConsoleLocation) => boolean;
  frame: RenderStepFrame;
  onShow: (spot: ConsoleLocation) => void;
  onNext: (result: StepResult) => void;
  /** Records whether this step was solved by "Do it for me". */
  onHelped: (isHelped: boolean) => void;
};

export const CANNOT_CONTINUE = 'The lesson could not continue';

const presentOf = ({ past, at }: DatacenterState) => past?.now ?? at;

/**
 * Returns a function that runs one task at a time. It resolves to null if another task is pending, or after notifying
 * the learner of a failure.
 */
export const useAttempt = () => {
  const notify = useNotify();
  const { mutateAsync, isPending } = useReplacement((act: () => Promise<unknown>) => act());
  return async <T,>(act: () => Promise<T>): Promise<T | null> => {
    if (isPending) return null;
    return (mutateAsync(act) as Promise<T>).catch(({ message }: Error) => {
      notify({ kind: 'error', title: CANNOT_CONTINUE, text: message });
      return null;
    });
  };
};

/** Calls `onChange` when the stage is first known, and whenever it changes. */
const useStageChange = <T,>(stage: T | null, onChange: (stage: T, before: T | null) => void) => {
  const last = useRef<T | null>(null);
  const changed = useEffectEvent(onChange);
  useEffect(() => {
    if (stage !== null && stage !== last.current) changed(stage, last.current);
    last.current = stage;
  }, [stage]);
};

export function Step({ lesson, place, guide, view, shows, frame, onShow, onNext, onHelped }: StepProps) {
  const step = lesson.steps[place.step - 1];
  const state = useStepState(guide, step, place.since);
  const attempt = useAttempt();
  const priceId = useId();
  const isLook = step.solution.length === 0;
  const [hasLooked, setLooked] = useState(false);
  const hasTyped = useHasTyped(step.command);
  const { inquiries } = step;
  const [answers, setAnswers] = useState<Partial<Record<number, string>>>({});
  const lastInquiry = (inquiries?.offered.length ?? 0) - 1;
  const isSeen = inquiries ? lastInquiry in answers : hasTyped || shows(step.seenAt);
  if (isLook && !hasLooked && isSeen) setLooked(true);
  const result = state?.kind === 'done' && (!isLook || hasLooked) ? state.result : null;
  const isThere = useDatacenter((now) => result !== null && (isLook || presentOf(now) >= result.at));

  useStageChange(state && (result ? 'see' : 'do'), (stage, before) => {
    if (stage === 'do' && before === null) onShow(step.startsAt);
    // Undo has reverted the step, so it stops counting as helped.
    if (stage === 'do' && before === 'see') onHelped(false);
    if (stage === 'see' && before === 'do') onShow(step.seenAt);
    if (result && before === 'do' && !isThere) void guide.playTo(result.at);
  });

  const helped = place.helped?.filter((one) => one !== place.step);
  const startAgain = () => void attempt(() => guide.startAgain({ ...place, helped }));
  const ask = async (asked: number) => {
    const text = await attempt(() => guide.inquire(inquiries!.seat, inquiries!.offered[asked]));
    if (text !== null) setAnswers((earlier) => ({ ...earlier, [asked]: text }));
  };
  const help = () => {
    onHelped(true);
    if (inquiries) return void ask(lastInquiry);
    if (!isLook) return void attempt(() => guide.solve(step));
    if (step.seenAt.view === 'prompt' && step.command) return offer(step.command, { runs: true });
    onShow(step.seenAt);
  };
  const onlyHere = step.onlyHere && (
    <p className="lesson-note">
      <strong>Only in this lab:</strong> <Marked text={step.onlyHere} />
    </p>
  );
  if (state?.kind === 'astray')
    return frame(
      <LessonPage title="Something else happened">
        <p>{state.text}</p>
        <p>
          This step needs something else, and the datacenter can no longer show it. Look around for as long as
          you like. Then start the step again, with the datacenter as it should be.
        </p>
      </LessonPage>,
      <Button look="primary" onClick={startAgain}>
        Start this step again
      </Button>,
    );

  if (!result)
    return frame(
      <LessonPage title="Do">
        <Task text={step.task} />
        {inquiries && <Inquiries {...inquiries} answers={answers} onAsk={(asked) => void ask(asked)} />}
        {step.command && <Command text={step.command} />}
        {step.inManager && (
          <p className="ui-muted">
            <strong>In Failover Cluster Manager:</strong> {step.inManager}
          </p>
        )}
        {onlyHere}
        {state?.kind === 'to-do' && state.tried && (
          <p className="lesson-note" ref={scrollIntoViewRef}>
            {state.tried} This step is not complete yet. You can continue from here, or{' '}
            <LinkButton onClick={startAgain}>start this step again</LinkButton>.
          </p>
        )}
      </LessonPage>,
      <>
        <Button aria-describedby={priceId} onClick={help}>
          Do it for me
        </Button>
        <span id={priceId} className="lesson-price ui-muted">
          Leaves the lesson incomplete
        </span>
      </>,
    );

  const where = ![view, 'prompt'].includes(step.seenAt.view) && (
    <p>
      <LinkButton onClick={() => onShow(step.seenAt)}>Show it in the console</LinkButton>
    </p>
  );
  if (!isThere)
    return frame(
      <LessonPage title="Watch">
        <Prose text={step.watch} />
        <StatusBadge status="busy" text="Waiting for the result" />
        {/* Not in the footer: a late click would hit the button that leaves the result. */}
        <Button icon="step" onClick={() => void attempt(() => guide.skipTo(result.at))}>
          Skip to the result
        </Button>
        {where}
      </LessonPage>,
    );

  const { think, whatIf, on2008, steps } = lesson;
  const isLast = place.step === steps.length;
  return frame(
    <LessonPage title="See">
      <LessonResult result={result} />
      {isLook && onlyHere}
      {where}
      {place.step === (think.shownIn ?? steps.length) && place.guess !== null && (
        <Guess think={think} guess={place.guess} />
      )}
      {isLast && whatIf && (
        <WhatIf whatIf={whatIf} play={() => attempt(() => guide.playHalves(whatIf.halves))} />
      )}
      {isLast && on2008 && <On2008 play={() => attempt(guide.playOn2008)} />}
    </LessonPage>,
    <Button look="primary" onClick={() => onNext(result)}>
      {isLast ? 'Next: why?' : 'Next step'}
    </Button>,
  );
}
