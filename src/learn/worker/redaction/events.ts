/** Filters the events that a learner sees during a drill. */
import { SIM_EVENTS, type SimEvent, type UnloggedEventName } from '../../../simulation/domain/events.ts';
import { ENCRYPTED_COPY } from '../../../simulation/domain/machines/encryption.ts';
import { UNLOGGED_EVENTS } from './event-table.ts';

const isShown = ({ kind }: SimEvent): boolean =>
  SIM_EVENTS[kind].event !== undefined ||
  SIM_EVENTS[kind].resourceEvent !== undefined ||
  UNLOGGED_EVENTS[kind as UnloggedEventName] === 'shown';

/** No log says that the data of a copy is encrypted. */
const withoutMark = (event: SimEvent): SimEvent => {
  if (event.data?.copy !== ENCRYPTED_COPY.copy) return event;
  const { copy: _mark, ...data } = event.data;
  return { ...event, data };
};

/** Also removes the causes, because a Windows log does not say which entry led to which. */
export const redactEvents = (events: readonly SimEvent[]): SimEvent[] =>
  events.filter(isShown).map((event) => ({ ...withoutMark(event), cause: 0 }));
