/** Draws one step chart of values over simulated time, without animation. */
import type { ReactNode } from 'react';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { clamp, sum } from '../../../lib/format/numbers.ts';
import { useTimeText, type ClockText } from '../../store/clock.ts';
import { ChartCursor } from './chart-cursor.tsx';
import type { ChartRow } from './chart-rows.ts';
import { LIMIT, type ChartSpec } from './chart-specs.ts';
import { Plot } from './plot.tsx';
import { roundedUp, chartValueText } from './value-text.ts';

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
    (max, { values }) =>
      Math.max(
        max,
        spec.look === 'stack' ? values.reduce((sum, value) => sum + value, 0) : Math.max(...values),
      ),
    spec.limit?.value ?? 0,
  );

/** Returns the top of the scale. With `isClose`, it fits the values, with headroom for the names of failures. */
const topOf = ({ unit }: ChartSpec, max: number, isClose: boolean): number => {
  if (unit === '%') return isClose ? clamp(roundedUp(1.3 * max), 10, 100) : 100;
  return unit === 'MB' || unit === 'VMs' ? Math.max(1, max) : roundedUp(isClose ? 1.2 * max : max);
};

const areasOf = ({ look, lines }: ChartSpec, rows: readonly ChartRow[]) =>
  lines.map(({ colour, dash }, i) => {
    const points = rows.map(({ at, values }) => {
      const base = look === 'stack' ? sum(values.slice(0, i)) : 0;
      return { at, base, value: base + values[i] };
    });
    // In a stack, a layer's outline would cover its neighbors wherever the layer is 0.
    return look === 'stack'
      ? { points, dash, stroke: i === 0 ? 'var(--fill-load)' : 'none', fill: colour }
      : { points, dash, stroke: colour, fill: 'var(--track)', fillOpacity: i === 0 ? 1 : 0.6 };
  });

/** Labels only the top of the scale and the two ends of the time axis, so that the chart fits a short pane. */
export function SeriesChart({ spec, rows, from, to, long, summary }: SeriesChartProps) {
  const clock = useTimeText();
  const goToTime = useGoToTime();
  const top = topOf(spec, highest(spec, rows), summary !== undefined);
  const time = long?.timeText ?? ((at: SimMs) => clock(at).slice(0, to - from < 4 * MINUTE ? 8 : 5));
  // At the very start there is only one instant, but an area needs two points.
  const drawn = rows.length > 1 ? rows : [rows[0], { ...rows[0], at: from + 1 }];

  return (
    <div className="performance-chart">
      <span aria-hidden="true">
        {summary && spec.unit !== '%' && spec.unit !== 'MB'
          ? formatCount(top)
          : chartValueText(spec.unit, top)}
      </span>
      <div className="performance-plot">
        <Plot
          from={from}
          to={to}
          top={top}
          areas={areasOf(spec, drawn)}
          hasSteps
          topLine={spec.limit ? { stroke: LIMIT.colour, dash: LIMIT.dash } : { stroke: 'var(--border-soft)' }}
          knownFrom={long?.knownFrom}
        />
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
