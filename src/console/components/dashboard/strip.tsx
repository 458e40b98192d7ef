/** Downtime on a time axis. A failure is a thick red bar; planned downtime and a degraded service are thin ones. */
import type { CSSProperties, MouseEvent } from 'react';
import { timeOfDay } from '../../../simulation/domain/clusters/failback.ts';
import {
  axisAt,
  percentOn,
  type DownSpan,
  type RecentFailures,
  type TimeAxis,
} from '../../../simulation/domain/outages/recent.ts';
import { MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { downSpanText } from '../../view-models/dashboard/strips.ts';
import { useClockText, useTimeText, type ClockText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import './strip.css';

/** The minimum width of a bar: about 2 px, so that the pause of a live migration is visible. */
const MIN_PERCENT = 0.9;
const MAX_DESCRIBED = 5;

type StripProps<S> = { spans: readonly S[]; axis: TimeAxis; clock: ClockText; onOpen?: (span: S) => void };

function Strip<S extends DownSpan>({ spans, axis, clock, onOpen }: StripProps<S>) {
  const descriptions = spans
    .toSorted((a, b) => b.from - a.from)
    .slice(0, MAX_DESCRIBED)
    .map((span) => downSpanText(span, clock));
  const more = spans.length > MAX_DESCRIBED ? `; ${spans.length - MAX_DESCRIBED} earlier` : '';
  return (
    <span className="strip" role="img" aria-label={descriptions.join('; ') + more}>
      {spans.map((span) => {
        const end = percentOn(axis, span.to ?? axis.to);
        const width = Math.max(MIN_PERCENT, end - percentOn(axis, span.from));
        const open = (event: MouseEvent) => {
          // Otherwise the click would also select the row, which leaves the tab that `onOpen` opens.
          event.stopPropagation();
          onOpen?.(span);
        };
        return (
          <i
            key={`${span.kind} ${span.from}`}
            role="presentation"
            className={`strip-${span.kind}`}
            style={{ left: `${Math.max(0, end - width)}%`, width: `${width}%` }}
            title={downSpanText(span, clock)}
            onClick={onOpen && open}
          />
        );
      })}
    </span>
  );
}

/** Returns the time axis, which advances once per simulated second. */
const useAxis = (): TimeAxis => axisAt(useDatacenter(({ at }) => Math.ceil(at / SECOND) * SECOND));

type LiveStripProps<S> = Pick<StripProps<S>, 'spans' | 'onOpen'>;

function Moving<S extends DownSpan>(props: LiveStripProps<S>) {
  return <Strip {...props} axis={useAxis()} clock={useClockText()} />;
}

/** A strip that ends at the current time. An empty strip does not subscribe to the clock. */
export function LiveStrip<S extends DownSpan>(props: LiveStripProps<S>) {
  return props.spans.length === 0 ? <span className="strip" /> : <Moving {...props} />;
}

/** The axis labels in the header of a list: one time tick, and "now" at the end. */
export function StripLegend({ recent }: { recent: RecentFailures | undefined }) {
  const last = recent?.downtime.at(-1);
  return (
    <span className="strip-legend" aria-hidden="true">
      {last && <Tick failure={last.from} />}
      <span>now</span>
    </span>
  );
}

/** The range, in percent, in which a label fits between the title and "now". */
const LABELED = { min: 38, max: 68 };

/**
 * Labels the full minute nearest to the last failure if the label fits there, and otherwise the one nearest to the
 * middle of the axis.
 */
function Tick({ failure }: { failure: SimMs }) {
  const [axis, time] = [useAxis(), useTimeText()];
  const offset = useDatacenter(({ datacenter }) => timeOfDay(datacenter!.startsAt));
  const minuteNear = (instant: SimMs) => Math.round((instant + offset) / MINUTE) * MINUTE - offset;
  const percent = percentOn(axis, minuteNear(failure));
  const at = minuteNear(
    percent >= LABELED.min && percent <= LABELED.max ? failure : (axis.from + axis.to) / 2,
  );
  return (
    <span className="strip-tick" style={{ '--at': `${percentOn(axis, at)}%` } as CSSProperties}>
      <span>{time(at).slice(0, 5)}</span>
    </span>
  );
}
