import { useId, useState, type ReactNode } from 'react';
import type { Series } from './measured.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import { chartRows, tableRows } from './chart-rows.ts';
import { LIMIT, type ChartSpec } from './chart-specs.ts';
import { ChartTable } from './chart-table.tsx';
import { SeriesChart } from './series-chart.tsx';
import { Swatch } from './swatch.tsx';
import { chartValueText } from './value-text.ts';

type ChartCardProps = { spec: ChartSpec; series: readonly Series[]; from: SimMs; to: SimMs };

/** A chart with a legend of the current values, which can be switched to a table. */
export function ChartCard({ spec, series, from, to }: ChartCardProps) {
  const rows = chartRows(spec.lines, series, from, to);
  const now = rows.at(-1)?.values ?? [];
  const isInLegend = (i: number) => spec.look !== 'stack' || rows.some(({ values }) => values[i] > 0);
  return (
    <ChartFrame
      title={spec.title}
      chart={<SeriesChart spec={spec} rows={rows} from={from} to={to} />}
      table={<ChartTable spec={spec} rows={tableRows(spec.lines, series, from, to, 5 * MINUTE)} to={to} />}
    >
      {spec.lines.map(
        (line, i) =>
          isInLegend(i) && (
            <li key={line.name}>
              <Swatch line={line} look={spec.look} />
              {line.name}: <strong>{chartValueText(spec.unit, now[i] ?? 0)}</strong>
            </li>
          ),
      )}
      {spec.limit && (
        <li>
          <Swatch line={LIMIT} look="lines" />
          {spec.limit.name}: <strong>{chartValueText(spec.unit, spec.limit.value)}</strong>
        </li>
      )}
    </ChartFrame>
  );
}

type ChartFrameProps = { title: string; chart: ReactNode; table: ReactNode; children: ReactNode };

/** Shows the chart or its table. The children are the entries of the legend. */
export function ChartFrame({ title, chart, table, children }: ChartFrameProps) {
  const id = useId();
  const [asTable, setAsTable] = useState(false);
  return (
    <figure className="performance-card" aria-labelledby={id}>
      <div className="performance-head">
        <span id={id}>{title}</span>
        <ToolButton
          action={{ id: 'table', label: 'Table', checked: asTable, run: () => setAsTable(!asTable) }}
        />
      </div>
      {asTable ? table : chart}
      <figcaption>
        <ul className="performance-legend">{children}</ul>
      </figcaption>
    </figure>
  );
}
