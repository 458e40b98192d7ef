import { neverStartedIn } from '../../store/selectors/vms/never-started.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { allVmsIn } from '../../store/selectors/vms/vm-rows.ts';
import { Charts } from './charts.tsx';
import { overviewCharts } from './chart-specs.ts';

const specs = stableValue((state) =>
  overviewCharts(
    [...state.tables.hosts.values()],
    allVmsIn(state).dynamic > 0,
    neverStartedIn(state).length > 0,
  ),
);

/** The whole datacenter's charts for the last hour: virtual machine states, memory and throughput. */
export function OverviewCharts() {
  return <Charts specs={useDerived(specs)} />;
}
