/** The backlog of a replication over the last day, and over the next one if nothing changes. */
import { Area, AreaChart, ReferenceLine, ResponsiveContainer, XAxis, YAxis } from 'recharts';
import type { ReplicationReport } from '../../../simulation/domain/array-replication/replication.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { useClockText } from '../../store/clock.ts';
import { PlainTable } from '../../ui/controls/plain-table.tsx';
import { ChartFrame } from './chart-card.tsx';
import { ChartCursor } from './chart-cursor.tsx';
import type { ChartRow } from './chart-rows.ts';
import type { ChartSpec } from './chart-specs.ts';
import { Swatch } from './swatch.tsx';

const SPEC: ChartSpec = {
  id: 'backlog',
  title: 'Backlog',
  unit: 'MB',
  look: 'lines',
  lines: [{ name: 'Backlog', keys: [], colour: 'var(--fill-load)' }],
};
const [PAST] = SPEC.lines;
const EXPECTED = { ...PAST, dash: '4 3' };

/** The size to use until the container has been measured. */
const FIRST_SIZE = { width: 240, height: 70 };
/** The table has a row for each hour. */
const POINTS_PER_ROW = 6;

export function BacklogChart({ report: { chart, at: now } }: { report: ReplicationReport }) {
  const clock = useClockText();
  const time = (at: SimMs) => clock(at).slice(0, -':00'.length);
  const rows: ChartRow[] = chart.map(({ at, backlogMB }) => ({ at, values: [backlogMB] }));
  const [from, to] = [chart[0].at, chart.at(-1)!.at];
  const highest = Math.max(...chart.map(({ backlogMB }) => backlogMB));
  const area = { stroke: PAST.colour, strokeWidth: 1.5, activeDot: false, isAnimationActive: false };
  return (
    <ChartFrame
      title={SPEC.title}
      chart={
        <div className="performance-chart">
          <span aria-hidden="true">{formatMB(highest)}</span>
          <div className="performance-plot">
            <div className="performance-lines" aria-hidden="true">
              <ResponsiveContainer initialDimension={FIRST_SIZE}>
                <AreaChart
                  data={rows}
                  margin={{ top: 1, right: 0, bottom: 1, left: 0 }}
                  accessibilityLayer={false}
                >
                  <XAxis hide dataKey="at" type="number" domain={[from, to]} />
                  <YAxis hide domain={[0, Math.max(1, highest)]} />

                  <Area
                    {...area}
                    dataKey={({ at, values }: ChartRow) => (at <= now ? values[0] : null)}
                    fill="var(--track)"
                    fillOpacity={1}
                  />
                  <Area
                    {...area}
                    dataKey={({ at, values }: ChartRow) => (at >= now ? values[0] : null)}
                    fill="none"
                    strokeDasharray={EXPECTED.dash}
                  />
                  <ReferenceLine x={now} stroke="var(--border-control)" />
                </AreaChart>
              </ResponsiveContainer>
            </div>
            <ChartCursor
              spec={SPEC}
              rows={rows}
              axis={{ from, to }}
              timeText={(at) => time((rows.findLast((row) => row.at <= at) ?? rows[0]).at)}
            />
          </div>
          <p aria-hidden="true">
            <span>{time(from)}</span>
            <span>{time(to)}</span>
          </p>
        </div>
      }
      table={
        <PlainTable
          title="Backlog by hour"
          rows={chart.filter(({ at }, i) => at === now || i % POINTS_PER_ROW === 0)}
          rowId={({ at }) => String(at)}
          columns={[
            { title: 'Time', cell: ({ at }) => `${time(at)}${at > now ? ', expected' : ''}` },
            { title: 'Backlog', numeric: true, cell: ({ backlogMB }) => formatMB(backlogMB) },
          ]}
        />
      }
    >
      <li>
        <Swatch line={PAST} look="lines" /> Until now
      </li>
      <li>
        <Swatch line={EXPECTED} look="lines" /> Expected
      </li>
      <li>
        Highest: <strong>{formatMB(highest)}</strong>
      </li>
    </ChartFrame>
  );
}
