import type { ChartRow } from './chart-rows.ts';
import type { ChartSpec } from './chart-specs.ts';
import { Swatch } from './swatch.tsx';
import { chartValueText } from './value-text.ts';

type ChartTipProps = { spec: ChartSpec; row: ChartRow; time: string; percent: number };

/** The tooltip with the values at the cursor. It sits on the side of the cursor that has more space. */
export function ChartTip({ spec, row, time, percent }: ChartTipProps) {
  return (
    <div
      className="performance-tip"
      style={percent > 50 ? { right: `${100 - percent}%` } : { left: `${percent}%` }}
    >
      <strong>{time}</strong>
      <ul>
        {spec.lines.map((line, i) => (
          <li key={line.name}>
            <Swatch line={line} look={spec.look} /> {line.name}: {chartValueText(spec.unit, row.values[i])}
          </li>
        ))}
      </ul>
    </div>
  );
}
