/** The pings of the last two minutes: replies above, lost ones below. */
import type { GuestReading } from '../../../simulation/domain/connect/guest.ts';
import { isLostAt, PING_WINDOW_MS, type PingGap } from '../../../simulation/domain/connect/pings.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { useClockText } from '../../store/clock.ts';

const PINGS = PING_WINDOW_MS / SECOND;

export function PingStrip({
  session: { at, pingGaps },
  gap,
}: {
  session: GuestReading;
  gap: PingGap | undefined;
}) {
  const clock = useClockText();
  const sent = Array.from({ length: PINGS }, (_, place) => ({
    place,
    sentAt: at - (PINGS - 1 - place) * SECOND,
  })).filter(({ sentAt }) => sentAt >= 0);
  const { lost = [], answered = [] } = Object.groupBy(sent, ({ sentAt }) =>
    isLostAt(pingGaps, sentAt) ? 'lost' : 'answered',
  );
  const ticks = (some: typeof sent, y: number) =>
    some.map(({ place }) => `M${3 * place} ${y}h2v1h-2z`).join('');
  return (
    <div className="ping-strip">
      <svg
        viewBox={`0 0 ${3 * PINGS} 2`}
        preserveAspectRatio="none"
        role="img"
        aria-label={`Pings of the last 2 minutes: ${answered.length} answered, ${lost.length} lost`}
      >
        <rect width="100%" height="1" />
        <path d={ticks(answered, 0)} />
        <path d={ticks(lost, 1)} data-lost />
      </svg>
      <p>
        <span>Last 2 min</span>{' '}
        {gap && (
          <span data-lost>
            No reply {gap.to === null ? `since ${clock(gap.from)}` : `${clock(gap.from)} to ${clock(gap.to)}`}
          </span>
        )}
      </p>
    </div>
  );
}
