import { useCurrentAnswer } from '../../../api-hooks/use-current.ts';
import type { ClusterId } from '../../../../simulation/domain/ids.ts';
import { formatMB, formatQuantity } from '../../../../lib/format/format.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { explained } from '../../../ui/text/explained.tsx';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import { reserveStateText, reserveText, slotsText } from './reserve-text.ts';

/** Shows whether the remaining nodes have enough memory for the virtual machines of lost nodes: exactly, and as VMM counts. */
export function ClusterReserve({ id }: { id: ClusterId }) {
  const wanted = useEntity('clusters', id)?.reserveNodes ?? 0;
  const params = { cluster: id };
  const { data } = useCurrentAnswer({
    key: ['reserveAndSlots', id],
    load: (ask) => Promise.all([ask('memoryReserve', { params }), ask('clusterSlots', { params })]),
  });
  if (!data) return null;
  const [reserve, slots] = data;
  const state = reserveStateText(reserve, wanted);
  const over = reserve.isOverCommitted;
  const badge = (
    <StatusBadge
      status={over ? 'warning' : 'ok'}
      text={`${state} (reserve: ${formatQuantity(wanted, 'node')})`}
    />
  );
  return (
    <PropertyList
      title="Reserve"
      properties={[
        {
          name: 'Cluster reserve',
          word: 'clusterReserve',
          value: explained(over ? 'overCommitted' : undefined, badge),
        },
        {
          name: 'Free memory',
          value: `${formatMB(reserve.freeMB)} on nodes that are Up and not paused`,
        },
        { name: 'Node failures', value: reserveText(reserve) },
        // VMM counts only the nodes that are Up, and the virtual machines on them.
        ...(reserve.up.length > 0 ? [{ name: 'According to VMM', value: slotsText(slots, wanted) }] : []),
      ]}
    />
  );
}
