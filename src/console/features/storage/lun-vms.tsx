import { useCallback } from 'react';
import { diskName } from '../../../simulation/domain/machines/disk-slots.ts';
import { allFilesMB } from '../../../simulation/domain/storage/file-sizes.ts';
import type { LunId, VmId } from '../../../simulation/domain/ids.ts';
import { useEntity, useNameOf, useNow } from '../../store/hooks.tsx';
import type { LunRow } from '../../store/selectors/storage/lun-row.ts';
import { useVmRows } from '../../store/selectors/rows.ts';
import type { VmRow } from '../../store/selectors/vms/vm-rows.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { sharingOf } from './sharing.ts';

type LunVmsProps = Pick<ViewProps, 'goTo'> & { row: LunRow };

/** Lists a virtual machine's disks on one LUN, each with the size of its files, including checkpoints. */
function DisksOf({ vm: id, lun }: { vm: VmId; lun: LunId }) {
  const vm = useEntity('vms', id);
  const on = useEntity('luns', lun);
  const now = useNow();
  if (!vm) return 'None';
  const here = vm.disks.flatMap((disk, i) =>
    disk.lun === lun ? `${diskName(vm, disk)} (${formatMB(Math.floor(allFilesMB(vm, i, on, now)))})` : [],
  );
  return here.join(', ') || 'None';
}

const columnsFor = (goTo: ViewProps['goTo'], lun: LunId): TableColumn<VmRow>[] => [
  {
    title: 'Name',
    cell: ({ id, name }) => <LinkButton onClick={() => goTo('virtual-machines', id)}>{name}</LinkButton>,
  },
  { title: 'Status', cell: ({ status }) => status },
  { title: 'Owner node', cell: ({ ownerName }) => ownerName },
  { title: 'Disks on this LUN', cell: ({ id }) => <DisksOf vm={id} lun={lun} /> },
  { title: 'LUNs', cell: ({ lunNames }) => lunNames },
  { title: 'Memory', numeric: true, cell: ({ ramMB }) => formatMB(ramMB) },
];

/** Lists the virtual machines on a LUN, and explains what sharing it means for a failover. */
export function LunVms({ row, goTo }: LunVmsProps) {
  const nameOf = useNameOf();
  const cluster = useEntity('clusters', row.cluster);
  const vms = useVmRows(useCallback(({ luns }: VmRow) => luns.includes(row.id), [row.id]));
  const others = [...new Set(vms.flatMap(({ luns }) => luns))].filter((lun) => lun !== row.id).map(nameOf);
  const { risky, text } = sharingOf({
    name: row.name,
    kind: row.kind,
    witness: row.witness,
    isOnlyVote: cluster?.quorumModel === 'DO',
    vms: vms.map(({ name }) => name),
    others,
  });
  return (
    <section className="storage-sharing" aria-label="Sharing">
      <div className="storage-meaning">
        <StatusBadge status={risky ? 'warning' : 'info'} text={risky ? 'Shared' : 'Failover'} />
        <p>{text}</p>
      </div>
      {vms.length > 0 && (
        <PlainTable
          title={`Virtual machines on ${row.name}`}
          rows={vms}
          columns={columnsFor(goTo, row.id)}
          rowId={({ id }) => id}
        />
      )}
    </section>
  );
}
