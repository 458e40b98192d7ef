/** The Learn dialog: the path or a trainer's agenda, with the learner's progress. It opens at the next step. */
import { useState, type ReactNode } from 'react';
import type { Agenda } from '../../model/agenda.ts';
import type { LearnItem } from '../../model/item.ts';
import type { Action } from '../../../console/ui/menus/action.ts';
import { Button } from '../../../console/ui/controls/button.tsx';
import { Dialog } from '../../../console/ui/layout/dialog.tsx';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { MenuButton } from '../../../console/ui/menus/menu.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { ToolButton } from '../../../console/ui/controls/tool-button.tsx';
import { IncomingCall } from '../on-call/incoming-call.tsx';
import { NEXT_NIGHT } from '../on-call/next-night.ts';
import { useProgress } from '../progress-store.ts';
import { PathTotal } from './path-total.tsx';
import { itemNamed, stationsOf, type Station } from './path.ts';
import { useProgressTools, type ProgressToolResult } from './progress-tools.ts';
import { StationSteps, StepList, type StepCallbacks } from './step-list.tsx';
import { nextOf, learnStepOf, learnStepsOf, type LearnStep } from './steps.ts';
import { TopicList, type TopicChoice } from './topic-list.tsx';
import { TopicPage } from './topic-page.tsx';
import { useStartItem, type StartItemCallbacks } from './use-start-item.ts';
import './topics.css';

type TopicsDialogProps = StartItemCallbacks & {
  items: readonly LearnItem[];
  /** The key of the item that a URL or the search requested. */
  asked?: string;
  /** The story that has just ended. Its topic is shown while a lesson is left there. */
  watched?: string;
  /** The title of the lesson or drill that is in progress. */
  openTitle: string | null;
  forTrainers: readonly Action[];
  chooseFile: (take: (file: File) => void) => void;
  /** The list of the user's own drills, if there are any. */
  ownDrills: ReactNode;
  /** The learner's agenda, if there is one, and the page on which it is handed in. */
  agenda?: (Agenda & { page: ReactNode }) | null;
  /** Further entries of the menu Progress. */
  forLearners?: readonly Action[];
};

const OWN: TopicChoice = { id: 'own', group: 'Made or received', title: 'My drills', steps: [] };

const UNKNOWN = 'The address names something that does not exist in Learn. Choose from the topics.';
const STORAGE_PROBLEMS = {
  blocked:
    'This browser cannot store data for this page, so your progress is lost when you close it. To keep it, choose Progress, then Save to a file.',
  damaged: 'The progress that was stored in this browser is damaged. Load it from a file, or begin again.',
};

function Messages({
  problems,
  outcome,
  children,
}: {
  children: ReactNode;
  problems: (string | null)[];
  outcome: ProgressToolResult | null;
}) {
  return (
    <div className="topics-messages">
      {problems.map(
        (text) =>
          text && (
            <p key={text} role="alert">
              {text}
            </p>
          ),
      )}
      {outcome && (
        <p role={outcome.isProblem ? 'alert' : 'status'}>
          {outcome.text} {outcome.undo && <LinkButton onClick={outcome.undo}>Undo</LinkButton>}
        </p>
      )}
      {children}
    </div>
  );
}

/** Focuses the primary button, so that Enter starts the next item. */
const focusNext = (page: HTMLElement | null) =>
  page?.closest('[role=dialog]')?.querySelector<HTMLElement>('.ui-primary')?.focus();

/** Lays out the two panes. The page on the right is drawn between the messages and On call. */
type Frame = (list: ReactNode, page: ReactNode) => ReactNode;

type PathProps = StepCallbacks &
  Pick<TopicsDialogProps, 'items' | 'ownDrills'> & {
    /** The item whose station is shown until the user picks another. */
    opensAt: LearnItem | undefined;
    frame: Frame;
  };

const stationWith = (stations: readonly Station[], item: LearnItem | undefined): Station =>
  stations.find(({ steps }) => item && steps.includes(item)) ??
  stations.find(({ id }) => id === item?.topic) ??
  stations[0];

function Path({ items, ownDrills, opensAt, frame, next, onBegin }: PathProps) {
  const { progress } = useProgress();
  const [picked, pick] = useState<string | null>(null);
  const stations = stationsOf(items);
  const stepsFor = (some: LearnItem[]) => some.map((item) => learnStepOf(item, progress));
  const choices = stations.map((one, place) => ({ ...one, number: place + 1, steps: stepsFor(one.steps) }));
  const station = stations.find(({ id }) => id === picked) ?? stationWith(stations, opensAt);
  const showsOwn = picked === OWN.id && Boolean(ownDrills);
  return frame(
    <TopicList
      choices={ownDrills ? [...choices, OWN] : choices}
      chosen={showsOwn ? OWN.id : station.id}
      next={next}
      onChoose={pick}
    />,
    showsOwn ? (
      <article>{ownDrills}</article>
    ) : (
      <article key={station.id}>
        <TopicPage station={station} />
        <StationSteps
          steps={stepsFor(station.steps)}
          others={stepsFor(station.others)}
          {...{ next, onBegin }}
        />
      </article>
    ),
  );
}

const lessonAfter = (story: string | undefined, items: readonly LearnItem[], steps: readonly LearnStep[]) => {
  const topic = items.find(({ kind, id }) => kind === 'story' && id === story)?.topic;
  return topic && steps.find(({ item, isDone }) => item.topic === topic && item.kind === 'lesson' && !isDone);
};

export function TopicsDialog(props: TopicsDialogProps) {
  const { items, asked, openTitle, forTrainers, chooseFile, ownDrills, agenda, onCall, onClose } = props;
  const { progress, trouble } = useProgress();
  const { actions, outcome } = useProgressTools(progress, Boolean(agenda), chooseFile);
  const wanted = asked === undefined ? undefined : itemNamed([...items, NEXT_NIGHT], asked);
  const { chosen, onBegin, problem, isLost, isPending } = useStartItem(wanted, props);
  const [wantsTopics, showTopics] = useState(false);

  if (wanted && problem === null)
    return (
      <Dialog title="Learn" open onClose={onClose} buttons={<Button onClick={onClose}>Close</Button>}>
        <p role="status">Opening “{wanted.title}”…</p>
      </Dialog>
    );

  const urgent =
    chosen && problem !== null
      ? { label: isLost ? `Open the ${chosen.kind} anyway` : 'Try again', run: () => onBegin(chosen) }
      : openTitle !== null && { label: `Continue with “${openTitle}”`, run: onClose };
  const steps = learnStepsOf(items, progress, agenda);
  const lead = nextOf(steps);
  const callbacks = { next: urgent ? undefined : lead?.item, onBegin };
  const frame: Frame = (list, page) => (
    <>
      {list}
      <div className="topics" aria-busy={isPending} ref={focusNext}>
        <Messages
          problems={[
            asked !== undefined && !chosen ? UNKNOWN : problem,
            trouble && STORAGE_PROBLEMS[trouble],
          ]}
          outcome={outcome}
        >
          {urgent && (
            <Button look="primary" aria-disabled={isPending} onClick={urgent.run}>
              {urgent.label}
            </Button>
          )}
          {openTitle !== null && (
            <p>If you start another lesson or drill, this one is kept under File, Open.</p>
          )}
        </Messages>
        {page}
        {/* An agenda for a datacenter has its own nights, and only those count. */}
        {(!agenda?.datacenter || wantsTopics) && (
          <IncomingCall onTake={() => onBegin(NEXT_NIGHT)} onChange={onCall} />
        )}
      </div>
    </>
  );
  const open = items.find(({ kind, title }) => kind !== 'story' && title === openTitle);
  return (
    <Dialog title="Learn" open onClose={onClose}>
      <div className="path-head">
        {!isPending && <PathTotal steps={steps} />}
        <p aria-live="polite">
          {isPending && <StatusBadge status="busy" pill text={`Opening “${chosen?.title}”…`} />}
        </p>
        {agenda && (
          <ToolButton
            action={{
              id: 'topics',
              label: wantsTopics ? 'Your agenda' : 'All topics',
              run: () => showTopics(!wantsTopics),
            }}
          />
        )}
        <MenuButton label="Progress" actions={[...actions, ...(props.forLearners ?? [])]} />
        <MenuButton label="For trainers" actions={forTrainers} />
      </div>
      {agenda && !wantsTopics ? (
        frame(
          <section className="path-agenda" aria-label="Agenda">
            <h3 className="topic-title">{agenda.title || 'Agenda'}</h3>
            <StepList {...callbacks} steps={steps} lead={lead} />
          </section>,
          <article>{agenda.page}</article>,
        )
      ) : (
        <Path
          {...{ items, ownDrills, frame, ...callbacks }}
          opensAt={wanted ?? open ?? (lessonAfter(props.watched, items, steps) ?? lead)?.item}
        />
      )}
      <div className="topics-close">
        <ToolButton iconOnly action={{ id: 'close', label: 'Close', icon: 'close', run: onClose }} />
      </div>
    </Dialog>
  );
}
