/** The parts of an event that look the same in every list. */
import { eventSentence } from '../../simulation/domain/outages/event-text.ts';
import { SIM_EVENTS, type SimEvent, type EventLevel } from '../../simulation/domain/events.ts';
import { useNameOf } from '../store/hooks.tsx';
import { useTables } from '../store/use-tables.ts';
import { StatusShape, type Status } from '../ui/controls/status-badge.tsx';
import type { ViewProps } from '../ui/layout/view-props.ts';
import { eventDestinationOf } from '../view-models/event-target.ts';
import './event-parts.css';

export const LEVELS: Record<EventLevel, { status: Status; text: string; rank: number }> = {
  info: { status: 'ok', text: 'Information', rank: 0 },
  warning: { status: 'warning', text: 'Warning', rank: 1 },
  error: { status: 'error', text: 'Error', rank: 2 },
  critical: { status: 'error', text: 'Critical', rank: 3 },
};

export const levelOf = ({ kind }: SimEvent) => LEVELS[SIM_EVENTS[kind].level];

/** The icon for an event's level. Information events get an empty placeholder. */
export function EventShape({ fact }: { fact: SimEvent }) {
  const { status, text } = levelOf(fact);
  return status === 'ok' ? <span /> : <StatusShape status={status} title={text} />;
}

type EventLinkProps = { fact: SimEvent; goTo?: ViewProps['goTo']; textOf?: typeof eventSentence };

/** The sentence of an event, as a link to the object that the event concerns. */
export function EventLink({ fact, goTo, textOf = eventSentence }: EventLinkProps) {
  const text = textOf(fact, useNameOf());
  const target = eventDestinationOf(fact, useTables());
  if (!goTo || !target) return <span className="event-link">{text}</span>;
  return (
    <button type="button" className="event-link" onClick={() => goTo(target.view, target.selected)}>
      {text}
    </button>
  );
}
