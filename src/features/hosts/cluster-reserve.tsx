import { useMemo } from 'react';
import type { ClusterId } from '../../domain/ids.ts';
import { reserveOf } from '../../domain/reserve.ts';
import { formatMB } from '../../format/format.ts';
import { explained } from '../../ui/explained.tsx';
import { PropertyList } from '../../ui/property-list.tsx';
import { StatusBadge } from '../../ui/status-badge.tsx';
import { freeForFailover, useClusterLoad } from './reserve.ts';
import { reserveText } from './reserve-text.ts';

/** The default cluster reserve in VMM for a new cluster: one node can fail. */
const WANTED = 1;

/** Shows whether the remaining nodes have enough memory for the virtual machines of lost nodes. */
export function ClusterReserve({ id }: { id: ClusterId }) {
  const load = useClusterLoad(id);
  const reserve = useMemo(() => load && reserveOf(load), [load]);
  if (!load || !reserve) return null;
  const free = freeForFailover(load);
  const over = reserve.survives < WANTED;
  const state = (
    <StatusBadge
      status={over ? 'warning' : 'ok'}
      text={`${over ? 'Over-committed' : 'OK'} (reserve: ${WANTED} node)`}
    />
  );
  return (
    <PropertyList
      title="Reserve"
      properties={[
        {
          name: 'Cluster reserve',
          word: 'clusterReserve',
          value: explained(over ? 'overCommitted' : undefined, state),
        },
        { name: 'Free memory', value: `${formatMB(free)} on nodes that are Up and not paused` },
        { name: 'Node failures', value: reserveText(load, reserve) },
      ]}
    />
  );
}
