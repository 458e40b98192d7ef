/** The capacity bar above the list: the selection's array or pool, with one block for each LUN. */
import type { StorageArray } from '../../../simulation/domain/records/hardware.ts';
import { prefixOfPrefixedNames } from '../../view-models/dashboard/blocks.ts';
import { capacityBlocks } from '../../view-models/dashboard/capacity.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { useAlert } from '../../store/selectors/alerts.ts';
import { arrayHealth } from '../../store/selectors/storage/array-health.ts';
import { useStableValue } from '../../store/hooks.tsx';
import { useTables } from '../../store/use-tables.ts';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import { useIsColumn } from '../../ui/layout/column.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { Blocks } from '../../components/dashboard/blocks.tsx';
import { PictureCaption } from '../../components/dashboard/summary.tsx';
import './storage-summary.css';

export function Capacity({
  array,
  selected,
  onSelect,
}: { array: StorageArray } & Pick<ViewProps, 'selected' | 'onSelect'>) {
  const { blocks, sizeMB, spareMB, about } = useStableValue(capacityBlocks(array, selected, useTables()));
  const health = arrayHealth(array);
  const { status, text } = useAlert(array.id, health.status) ?? { ...health, text: health.says };
  const isColumn = useIsColumn();
  return (
    <div className="storage-capacity">
      <PictureCaption title={array.name} note={about}>
        {status !== 'ok' && (
          <span className="summary-abnormal" title={text} data-may-cut>
            <StatusBadge status={status} text={text} />
          </span>
        )}
      </PictureCaption>
      <Blocks
        label={`Capacity of ${array.name}`}
        blocks={blocks}
        sizeMB={sizeMB}
        prefix={prefixOfPrefixedNames(blocks.map(({ name }) => name))}
        figure={`${formatMB(spareMB)} unallocated`}
        isFigureBeside={isColumn || spareMB < 0.25 * sizeMB}
        onChoose={(id) => id.startsWith('lun:') && onSelect(id)}
      />
    </div>
  );
}
