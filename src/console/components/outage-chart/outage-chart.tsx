/**
 * Draws an outage chart. Positions are percentages and names are plain text, so the chart fits any width
 * without scaling its font.
 */
import { Fragment, type MouseEvent } from 'react';
import {
  chartScaleOf,
  type OutageBar,
  type OutageChartData,
} from '../../../simulation/domain/outages/outage-chart.ts';

import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { ClockText } from '../../store/clock.ts';
import { Unbroken } from '../../ui/controls/unbroken.tsx';
import { useWidth } from '../../ui/layout/use-width.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import './outage-chart.css';
import { sumOf } from '../../../lib/format/numbers.ts';

type Props = { chart: OutageChartData; clock: ClockText; onGo?: (at: SimMs) => void };

/** The widths of a numbered badge and of a letter, in pixels. */
const BADGE = 23;
const LETTER = 8;

/** States also differ in height, for grayscale printing. */
const HEIGHTS: Record<OutageBar['kind'], number> = { failure: 16, broken: 10, degraded: 8, planned: 6 };

const percent = (place: number): string => `${place.toFixed(2)}%`;

/** Moves ascending positions at least `room` apart, within 0 to 100. */
const spread = (places: readonly number[], room: number): number[] => {
  let last = -room;
  return places.map(
    (place, i) => (last = Math.min(Math.max(place, last + room), 100 - (places.length - 1 - i) * room)),
  );
};

/** One bar. Here `from` and `to` are positions in percent, not times. */
function Shape({ from, to, kind, share }: OutageBar) {
  const across = { x: percent(from), width: percent(Math.max(to - from, 0.5)) };
  const isPart = kind === 'failure' && share < 1;
  const height = isPart ? 2 + 12 * share : Math.max(2, HEIGHTS[kind] * share);
  return (
    <>
      {isPart && <rect className="outage-chart-whole" {...across} height={16} />}
      <rect
        className={`outage-chart-${kind}`}
        {...across}
        y={isPart ? 16 - height : 8 - height / 2}
        height={height}
        rx={kind === 'failure' || kind === 'planned' ? 0 : 2}
      />
    </>
  );
}

const rowsOf = ({ lanes, away }: OutageChartData) => [
  ...lanes.filter(({ group }) => group === 'Broken'),
  ...away.map((lane) => ({ ...lane, group: 'Hosts out of service', isOpen: false })),
  ...lanes.filter(({ group }) => group !== 'Broken'),
];

const KEY = [
  ['Down', 'failure', 1],
  ['Some down', 'failure', 0.25],
  ['Degraded', 'degraded', 1],
  ['Planned', 'planned', 1],
] as const;

/** The legend, which lists only the kinds of bar that the chart contains. */
export function OutageChartLegend({ chart }: Pick<Props, 'chart'>) {
  const bars = rowsOf(chart).flatMap((lane) => lane.bars);
  const drawn = KEY.filter(([, kind, share]) =>
    bars.some((it) => it.kind === kind && (kind !== 'failure' || it.share < 1 === share < 1)),
  );
  return (
    <p className="outage-chart-key">
      {drawn.map(([label, kind, share]) => (
        <span key={label}>
          <svg aria-hidden="true" width="18" height="16">
            <Shape from={5} to={95} kind={kind} share={share} />
          </svg>
          {label}
        </span>
      ))}
    </p>
  );
}

/** The time axis: the times of the marks and of both ends, where they fit, and below them the skipped durations. */
function Axis({ chart: { stretches, marks }, clock, width }: Props & { width: number }) {
  const { placeOf } = chartScaleOf(stretches);
  const end = stretches.at(-1)!.to;
  const roomOf = (text: string) => (100 * LETTER * (text.length + 1)) / width;
  const times: { place: number; text: string }[] = [];
  for (const at of [end, ...marks.map((it) => it.at), 0]) {
    const [place, text] = [placeOf(at), clock(at).replace(/:00$/, '')];
    if (times.every((it) => it.text !== text && Math.abs(it.place - place) > roomOf(times[0].text)))
      times.push({ place, text });
  }
  const hasRoom = stretches
    .slice(1, -1)
    .every(({ from, to }) => placeOf(to) - placeOf(from) > roomOf('00 min skipped'));
  const skips = stretches.slice(1).map(({ from }, i) => ({
    place: placeOf((from + stretches[i].to) / 2),
    ms: from - stretches[i].to,
  }));
  const labels = hasRoom ? skips : [{ place: 50, ms: sumOf(skips, ({ ms }) => ms) }];
  return (
    <svg className="outage-chart-axis" height={skips.length > 0 ? 40 : 22}>
      {times.map(({ place, text }) => (
        <svg key={text} x={percent(place)}>
          <path d="M0 0v5" />
          <text y="19">{text}</text>
        </svg>
      ))}
      {skips.map(({ place }) => (
        <svg key={place} x={percent(place)}>
          <path d="M-6 5l5-12M1 5l5-12" />
        </svg>
      ))}
      {labels.map(({ place, ms }) => (
        <text
          key={place}
          className="outage-chart-skipped"
          x={percent(place)}
          y="36"
        >{`${formatDuration(Math.round(ms / MINUTE) * MINUTE)} skipped${hasRoom ? '' : ' in all'}`}</text>
      ))}
    </svg>
  );
}

/**
 * The chart itself, with a line at `shownAt`. Clicking a number goes to its event; clicking elsewhere goes to the time
 * under the pointer.
 */
export function OutageChartPicture({ chart, clock, onGo, shownAt }: Props & { shownAt?: SimMs | undefined }) {
  const [{ stretches, marks, ticks }, lanes] = [chart, rowsOf(chart)];
  const [width, ref] = useWidth(450);
  const { placeOf, instantAt } = chartScaleOf(stretches);
  const x = (at: SimMs) => percent(placeOf(at));
  const badges = spread(
    marks.map(({ at }) => placeOf(at)),
    (100 * BADGE) / width,
  );
  const goToPointer = ({ clientX, currentTarget }: MouseEvent) => {
    const box = currentTarget.getBoundingClientRect();
    onGo?.(instantAt((100 * (clientX - box.left)) / box.width));
  };
  const results = lanes.map(({ name, result }) => `${name}: ${result || 'Back in service'}`).join('. ');
  return (
    <div
      className="outage-chart"
      role="img"
      aria-label={`Timeline of the numbered events. ${results}`}
      data-clickable={onGo && true}
    >
      <svg className="outage-chart-axis" height="30">
        {ticks.map((at) => (
          <line key={at} x1={x(at)} x2={x(at)} y1="24" y2="30" />
        ))}
        {marks.map(({ at, isFault }, i) => (
          <g key={i} data-fault={isFault} onClick={() => onGo?.(at)}>
            <line x1={percent(badges[i])} x2={x(at)} y1="21" y2="30" />
            <svg x={percent(badges[i])}>
              <rect x="-9.5" y="1.5" width="19" height="19" rx={isFault ? 10 : 3} />
              <text y="15.5">{i + 1}</text>
            </svg>
          </g>
        ))}
      </svg>
      <div className="outage-chart-lanes">
        <div ref={ref} className="outage-chart-layer outage-chart-ground">
          <svg>
            {marks.map(({ at }, i) => (
              <line key={i} x1={x(at)} x2={x(at)} y2="100%" />
            ))}
          </svg>
        </div>
        {lanes.map(({ group, name, bars, result, isOpen }, i) => (
          <Fragment key={i}>
            {group !== lanes[i - 1]?.group && (
              <div className="outage-chart-lane">
                <b>{group}</b>
                <span className="ui-muted">{i === 0 && 'Longest'}</span>
              </div>
            )}
            <div className="outage-chart-lane" data-open={isOpen}>
              <span title={name} data-may-cut>
                {name}
              </span>
              <svg height="16">
                <line x2="100%" y1="8" y2="8" />
                {bars.map((bar, n) => (
                  <Shape key={n} {...bar} from={placeOf(bar.from)} to={placeOf(bar.to)} />
                ))}
                {isOpen && (
                  <svg x="100%">
                    <path className="outage-chart-failure" d="M2 2l7 6-7 6z" />
                  </svg>
                )}
              </svg>
              <span>{result}</span>
            </div>
          </Fragment>
        ))}
        <div className="outage-chart-layer outage-chart-front">
          <svg aria-hidden="true" onClick={goToPointer}>
            {stretches.slice(1).map(({ from }, i) => (
              <rect key={from} x={percent(placeOf(stretches[i].to) + 0.5)} width="2%" height="100%" />
            ))}
            {shownAt !== undefined && <line x1={x(shownAt)} x2={x(shownAt)} y2="100%" />}
          </svg>
        </div>
      </div>
      <Axis chart={chart} clock={clock} width={width} />
    </div>
  );
}

/** The list of the chart's numbered events. With `onGo`, each time is a button. */
export function OutageChartMarks({ chart, clock, onGo }: Props) {
  return (
    <ol className="outage-chart-marks">
      {chart.marks.map(({ at, isFault, text }, i) => (
        <li key={i}>
          <i data-fault={isFault}>{i + 1}</i>
          {onGo ? (
            <LinkButton label={`${clock(at)}: go to event ${i + 1}`} onClick={() => onGo(at)}>
              {clock(at)}
            </LinkButton>
          ) : (
            <time className="ui-muted">{clock(at)}</time>
          )}
          <span>
            <Unbroken>{text}</Unbroken>
          </span>
        </li>
      ))}
    </ol>
  );
}
