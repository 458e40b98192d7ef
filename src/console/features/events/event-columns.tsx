/** The columns of every list of events. */
import { levelOf } from '../../components/event-parts.tsx';
import type { EventDestination } from '../../view-models/event-target.ts';
import { eventSentence, traceTime, type NameOf } from '../../../simulation/domain/outages/event-text.ts';
import { windowsEventIdsText, windowsEventsOf, type SimEvent } from '../../../simulation/domain/events.ts';
import type { ClockText } from '../../store/clock.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';

type ColumnParts = {
  nameOf: NameOf;
  clock: ClockText;
  target: (event: SimEvent) => EventDestination | null;
  /** Opens the object that an event is about. Without it, names are plain text. */
  onOpen: ((event: SimEvent) => void) | undefined;
  goToTime: (at: SimEvent['at']) => unknown;
  /** The object whose details show the list. There, the sentence of an event about another object is a link. */
  shownIn?: string;
};

const levelText = (event: SimEvent): string => levelOf(event).text;

export const eventColumns = ({
  nameOf,
  clock,
  target,
  onOpen,
  goToTime,
  shownIn,
}: ColumnParts): GridColumn<SimEvent>[] => {
  const aboutText = (event: SimEvent): string => {
    const found = target(event);
    return found ? nameOf(found.id) : '';
  };
  // Formats the time with milliseconds, which show the order of events within a second.
  const timeText = (event: SimEvent) => `${clock(event.at)}${traceTime(event.at).slice(-4)}`;
  const isOfAnother = (event: SimEvent) =>
    shownIn !== undefined && (target(event)?.id ?? shownIn) !== shownIn;
  return [
    {
      id: 'level',
      title: 'Level',
      width: 96,
      narrow: 96,
      grow: 0,
      value: (event) => levelOf(event).rank,
      text: levelText,
      render: (event) => <StatusBadge status={levelOf(event).status} text={levelText(event)} />,
    },
    {
      id: 'time',
      title: 'Date and time',
      width: 136,
      grow: 0,
      value: (event) => event.id,
      hint: 'Click a time to see the datacenter as it was then',
      text: timeText,
      render: (event) => (
        <LinkButton inGrid onClick={() => goToTime(event.at)}>
          {timeText(event)}
        </LinkButton>
      ),
    },
    {
      id: 'event',
      title: 'Event ID',
      width: 104,
      grow: 0,
      numeric: true,
      value: (event) => windowsEventsOf(event)[0]?.id,
      text: windowsEventIdsText,
    },
    {
      id: 'description',
      title: 'Description',
      width: 260,
      narrow: 240,
      grow: 8,
      wraps: true,
      value: (event) => eventSentence(event, nameOf),
      render: (event) => (
        <span className="events-description">
          {onOpen && isOfAnother(event) ? (
            <LinkButton inGrid onClick={() => onOpen(event)}>
              {eventSentence(event, nameOf)}
            </LinkButton>
          ) : (
            eventSentence(event, nameOf)
          )}
        </span>
      ),
    },
    {
      id: 'about',
      title: 'About',
      width: 150,
      grow: 0,
      onRequest: true,
      value: aboutText,
      render: (event) =>
        onOpen && target(event) ? (
          <LinkButton inGrid onClick={() => onOpen(event)}>
            {aboutText(event)}
          </LinkButton>
        ) : (
          aboutText(event)
        ),
    },
    {
      id: 'source',
      title: 'Log',
      width: 190,
      grow: 0,
      onRequest: true,
      value: (event) => windowsEventsOf(event)[0]?.log,
      text: (event) =>
        windowsEventsOf(event)
          .map(({ log }) => log)
          .join(', '),
    },
  ];
};
