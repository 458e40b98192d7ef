import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { useLunRows } from '../../../store/selectors/storage/lun-rows.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { formatMB } from '../../../../lib/format/format.ts';
import { PlainTable } from '../../../ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { VmCheckpoints } from './vm-checkpoints.tsx';
import { VmDisks } from './vm-disks.tsx';

/** The Storage tab of a virtual machine: its disks, their LUNs and its checkpoints. */
export function VmStorage({ vm, goTo }: { vm: Vm } & Pick<ViewProps, 'goTo'>) {
  const luns = useLunRows().filter(({ id }) => vm.luns.includes(id));
  return (
    <div className="vm-pane">
      <VmDisks vm={vm} />
      <PlainTable
        title={`LUNs of ${vm.name}`}
        rows={luns}
        rowId={({ id }) => id}
        columns={[
          {
            title: 'LUN',
            cell: ({ id, name }) => <LinkButton onClick={() => goTo('storage', id)}>{name}</LinkButton>,
          },
          {
            title: 'State',
            cell: ({ state }) => (
              <StatusBadge status={shapeOf(state)} text={state.replace('Pending', ' Pending')} />
            ),
          },
          { title: 'Owner node', cell: ({ ownerName }) => ownerName || 'None' },
          { title: 'Array', cell: ({ arrayName }) => arrayName },
          { title: 'Mounted as', cell: ({ mount }) => mount },
          { title: 'Size', numeric: true, cell: ({ sizeMB }) => formatMB(sizeMB) },
          { title: 'Free', numeric: true, cell: ({ freeMB }) => formatMB(freeMB) },
        ]}
      />
      <VmCheckpoints vm={vm} />
      <p className="ui-muted">
        When the virtual machine is saved, its host writes the memory to the first LUN over the storage link.
      </p>
    </div>
  );
}

const shapeOf = (state: string) => {
  if (state === 'Online') return 'ok';
  if (state === 'Failed') return 'error';
  return state.endsWith('Pending') ? 'busy' : 'idle';
};
