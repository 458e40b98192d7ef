import { useState } from 'react';
import { useCurrentAnswer } from '../../api-hooks/use-current.ts';
import { HOUR } from '../../../simulation/domain/units.ts';
import { useStore } from '../../store/hooks.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { Part } from '../../ui/loading/part.tsx';
import { ChartCard } from './chart-card.tsx';
import type { ChartSpec } from './chart-specs.ts';
import './performance.css';

const useLastHour = (specs: readonly ChartSpec[]) => {
  const store = useStore();
  const keys = [...new Set(specs.flatMap(({ lines }) => lines.flatMap((line) => line.keys)))];
  return useCurrentAnswer({
    key: ['performance', keys],
    load: async (ask) => {
      const to = store.getState().at;
      const from = Math.max(0, Math.floor(to) - HOUR);
      return { series: (await ask('performance', { query: { key: keys, from } })).items, from, to };
    },
    enabled: keys.length > 0,
    isCostly: true,
  });
};

type Shown = { specs: readonly ChartSpec[]; data: NonNullable<ReturnType<typeof useLastHour>['data']> };

/** Charts of the last hour of simulated time, refetched as time passes. */
export function Charts({ specs }: { specs: readonly ChartSpec[] }) {
  const { data, error } = useLastHour(specs);
  const [shown, show] = useState<Shown | null>(null);
  // Keeps the previous charts in the layout until the next response arrives; the style sheet hides their lines.
  if (data && (data !== shown?.data || specs !== shown.specs)) show({ specs, data });
  if (specs.length === 0)
    return (
      <EmptyState title="No performance data">
        To see performance data, select a host, a virtual machine or a LUN.
      </EmptyState>
    );
  if (error) return <EmptyState title="The performance data could not be loaded">{error.message}</EmptyState>;
  if (!shown) return <EmptyState title="Loading performance data…" />;
  return (
    <div className="performance" aria-busy={!data}>
      {shown.specs.map((spec) => (
        <Part key={spec.id} name={`The chart "${spec.title}"`}>
          <ChartCard spec={spec} {...shown.data} />
        </Part>
      ))}
    </div>
  );
}
