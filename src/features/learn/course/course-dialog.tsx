/** Learn: the course with the learner's progress. It begins the item that an address asked for at once. */
import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from 'react';
import { useOpening, type OpenOther } from '../../../client/opening.ts';
import { COURSE, lessonNumber } from '../../../domain/learn/course.ts';
import { DRILLS } from '../../../domain/learn/drills.ts';
import { isBlank, type Progress } from '../../../domain/learn/progress.ts';
import type { Action } from '../../../ui/action.ts';
import { Button } from '../../../ui/button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { LinkButton } from '../../../ui/link-button.tsx';
import { MenuButton } from '../../../ui/menu.tsx';
import { ProgressBar } from '../../../ui/progress-bar.tsx';
import { useProgress } from '../progress-store.ts';
import { CourseList } from './course-list.tsx';
import { hasPassed, itemNamed, nextUp, type Item } from './next-up.ts';
import { useProgressTools } from './progress-tools.ts';
import './course.css';

type CourseDialogProps = {
  /** The lesson or drill that an address named. */
  asked?: string;
  /** The title of the lesson or drill that is in progress. */
  openTitle: string | null;
  begin: OpenOther<Item>;
  onCall?: () => void;
  forTrainers: readonly Action[];
  chooseFile: (take: (file: File) => void) => void;
  onClose: () => void;
  /** Shown above the course. */
  children?: ReactNode;
};

const UNKNOWN = 'The address names a lesson or drill that does not exist. Choose one from this list.';
const TROUBLES = {
  blocked:
    'This browser cannot store data for this page, so your progress is lost when you close it. To keep it, choose Progress, then Save to a file.',
  damaged: 'The progress that was stored in this browser is damaged. Load it from a file, or begin again.',
};

const labelOf = (item: Item, progress: Progress): string =>
  item.kind === 'drill'
    ? `Continue with “${item.title}”`
    : `${isBlank(progress) ? 'Start' : 'Continue'} with lesson ${lessonNumber(item.id)}`;

function Summary({ progress }: { progress: Progress }) {
  const lessons = COURSE.filter(({ id }) => progress.lessons.includes(id)).length;
  const drills = DRILLS.filter(({ id }) => hasPassed(progress, id)).length;
  return (
    <ProgressBar
      label="Progress in the course"
      fraction={(lessons + drills) / (COURSE.length + DRILLS.length)}
      text={`${lessons} of ${COURSE.length} lessons, ${drills} of ${DRILLS.length} drills`}
    />
  );
}

function Problem({ text }: { text: string | null }) {
  return (
    text !== null && (
      <p role="alert" className="course-problem">
        {text}
      </p>
    )
  );
}

export function CourseDialog(props: CourseDialogProps) {
  const { asked, openTitle, begin, onCall, forTrainers, chooseFile, onClose, children } = props;
  const { progress, trouble } = useProgress();
  const { actions, outcome } = useProgressTools(progress, chooseFile);
  const { start, problem, isLost, isPending } = useOpening(begin, onClose);
  const [chosen, choose] = useState(() => (asked ? itemNamed(asked) : null));
  const onBegin = (item: Item) => {
    if (isPending) return;
    choose(item);
    void start(item);
  };
  const hasStarted = useRef(false);
  const startOnce = useEffectEvent(() => {
    if (chosen && !hasStarted.current) void start(chosen);
    hasStarted.current = true;
  });
  useEffect(() => startOnce(), []);

  const mainButton = () => {
    if (chosen && isPending) return { label: `Opening the ${chosen.kind}…`, run: () => {} };
    if (chosen && problem !== null)
      return { label: isLost ? `Open the ${chosen.kind} anyway` : 'Try again', run: () => onBegin(chosen) };
    if (openTitle !== null) return { label: `Continue with “${openTitle}”`, run: onClose };
    const next = nextUp(progress);
    return next && { label: labelOf(next, progress), run: () => onBegin(next) };
  };
  const main = mainButton();
  return (
    <Dialog
      title="Learn"
      open
      wide
      onClose={onClose}
      description="A lesson takes three to five minutes. A drill asks for the same without help, and scores it. Your datacenter is kept, and comes back when you leave."
      buttons={
        <>
          <span className="course-menus">
            <MenuButton label="Progress" actions={actions} />
            {forTrainers.length > 0 && <MenuButton label="For trainers" actions={forTrainers} />}
          </span>
          <Button onClick={onClose}>Close</Button>
          {onCall && <Button onClick={onCall}>On call…</Button>}
          {main && (
            // oxlint-disable-next-line jsx-a11y/no-autofocus -- Enter continues the course
            <Button look="primary" autoFocus aria-disabled={isPending} onClick={main.run}>
              {main.label}
            </Button>
          )}
        </>
      }
    >
      <Problem text={asked && !chosen ? UNKNOWN : problem} />
      <Problem text={trouble && TROUBLES[trouble]} />
      {outcome && (
        <p role={outcome.isProblem ? 'alert' : 'status'} className={outcome.isProblem && 'course-problem'}>
          {outcome.text} {outcome.undo && <LinkButton onClick={outcome.undo}>Undo</LinkButton>}
        </p>
      )}
      {children}
      <Summary progress={progress} />
      <CourseList progress={progress} onBegin={onBegin} />
    </Dialog>
  );
}
