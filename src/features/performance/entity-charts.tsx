import { useMemo } from 'react';
import type { LoadSubject } from '../../domain/load/history.ts';
import { useDerived } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import { Charts } from './charts.tsx';
import { entityCharts } from './chart-specs.ts';
import { LoadCharts } from './load-charts.tsx';

const hasLoad = (id: string): id is LoadSubject => /^(vm|host|lun):/.test(id);

/** The charts of one host, virtual machine, LUN, array or cluster, by its id. */
export function EntityCharts({ of }: { of: string }) {
  const specs = useMemo(() => stableValue(({ tables }) => entityCharts(of, tables)), [of]);
  const recorded = useDerived(specs);
  if (!hasLoad(of)) return <Charts specs={recorded} />;
  return <LoadCharts of={of} lastHour={recorded.length > 0 && <Charts specs={recorded} />} />;
}
