import { levelOf } from '../../components/event-parts.tsx';
import type { EventDestination } from '../../view-models/event-target.ts';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import { eventSentence } from '../../../simulation/domain/outages/event-text.ts';
import { windowsEventsOf, type SimEvent } from '../../../simulation/domain/events.ts';
import { useDateTimeText } from '../../store/date-clock.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';

type EventDetailsProps = { fact: SimEvent; target: EventDestination | null; onOpen: () => void };

/** Shows the selected event with its log, and links to the object that it is about. */
export function EventDetails({ fact, target, onOpen }: EventDetailsProps) {
  const nameOf = useNameOf();
  const clock = useDateTimeText();
  const goToTime = useGoToTime();
  const { status, text } = levelOf(fact);
  const logged = windowsEventsOf(fact).map(({ id, log }) => `Event ${id} in the ${log} log`);
  return (
    <div className="events-details">
      <h3>{eventSentence(fact, nameOf)}</h3>
      <p className="ui-muted">
        <StatusBadge status={status} text={text} />
        <time>{clock(fact.at)}</time>
        <span>{logged.join('; ') || 'No Windows event ID'}</span>
      </p>
      <p>
        {target && <LinkButton onClick={onOpen}>Show {nameOf(target.id)}</LinkButton>}
        <LinkButton onClick={() => void goToTime(fact.at)}>Go back to this event</LinkButton>
      </p>
    </div>
  );
}
