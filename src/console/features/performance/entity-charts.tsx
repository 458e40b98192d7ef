import { useMemo, useState } from 'react';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { LoadSubject } from '../../../simulation/domain/load/history.ts';
import { useAll } from '../../store/hooks.tsx';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { Charts } from './charts.tsx';
import { entityCharts } from './chart-specs.ts';
import { LoadCharts } from './load-charts.tsx';

const hasLoad = (id: string): id is LoadSubject => /^(vm|host|lun):/.test(id);

/** Returns the specs of the last hour's charts, each followed by the same chart of the other host, if any. */
const useRecorded = (of: string, other: HostId | undefined) => {
  const specs = useMemo(
    () =>
      stableValue(({ tables }) => {
        const theirs = other ? entityCharts(other, tables) : [];
        return entityCharts(of, tables).flatMap((spec, i) =>
          theirs[i] ? [spec, { ...theirs[i], id: `other ${spec.id}` }] : [spec],
        );
      }),
    [of, other],
  );
  return useDerived(specs);
};

/** The charts of one host, virtual machine, LUN, array or cluster, by its id. A host can be compared with another. */
export function EntityCharts({ of }: { of: string }) {
  const [chosen, choose] = useState('');
  const others = useAll('hosts').filter(({ id }) => of.startsWith('host:') && id !== of);
  const other: HostId | undefined = others.find(({ id }) => id === chosen)?.id;
  const recorded = useRecorded(of, other);
  if (!hasLoad(of)) return <Charts specs={recorded} />;
  const tools = others.length > 0 && (
    <label>
      Compare with{' '}
      <select value={other ?? ''} onChange={({ target }) => choose(target.value)}>
        <option value="">No other host</option>
        {others.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </select>
    </label>
  );
  const lastHour = recorded.length > 0 && <Charts specs={recorded} />;
  return <LoadCharts of={of} other={other} tools={tools} lastHour={lastHour} />;
}
