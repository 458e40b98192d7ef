/** Draws one step chart of values over simulated time, without animation. */
import type { ReactNode } from 'react';
import { Area, AreaChart, ReferenceArea, ReferenceLine, ResponsiveContainer, XAxis, YAxis } from 'recharts';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { clamp, sum } from '../../../lib/format/numbers.ts';
import { useTimeText, type ClockText } from '../../store/clock.ts';
import { ChartCursor } from './chart-cursor.tsx';
import type { ChartRow } from './chart-rows.ts';
import { LIMIT, type ChartSpec } from './chart-specs.ts';
import { roundedUp, chartValueText } from './value-text.ts';

/** The size to use until the container has been measured. */
const FIRST_SIZE = { width: 240, height: 70 };

type SeriesChartProps = {
  spec: ChartSpec;
  rows: readonly ChartRow[];
  from: SimMs;
  to: SimMs;
  /** For a chart that can reach back before the start: its time labels, and the end of the pale, assumed part. */
  long?: { timeText: ClockText; knownFrom: SimMs };
  /**
   * For a chart in a Summary: its overlay, and the labels of its time axis. Clicking such a chart does not go back in
   * time.
   */
  summary?: { marks: ReactNode; ticks: ReactNode };
};

const highest = (spec: ChartSpec, rows: readonly ChartRow[]): number =>
  rows.reduce(
    (max, { values }) => Math.max(max, spec.look === 'stack' ? sum(values) : Math.max(...values)),
    spec.limit?.value ?? 0,
  );

/** Returns the top of the scale. With `isClose`, it fits the values, with headroom for the names of failures. */
const topOf = ({ unit }: ChartSpec, max: number, isClose: boolean): number => {
  if (unit === '%') return isClose ? clamp(roundedUp(1.3 * max), 10, 100) : 100;
  return unit === 'MB' || unit === 'VMs' ? Math.max(1, max) : roundedUp(isClose ? 1.2 * max : max);
};

/** Labels only the top of the scale and the two ends of the time axis, so that the chart fits a short pane. */
export function SeriesChart({ spec, rows, from, to, long, summary }: SeriesChartProps) {
  const clock = useTimeText();
  const goToTime = useGoToTime();
  const top = topOf(spec, highest(spec, rows), summary !== undefined);
  const time = long?.timeText ?? ((at: SimMs) => clock(at).slice(0, to - from < 4 * MINUTE ? 8 : 5));
  const isStack = spec.look === 'stack';
  // At the very start there is only one instant, but an area needs two points.
  const data = rows.length > 1 ? [...rows] : [rows[0], { ...rows[0], at: from + 1 }];

  return (
    <div className="performance-chart">
      <span aria-hidden="true">
        {summary && spec.unit !== '%' && spec.unit !== 'MB'
          ? formatCount(top)
          : chartValueText(spec.unit, top)}
      </span>
      <div className="performance-plot">
        <div className="performance-lines" aria-hidden="true">
          <ResponsiveContainer initialDimension={FIRST_SIZE}>
            <AreaChart
              data={data}
              margin={{ top: 1, right: 0, bottom: 1, left: 0 }}
              accessibilityLayer={false}
            >
              <XAxis hide dataKey="at" type="number" domain={[from, Math.max(to, from + 1)]} />
              <YAxis hide domain={[0, top]} />

              <ReferenceLine
                y={top}
                ifOverflow="visible"
                stroke={spec.limit ? LIMIT.colour : 'var(--border-soft)'}
                strokeDasharray={spec.limit && LIMIT.dash}
              />
              {spec.lines.map((line, i) => (
                <Area
                  key={line.name}
                  dataKey={(row: ChartRow) => row.values[i]}
                  type="stepAfter"
                  stackId={isStack ? 'all' : undefined}
                  // In a stack, a layer's outline would cover its neighbors wherever the layer is 0.
                  stroke={!isStack ? line.colour : i === 0 ? 'var(--fill-load)' : 'none'}
                  strokeWidth={1.5}
                  strokeDasharray={line.dash}
                  fill={isStack ? line.colour : 'var(--track)'}
                  fillOpacity={isStack || i === 0 ? 1 : 0.6}
                  activeDot={false}
                  isAnimationActive={false}
                />
              ))}
              {long && long.knownFrom > from && (
                <ReferenceArea
                  x1={from}
                  x2={long.knownFrom}
                  fill="var(--bg)"
                  fillOpacity={0.3}
                  zIndex={300}
                />
              )}
            </AreaChart>
          </ResponsiveContainer>
        </div>
        {summary?.marks}
        <ChartCursor
          spec={spec}
          rows={rows}
          axis={{ from, to }}
          timeText={long?.timeText ?? clock}
          onPick={summary ? undefined : (at) => void goToTime(at)}
        />
      </div>
      <p aria-hidden="true">
        {summary ? (
          summary.ticks
        ) : (
          <>
            <span>{time(from)}</span>
            <span>{time(to)}</span>
          </>
        )}
      </p>
    </div>
  );
}
