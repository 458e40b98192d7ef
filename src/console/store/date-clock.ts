/** Formats times with their date, for lists that go back for months. */
import { timeText } from '../../simulation/domain/text/clock-text.ts';
import { dateText, type ClockText } from './clock.ts';
import { useDatacenter } from './hooks.tsx';

/** `2009-03-02 08:01:13` in the datacenter's clock. */
export const useDateTimeText = (): ClockText => {
  const startsAt = useDatacenter((state) => state.datacenter?.startsAt ?? '1970-01-01T00:00:00');
  return (at) => `${dateText(startsAt, at)} ${timeText(startsAt, at)}`;
};
