/**
 * The CPU Average column for virtual machines and hosts. The value changes over time, so it is not part of the row
 * data: each visible cell calculates its own.
 */
import { useEffect, useMemo, useState } from 'react';
import type { HostId, VmId } from '../../simulation/domain/ids.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { useDatacenter, useStoreToSubscribe } from '../store/hooks.tsx';
import type { GridColumn } from '../ui/grid/grid-types.ts';
import type { GridMemory } from '../ui/grid/use-grid-memory.ts';
import { lazyValue } from '../ui/loading/lazy.tsx';

type Row = { id: VmId | HostId };

/** The load model is loaded lazily so that it does not delay the first view. Cells stay empty until it arrives. */
const [useAverages] = lazyValue(() => import('../store/selectors/cpu-average.ts'));

const textOf = (percent: number | null): string => (percent === null ? '' : `${percent} %`);

const HIGH_PERCENT = 90;

function CpuCell({ id }: Row) {
  const averages = useAverages();
  const percent = useDatacenter((state) => averages?.cpuPercent(state, id) ?? null);
  return percent !== null && percent > HIGH_PERCENT ? (
    <b className="ui-status ui-status-warning">{textOf(percent)}</b>
  ) : (
    textOf(percent)
  );
}

export const useCpuColumn = (): GridColumn<Row> => {
  const store = useStoreToSubscribe();
  const averages = useAverages();
  return useMemo(
    () => ({
      id: 'cpu',
      title: 'CPU Average',
      short: 'CPU',
      width: 58,
      grow: 0,
      numeric: true,
      unsearchable: true,
      hint: 'Utilization of its processors in the present simulated minute',
      value: ({ id }) => averages?.cpuPercent(store.getState(), id),
      text: ({ id }) => textOf(averages?.cpuPercent(store.getState(), id) ?? null),
      render: ({ id }) => <CpuCell id={id} />,
    }),
    [store, averages],
  );
};

const SORT_AGAIN_MS = 2_000;
const minuteOf = ({ at }: { at: number }): number => Math.floor(at / MINUTE);

/**
 * Re-sorts a grid periodically while it is sorted by CPU Average or Downtime. It does so by copying the `columns`
 * array, since a new array makes the grid sort all rows again.
 */
export const useCpuSorting = <R,>(memory: GridMemory<R>): GridMemory<R> => {
  const store = useStoreToSubscribe();
  const { columns, sort } = memory;
  const [renewed, renew] = useState({ of: columns, columns });
  const isSorted = sort?.column === 'cpu' || sort?.column === 'downtime';
  useEffect(() => {
    if (!isSorted) return;
    let seen = store.getState();
    const timer = setInterval(() => {
      const state = store.getState();
      if (state.tables === seen.tables && minuteOf(state) === minuteOf(seen)) return;
      seen = state;
      renew({ of: columns, columns: [...columns] });
    }, SORT_AGAIN_MS);
    return () => clearInterval(timer);
  }, [store, isSorted, columns]);
  return renewed.of === columns ? { ...memory, columns: renewed.columns } : memory;
};
