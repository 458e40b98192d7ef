/** The charts of a Summary, each with its rows. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { LoadHistory, LoadSubject } from '../../../simulation/domain/load/history.ts';
import type { TimeAxis } from '../../../simulation/domain/outages/recent.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { chartRows, valueAt, type ChartRow } from './chart-rows.ts';
import type { ChartLine, ChartSpec, ChartUnit } from './chart-specs.ts';
import type { Series, SeriesKey } from './measured.ts';

export type SummaryChart = { spec: ChartSpec; rows: ChartRow[]; note?: string };

export type RecordedLoad = { axis: TimeAxis; load: LoadHistory; series: readonly Series[] };

/** The recorded quantities that the charts of a subject need besides its load. */
export const summaryKeys = (of: LoadSubject): SeriesKey[] => {
  if (of.startsWith('vm:')) return [];
  return of.startsWith('host:') ? [`memory|${of as HostId}`] : ['save|hosts', 'restore|hosts'];
};

const specOf = (title: string, unit: ChartUnit): ChartSpec => ({
  id: title,
  title,
  unit,
  look: 'lines',
  lines: [{ name: title, colour: 'var(--text-quiet)', keys: [] }],
});

/** Converts a series to rows. Before its first step, the value is assumed to equal that of the first step. */
const rowsOf = ({ at, values }: Pick<Series, 'at' | 'values'>, { from, to }: TimeAxis): ChartRow[] =>
  [from, ...at.filter((instant) => instant > from && instant < to), to].map((instant) => ({
    at: instant,
    values: [valueAt({ at, values }, Math.max(instant, at[0]))],
  }));

const savedState = ({ series, axis }: RecordedLoad): SummaryChart[] => {
  const lines: ChartLine[] = [
    { name: 'Save', colour: 'var(--status-busy)', keys: ['save|hosts'] },
    { name: 'Restore', colour: 'var(--status-busy)', dash: '3 2', keys: ['restore|hosts'] },
  ];
  const rows = chartRows(lines, series, axis.from, axis.to);
  const isFlat = rows.every(({ values }) => sum(values) === 0);
  return isFlat ? [] : [{ spec: { ...specOf('Saved state', 'MB/s'), lines }, rows, note: 'all hosts, MB/s' }];
};

/** Builds the charts. `host` is set if the subject is a host. */
export const summaryCharts = (
  recorded: RecordedLoad,
  host?: { ramMB: number; isDynamic: boolean },
): SummaryChart[] => {
  const { axis, load, series } = recorded;

  const { at, cpuPercent, iops } = load;
  if (!cpuPercent)
    return [
      { spec: specOf('Guest I/O', 'IOPS'), note: 'requested', rows: rowsOf({ at, values: iops }, axis) },
      ...savedState(recorded),
    ];
  const cpu = { spec: specOf('CPU', '%'), rows: rowsOf({ at, values: cpuPercent }, axis) };
  if (!host) return [cpu];
  const spec = { ...specOf('Memory of machines', 'MB'), limit: { name: 'Installed', value: host.ramMB } };
  return [
    cpu,
    {
      spec,
      rows: rowsOf(series[0], axis),
      note: host.isDynamic ? 'without what Dynamic Memory adds' : undefined,
    },
  ];
};
