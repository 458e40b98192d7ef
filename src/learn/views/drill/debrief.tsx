/** The end of an attempt: a dialog that leads with the first mistake, and the result in the panel, which reopens it. */
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useExerciseRequest } from '../../../console/api-hooks/exercise.ts';
import type { DrillVerdict } from '../../../simulation/domain/exercise/attempt.ts';
import { FULL_SCORE } from '../../../simulation/domain/exercise/drill.ts';
import type {
  Debrief as Judged,
  DrillAction,
  ShownDrill,
} from '../../../simulation/domain/exercise/exercise.ts';
import type { Review } from '../../../simulation/domain/exercise/review.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useClockText } from '../../../console/store/clock.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { ToolButton } from '../../../console/ui/controls/tool-button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { useMedia } from '../../../console/ui/layout/use-media.ts';
import { useProgress } from '../progress-store.ts';
import { Marked, Prose } from '../prose.tsx';
import { Axis, DownwardAxis, wordsOfAxis } from './debrief-axis.tsx';
import { Details, Topic, Services } from './debrief-details.tsx';
import { debriefNotesOf, laneNamesOf, shortenedNotes, wordsIn } from './debrief-notes.ts';
import { useEarlierScore } from './earlier-score.ts';
import './debrief.css';

/** The words of the first page: in all, of its fixed labels and buttons, of its notes at most, and for steps. */
const WORDS = { all: 200, fixed: 39, notes: 64, steps: 16 };

const MAX_SERVICES = 4;

const NOT_RECORDED = 'Practice, not recorded';

type DebriefProps = {
  drill: ShownDrill;
  debrief: Judged;
  /** Shows a moment of the attempt in the console. */
  onShow: (at: SimMs) => void;
  /** The button that leads the learner on. */
  next: { label: string; run: () => void };
  onAgain: () => void;
  /** Says where else the score is recorded. */
  notice?: ReactNode;
  /** The form that saves the result for a trainer. */
  children?: ReactNode;
};

type PageProps = DebriefProps & { review: Review };
type Page = 'summary' | 'details' | 'save';

function Result({ drill, verdict: { score, passed } }: { drill: ShownDrill; verdict: DrillVerdict }) {
  const recorded = useEarlierScore(drill)?.score;
  return (
    <p className="debrief-result">
      <span>
        <b>{recorded ?? score}</b> of {FULL_SCORE}
      </span>{' '}
      {recorded === undefined ? (
        <StatusBadge status={passed ? 'good' : 'error'} text={passed ? 'Passed' : 'Not passed'} />
      ) : (
        <StatusBadge status="info" text="Not checked again" />
      )}
    </p>
  );
}

/** The first paragraph of a cause is its name. */
const causeOf = ({ cause }: DrillVerdict): string => cause.split('\n')[0];

/** Takes the focus, so that a key that was meant for the console presses no button. */
function Head({ drill, debrief: { verdict }, review, onClose }: PageProps & { onClose: () => void }) {
  const clockText = useClockText();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus(), []);
  const { learner, title } = drill;
  const { lead, flags } = review;
  const kicker =
    lead.kind === 'mistake'
      ? `${learner ? 'First' : 'Your first'} mistake, at ${clockText(flags[0].at)}`
      : title;
  return (
    <div
      className="debrief-head"
      data-tone={verdict.passed ? (lead.kind === 'result' ? 'ok' : 'warning') : 'error'}
    >
      <div>
        <p>{learner ? `Result of ${learner}: ${kicker}` : kicker}</p>
        <h3 ref={heading} tabIndex={-1}>
          {lead.text}
        </h3>
        {verdict.cause && (
          <p>
            Hidden cause: <Marked text={causeOf(verdict)} />
          </p>
        )}
      </div>
      <Result drill={drill} verdict={verdict} />
      <ToolButton
        iconOnly
        action={{ id: 'close', label: 'Close, and look at the console', icon: 'close', run: onClose }}
      />
    </div>
  );
}

function Summary({ drill, debrief, review, next, onShow, onMore }: PageProps & { onMore: () => void }) {
  const isNarrow = useMedia('(max-width: 899.98px)');
  const { lead, lost } = review;
  const axis = {
    review,
    ...laneNamesOf(drill),
    start: drill.disaster?.at ?? drill.takeoverMs,
    isDisaster: drill.disaster !== undefined,
    end: drill.endMs,
    onShow,
  };
  const { services = [], mistakes } = debrief.verdict;
  const more = <LinkButton onClick={onMore}>Read more</LinkButton>;
  // After a disaster, the services take the place of the notes, unless the author has feedback.
  const hasTable = services.length > 0 && mistakes.length === 0 && lead.kind !== 'answer';
  const left =
    WORDS.all -
    WORDS.fixed -
    wordsOfAxis(review, axis.name) -
    wordsIn(
      lead.text,
      causeOf(debrief.verdict),
      next.label,
      ...lost.map(({ text, points }) => `${text} ${points}`),
    );
  const all = hasTable ? [] : debriefNotesOf(debrief, lead.row);
  // The labels of steps give way to the first note, but not to the others.
  const room = Math.max(left - WORDS.steps, wordsIn(all.at(0)?.title, all.at(0)?.text));
  const notes = shortenedNotes(all, Math.min(left, room, WORDS.notes));
  const words = left - wordsIn(...notes.flatMap(({ title, text }) => [title, text]));
  return (
    <>
      {isNarrow ? <DownwardAxis {...axis} /> : <Axis {...axis} words={words} />}
      <div className="debrief-columns">
        <div>
          {hasTable && <Services services={services} drill={drill} max={MAX_SERVICES} link={more} />}
          {notes.map(({ text, ...topic }, index) => (
            <Topic key={index} {...topic} link={index === 0 && more}>
              {text && <Prose text={text} />}
            </Topic>
          ))}
        </div>
        <Topic
          title={lost.length > 0 ? 'Points lost' : 'No points lost'}
          link={<LinkButton onClick={onMore}>All points and answers</LinkButton>}
        >
          <ul>
            {lost.map(({ text, points }) => (
              <li key={text}>
                <div>
                  <Marked text={text} />
                </div>
                <b>−{points}</b>
              </li>
            ))}
          </ul>
        </Topic>
      </div>
    </>
  );
}

type ButtonsProps = PageProps & { onRequest: (action: DrillAction) => void };

/** The blue button is the next step after a pass, and otherwise the way back into the drill. */
function Buttons({
  drill,
  debrief,
  review: { retryAt },
  next,
  onShow,
  onAgain,
  onRequest,
  children,
}: ButtonsProps) {
  const clockText = useClockText();
  const isOwn = drill.learner === undefined;
  const { passed } = debrief.verdict;
  const lookIf = (isMain: boolean) => (isMain ? 'primary' : 'plain');
  return (
    <>
      <div className="debrief-retry">
        {isOwn && retryAt !== null && (
          <Button
            look={lookIf(!passed)}
            icon="undo"
            onClick={() => onRequest({ kind: 'retry', at: retryAt })}
          >
            Try again from {clockText(retryAt)}
          </Button>
        )}
        {isOwn && (retryAt !== null || drill.isRetry) && <span>{NOT_RECORDED}</span>}
      </div>
      {children}
      <Button icon="play" onClick={() => onRequest({ kind: 'solution' })}>
        Play the {laneNamesOf(drill).model.toLowerCase()}
      </Button>
      {isOwn ? (
        <Button look={lookIf(!passed && retryAt === null)} onClick={onAgain}>
          Start again
        </Button>
      ) : (
        <Button look="primary" onClick={() => onShow(drill.takeoverMs)}>
          Replay
        </Button>
      )}
      <Button look={lookIf(isOwn && passed)} onClick={next.run}>
        {next.label}
      </Button>
    </>
  );
}

export function Debrief({ notice, children, ...given }: DebriefProps) {
  const [page, setPage] = useState<Page | null>('summary');
  const { trouble } = useProgress();
  const runAction = useExerciseRequest();
  const { drill, debrief, next } = given;
  const earlier = useEarlierScore(drill);
  const close = () => setPage(null);
  // A dialog that is still open when the datacenter reopens would be reported as interrupted.
  const closing =
    <Args extends unknown[]>(act: (...args: Args) => unknown) =>
    (...args: Args) => {
      close();
      act(...args);
    };
  const onShow = closing(given.onShow);
  const props = {
    ...given,
    review: drill.review!,
    onShow,
    onAgain: closing(given.onAgain),
    next: { ...next, run: closing(next.run) },
  };
  const isRecorded = drill.learner === undefined && !drill.isRetry;
  const buttons =
    page === 'summary' ? (
      <Buttons {...props} onRequest={closing(runAction)}>
        {isRecorded && children && <LinkButton onClick={() => setPage('save')}>Save result…</LinkButton>}
      </Buttons>
    ) : (
      <Button onClick={() => setPage('summary')}>Back</Button>
    );
  return (
    <div className="debrief-brief" role="group" aria-label="Result">
      <Result drill={drill} verdict={debrief.verdict} />
      {drill.isRetry && <p className="ui-muted">{NOT_RECORDED}</p>}
      <p>{props.review.lead.text}</p>
      <Button look="primary" onClick={() => setPage('summary')}>
        Show the debrief
      </Button>
      <Dialog open={page !== null} title="Debrief" hidesTitle onClose={close} buttons={buttons}>
        <div className="debrief" key={page}>
          <Head {...props} onClose={close} />
          {earlier && <p role="status">{earlier.note}</p>}
          {isRecorded && notice}
          {isRecorded && trouble === 'blocked' && (
            <p role="alert">
              This browser could not store your score, so it is lost when you close or reload the page. To
              keep it, open Learn and choose Progress, then Save to a file.
            </p>
          )}
          {page === 'summary' && <Summary {...props} onMore={() => setPage('details')} />}
          {page === 'details' && (
            <Details
              drill={drill}
              verdict={debrief.verdict}
              notes={debriefNotesOf(debrief)}
              onShow={onShow}
            />
          )}
          {page === 'save' && <Topic title="Only if a trainer asks for your result">{children}</Topic>}
        </div>
      </Dialog>
    </div>
  );
}
