/** A cursor that shows a chart's values at the instant under the pointer. The arrow keys move it from row to row. */
import { useState, type KeyboardEvent, type MouseEvent } from 'react';
import { percentOn, type TimeAxis } from '../../../simulation/domain/outages/recent.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { clamp } from '../../../lib/format/numbers.ts';
import type { ClockText } from '../../store/clock.ts';
import type { ChartRow } from './chart-rows.ts';
import type { ChartSpec } from './chart-specs.ts';
import { ChartTip } from './chart-tip.tsx';
import { chartValueText } from './value-text.ts';

type ChartCursorProps = {
  spec: ChartSpec;
  rows: readonly ChartRow[];
  axis: TimeAxis;
  timeText: ClockText;
  onPick?: (at: SimMs) => void;
};

export function ChartCursor({ spec, rows, axis, timeText, onPick }: ChartCursorProps) {
  const [pointed, point] = useState<SimMs | null>(null);
  const at = clamp(pointed ?? axis.to, axis.from, axis.to);
  // A value holds until the next row. The Recharts tooltip would pick the nearest row, which may not have begun yet.
  const place = Math.max(
    0,
    rows.findLastIndex((row) => row.at <= at),
  );
  const time = `${timeText(at)}${at < 0 ? ', assumed' : ''}`;
  const values = spec.lines.map(
    ({ name }, i) => `${name} ${chartValueText(spec.unit, rows[place].values[i])}`,
  );
  const instantOf = ({ currentTarget, clientX }: MouseEvent) => {
    const { left, width } = currentTarget.getBoundingClientRect();
    return Math.round(axis.from + (axis.to - axis.from) * clamp((clientX - left) / width, 0, 1));
  };
  const pick = (instant: SimMs) => {
    point(instant);
    if (instant >= 0) onPick?.(instant);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') return pick(at);
    const next = {
      ArrowLeft: rows.findLastIndex((row) => row.at < at),
      ArrowRight: place + 1,
      Home: 0,
      End: Infinity,
    }[event.key];
    if (next === undefined || event.altKey || event.ctrlKey) return;
    event.preventDefault();
    point(rows[clamp(next, 0, rows.length - 1)].at);
  };
  const percent = percentOn(axis, at);
  return (
    <div
      className="performance-cursor"
      role="slider"
      tabIndex={0}
      aria-label={spec.title}
      aria-valuemin={0}
      aria-valuemax={rows.length - 1}
      aria-valuenow={place}
      aria-valuetext={`${time}: ${values.join(', ')}`}
      onPointerMove={(event) => point(instantOf(event))}
      onPointerLeave={() => point(null)}
      onClick={(event) => pick(instantOf(event))}
      onFocus={() => point(at)}
      onBlur={() => point(null)}
      onKeyDown={onKeyDown}
    >
      {pointed !== null && (
        <>
          <i style={{ left: `${percent}%` }} />
          <ChartTip spec={spec} row={rows[place]} time={time} percent={percent} />
        </>
      )}
    </div>
  );
}
