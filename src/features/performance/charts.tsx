import { useState } from 'react';
import { useSeries } from '../../client/queries.ts';
import { HOUR, type SimMs } from '../../domain/units.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { Part } from '../../ui/loading/part.tsx';
import { ChartCard } from './chart-card.tsx';
import type { ChartSpec } from './chart-specs.ts';
import { useSampledNow } from './use-sampled-now.ts';
import './performance.css';

type Shown = {
  specs: readonly ChartSpec[];
  data: NonNullable<ReturnType<typeof useSeries>['data']>;
  from: SimMs;
  to: SimMs;
  epoch: number;
};

/** Charts over the last hour of simulated time, asked for again as it passes. */
export function Charts({ specs }: { specs: readonly ChartSpec[] }) {
  const now = useSampledNow();
  const epoch = useDatacenter((state) => state.epoch);
  const from = Math.max(0, Math.floor(now) - HOUR);
  const keys = [...new Set(specs.flatMap(({ lines }) => lines.flatMap((line) => line.keys)))];
  const { data, error, isPlaceholderData } = useSeries(keys, from, now);
  const [shown, show] = useState<Shown | null>(null);
  // Drawing is dear: once a second is enough, when what was asked for is there.
  if (
    data &&
    !isPlaceholderData &&
    (data !== shown?.data || now !== shown.to || specs !== shown.specs || epoch !== shown.epoch)
  )
    show({ specs, data, from, to: now, epoch });
  if (specs.length === 0)
    return (
      <EmptyState title="No performance data">
        To see performance data, select a host, a virtual machine or a LUN.
      </EmptyState>
    );
  if (error && !data)
    return <EmptyState title="The performance data could not be loaded">{error.message}</EmptyState>;
  if (!shown) return <EmptyState title="Loading performance data…" />;
  return (
    <div className="performance" aria-busy={shown.epoch !== epoch}>
      {shown.specs.map((spec) => (
        <Part key={spec.id} name={`The chart "${spec.title}"`}>
          <ChartCard spec={spec} series={shown.data.items} from={shown.from} to={shown.to} />
        </Part>
      ))}
    </div>
  );
}
