/** The ticket with which a drill begins: the author's story and task, and one button. */
import type { PeopleWaiting } from '../../../../simulation/domain/services/work.ts';
import { useEffect, useId, useRef, useState } from 'react';
import { useExerciseRequest } from '../../../../console/api-hooks/exercise.ts';
import { useWork } from '../../../../console/api-hooks/impact.ts';
import type { ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import { formatQuantity } from '../../../../lib/format/format.ts';
import { same } from '../../../../lib/same.ts';
import { Button } from '../../../../console/ui/controls/button.tsx';
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import { isDialogOpen } from '../../../../console/ui/layout/is-dialog-open.ts';
import { useScrollStop } from '../../../../console/ui/layout/use-scroll-stop.ts';
import { Prose } from '../../prose.tsx';
import { BoardIcon } from './board-icon.tsx';

/** From this many words on, the ticket uses smaller type. */
const LONG = 80;

const SHOWN_AS_DOWN =
  '.app-view :is(.map-node, .map-tile, .map-square).map-error, .app-view .flow-service.flow-error';

const litBoxes = () =>
  Array.from(document.querySelectorAll(SHOWN_AS_DOWN), (element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return { x: x - 2, y: y - 2, width: width + 4, height: height + 4 };
  });

/** Dims the window, except what the picture shows as down. The console stays usable beneath it. */
function Spotlight() {
  const id = useId();
  const [boxes, setBoxes] = useState<ReturnType<typeof litBoxes>>([]);
  useEffect(() => {
    const measure = () => setBoxes((last) => (same(last, litBoxes()) ? last : litBoxes()));
    const observer = new MutationObserver(measure);
    const view = document.querySelector('.app-view');
    if (view) observer.observe(view, { subtree: true, childList: true, attributes: true });
    const listening = new AbortController();
    for (const type of ['resize', 'scroll', 'transitionend'])
      addEventListener(type, measure, { capture: true, signal: listening.signal });
    measure();
    return () => {
      observer.disconnect();
      listening.abort();
    };
  }, []);
  return (
    <svg className="ticket-spotlight" aria-hidden="true">
      <mask id={id}>
        <rect width="100%" height="100%" fill="white" />
        {boxes.map((box, index) => (
          <rect key={index} {...box} rx={6} fill="black" />
        ))}
      </mask>
      <rect width="100%" height="100%" mask={`url(#${id})`} />
    </svg>
  );
}

const waitingText = ({ staff, customers }: PeopleWaiting = { staff: 0, customers: 0 }): string | null => {
  const who = [
    staff > 0 && formatQuantity(staff, 'person', 'people'),
    customers > 0 && formatQuantity(customers, 'customer'),
  ];
  if (staff + customers === 0) return null;
  return `${who.filter(Boolean).join(' and ')} ${staff + customers === 1 ? 'is' : 'are'} waiting`;
};

export function TicketText({ drill: { story, task } }: { drill: ShownDrill }) {
  const text = useScrollStop<HTMLDivElement>();
  return (
    <div className="ticket-text" ref={text}>
      <Prose text={story} />
      <Prose text={task} />
    </div>
  );
}

export function Ticket({ drill, onLeave }: { drill: ShownDrill; onLeave: () => void }) {
  const request = useExerciseRequest();
  const waiting = waitingText(useWork()?.waiting);
  const ticket = useRef<HTMLDivElement>(null);
  // The ticket itself takes the focus, so that a screen reader begins with the story.
  useEffect(() => {
    if (!isDialogOpen()) ticket.current?.focus();
  }, []);
  return (
    <>
      <Spotlight />
      <div
        ref={ticket}
        className="ticket"
        role="group"
        aria-label="Ticket"
        tabIndex={-1}
        data-floating
        data-urgent={waiting !== null || undefined}
        data-long={`${drill.story} ${drill.task}`.split(/\s+/).length >= LONG || undefined}
      >
        <div className="ticket-head">
          <p>
            <BoardIcon name="phone" size={20} />
            <b>{waiting ?? 'New ticket'}</b>
          </p>
          <h2>{drill.title}</h2>
        </div>
        <TicketText drill={drill} />
        <div className="ticket-foot">
          <Button look="primary" data-first onClick={() => void request({ kind: 'start' })}>
            Take the ticket
          </Button>
          <small>{drill.disaster ? 'The clock waits for you.' : 'Starts the clock. You can pause.'}</small>
        </div>
        <button
          type="button"
          className="ticket-leave"
          aria-label="Leave the drill"
          title="Leave the drill"
          onClick={onLeave}
        >
          <Icon name="close" />
        </button>
      </div>
    </>
  );
}
