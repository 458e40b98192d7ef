/** The charts of a Summary, on the time axis of the strips, with the failures marked. */
import { useState } from 'react';
import { fetchLoad } from '../../api-hooks/load.ts';
import { useRecentFailures } from '../../api-hooks/recent.ts';
import { useCurrentAnswer } from '../../api-hooks/use-current.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import type { LoadSubject } from '../../../simulation/domain/load/history.ts';
import { axisAt } from '../../../simulation/domain/outages/recent.ts';
import { formatCount } from '../../../lib/format/format.ts';
import { cpuPercent } from '../../store/selectors/cpu-average.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { hasDynamicMemory } from '../../store/selectors/hosts/host-memory.ts';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { PictureCaption } from '../../components/dashboard/summary.tsx';
import { ChartMarks, ChartTicks } from './chart-marks.tsx';
import { SeriesChart } from './series-chart.tsx';
import { summaryCharts, summaryKeys } from './summary-specs.ts';
import { Swatch } from './swatch.tsx';
import { chartValueText } from './value-text.ts';
import './performance.css';
import './summary-charts.css';

const useRecorded = (of: LoadSubject) => {
  const store = useStore();
  // If there were no recent failures or downtime anywhere, the request for this object's failures is skipped.
  const anywhere = useRecentFailures();
  const isCalm = anywhere?.failures.length === 0 && anywhere.downtime.length === 0;
  return useCurrentAnswer({
    key: ['summary', of, isCalm],
    subject: of,
    load: async (ask) => {
      const { at, tables } = store.getState();
      const [axis, key, host] = [axisAt(at), summaryKeys(of), tables.hosts.get(of as HostId)];
      const [load, measured, recent] = await Promise.all([
        fetchLoad(ask, of, { period: 'hour', points: 'changes' }),
        key.length > 0
          ? ask('performance', { query: { key, from: Math.max(0, Math.floor(axis.from)) } })
          : null,
        isCalm ? { failures: [], downtime: [] } : ask('recentFailures', { query: { of } }),
      ]);
      const charts = summaryCharts(
        { axis, load, series: measured?.items ?? [] },
        host && { ramMB: host.ramMB, isDynamic: hasDynamicMemory(host, tables) },
      );
      // A host shows only downtime from failures: a machine that was turned off on purpose would tint the charts of
      // every host in its cluster.
      const downtime = recent.downtime.filter(({ kind }) => !host || kind === 'failure');
      return { axis, charts, recent: { ...recent, downtime } };
    },
    isCostly: true,
  });
};

/** Shows the same CPU figure as the list, so that the two agree. */
function PresentCpu({ of }: { of: LoadSubject }) {
  const percent = useDatacenter((state) => cpuPercent(state, of as VmId | HostId));
  return percent !== null && <b>{percent} %</b>;
}

export function SummaryCharts({ of }: { of: LoadSubject }) {
  const { data, error } = useRecorded(of);
  const [shown, show] = useState(data);
  if (data && data !== shown) show(data);
  if (error) return <EmptyState title="The charts could not be loaded">{error.detail}</EmptyState>;
  return (
    <div className="summary-charts" aria-busy={!data}>
      {shown?.charts.map(({ spec, rows, note }, i) => (
        <div key={spec.id} className="summary-part">
          <PictureCaption title={spec.title} note={note}>
            {spec.unit === '%' ? (
              <PresentCpu of={of} />
            ) : (
              spec.lines.length === 1 && <b>{chartValueText(spec.unit, rows.at(-1)!.values[0])}</b>
            )}
          </PictureCaption>
          <Marked shown={shown} place={i} />
        </div>
      ))}
    </div>
  );
}

/** One chart with its marks. Only the first chart names the failures, and only the last labels the time axis. */
function Marked({
  shown: { axis, charts, recent },
  place,
}: {
  shown: NonNullable<ReturnType<typeof useRecorded>['data']>;
  place: number;
}) {
  const { spec, rows } = charts[place];

  const peaks = spec.lines.length > 1 && (
    <ul className="performance-peaks">
      {spec.lines.map((line, i) => (
        <li key={line.name}>
          <Swatch line={line} look="lines" /> {line.name}, peak{' '}
          {formatCount(Math.max(...rows.map(({ values }) => values[i])))}
        </li>
      ))}
    </ul>
  );
  const marks = (
    <>
      <ChartMarks {...recent} axis={axis} hasNames={place === 0} />
      {peaks}
    </>
  );
  return (
    <SeriesChart
      spec={spec}
      rows={rows}
      {...axis}
      summary={{ marks, ticks: place === charts.length - 1 && <ChartTicks axis={axis} /> }}
    />
  );
}
