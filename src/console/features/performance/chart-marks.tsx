/** The overlay on a chart of the recent past: a band for each downtime, and a line for each failure. */
import type { CSSProperties } from 'react';
import { timeOfDay } from '../../../simulation/domain/clusters/failback.ts';
import { percentOn, type RecentFailures, type TimeAxis } from '../../../simulation/domain/outages/recent.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { useClockText, useTimeText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { Icon } from '../../ui/controls/icons.tsx';

const MAX_NAMED = 3;
const MAX_LETTERS = 20;

type ChartMarksProps = RecentFailures & { axis: TimeAxis; hasNames: boolean };

export function ChartMarks({ failures, downtime, axis, hasNames }: ChartMarksProps) {
  const clock = useClockText();
  const worst = failures
    .toSorted((a, b) => b.outages - a.outages || b.at - a.at)
    .slice(0, hasNames ? MAX_NAMED : 0);
  return (
    <div className="performance-marks">
      {downtime.map(({ from, to, kind }) => (
        <i
          key={`${kind} ${from}`}
          data-kind={kind}
          style={{ left: `${percentOn(axis, from)}%`, right: `${100 - percentOn(axis, to ?? axis.to)}%` }}
        />
      ))}
      {failures.map(
        ({ at }, i) =>
          at >= axis.from && <i key={i} data-kind="fault" style={{ left: `${percentOn(axis, at)}%` }} />,
      )}
      {failures
        .filter((one) => worst.includes(one))
        .map(({ at, cause }, i) => {
          const percent = percentOn(axis, at);
          // A long label crosses its line, so it shows its time instead of an icon, which would sit at the wrong instant.
          const isTimed = at < axis.from || failures.length > 1 || cause.length > MAX_LETTERS;
          const isBefore = percent > 50;
          return (
            <div
              key={i}
              data-before={isBefore || undefined}
              style={{ '--room': `${isBefore ? 100 - percent : percent}%` } as CSSProperties}
            >
              {!isTimed && <Icon name="error" size={12} title={`At ${clock(at)}`} />}
              <span data-may-cut>
                {isTimed && `${clock(at).slice(0, -':00'.length)} `}
                {cause}
              </span>
            </div>
          );
        })}
    </div>
  );
}

const STEPS_MIN = [1, 2, 5, 10, 15, 20];
const MAX_STEPS = 5;

/** The labels of the time axis, at whole minutes of the datacenter's clock. */
export function ChartTicks({ axis }: { axis: TimeAxis }) {
  const time = useTimeText();
  const offset = useDatacenter(({ datacenter }) => timeOfDay(datacenter!.startsAt));
  const stepMs = MINUTE * STEPS_MIN.find((minutes) => axis.to - axis.from <= MAX_STEPS * minutes * MINUTE)!;
  const first = Math.ceil((axis.from + offset) / stepMs) * stepMs - offset;
  return Array.from({ length: Math.floor((axis.to - first) / stepMs) + 1 }, (_, i) => first + i * stepMs).map(
    (at) => (
      <span
        key={at}
        className="performance-tick"
        style={{ '--at': `${percentOn(axis, at)}%` } as CSSProperties}
      >
        {time(at).slice(0, 5)}
      </span>
    ),
  );
}
