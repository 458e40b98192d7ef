/**
 * The outage strip and the downtime cell for lists of virtual machines. Like CPU Average, their values are not part of
 * the row data.
 */
import { createContext, use, useMemo } from 'react';
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { RecentFailures } from '../../../simulation/domain/outages/recent.ts';
import {
  downText,
  stripSpans,
  vmSpans,
  type OlderOutages,
  type VmSpan,
} from '../../view-models/dashboard/strips.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { LiveStrip, StripLegend } from './strip.tsx';

/** Data shared by the cells. It is passed by context because new column definitions would re-sort thousands of rows. */
export const StripContext = createContext<{
  older: OlderOutages;
  recent?: RecentFailures;
  onOpen?: (span: VmSpan) => void;
}>({ older: new Map() });

export function MachinesStrip({ vms }: { vms: readonly VmId[] }) {
  const { older, onOpen } = use(StripContext);
  const spans = useDerived(
    useMemo(() => stableValue((state) => stripSpans(vms, state, older)), [vms, older]),
  );
  return <LiveStrip spans={spans} onOpen={onOpen} />;
}

export function DowntimeText({ vm }: { vm: VmId }) {
  const { older } = use(StripContext);
  return useDatacenter((state) => downText(vmSpans(vm, state, older), state.at));
}

function Legend() {
  return <StripLegend recent={use(StripContext).recent} />;
}

/** The column definition without `render`, which each list adds. */
export const STRIP_COLUMN = {
  id: 'strip',
  title: 'Outages',
  width: 150,
  grow: 20,
  picture: true,
  sortable: false,
  unsearchable: true,
  hint: 'Up to the last hour. A thick red bar is a failure, and a thin violet one planned downtime.',
  legend: <Legend />,
  value: () => null,
} satisfies GridColumn<unknown>;
