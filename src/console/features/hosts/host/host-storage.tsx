import type { HostId } from '../../../../simulation/domain/ids.ts';
import type { HostRow } from '../../../store/selectors/hosts/host-rows.ts';
import { useEntity } from '../../../store/hooks.tsx';
import type { LunRow } from '../../../store/selectors/storage/lun-row.ts';
import { useLunRows } from '../../../store/selectors/storage/lun-rows.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { LinkButton } from '../../../ui/controls/link-button.tsx';
import { PlainTable, type TableColumn } from '../../../ui/controls/plain-table.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';

const columnsFor = (
  host: HostId,
  mounted: readonly string[],
  goTo: ViewProps['goTo'],
): TableColumn<LunRow>[] => [
  {
    title: 'LUN',
    word: 'lun',
    cell: ({ id, name }) => <LinkButton onClick={() => goTo('storage', id)}>{name}</LinkButton>,
  },
  { title: 'Owned', cell: ({ owner }) => (owner === host ? 'Yes' : 'No') },
  { title: 'Mounted', cell: ({ id, mount }) => (mounted.includes(id) ? mount : 'No') },
  { title: 'Use', cell: ({ use }) => use },
  { title: 'Virtual machines', cell: ({ vmNames }) => vmNames },
  { title: 'Size', numeric: true, cell: ({ sizeMB }) => formatMB(sizeMB) },
  { title: 'Free', numeric: true, cell: ({ freeMB }) => formatMB(freeMB) },
];

/** Lists the LUNs that a host has reserved or mounted. */
export function HostStorage({ host, goTo }: Pick<ViewProps, 'goTo'> & { host: HostRow }) {
  const mounted = useEntity('hosts', host.id)?.mounted ?? [];
  const luns = useLunRows().filter(({ id, owner }) => owner === host.id || mounted.includes(id));
  return (
    <PlainTable
      title={`LUNs of ${host.name}`}
      rows={luns}
      columns={columnsFor(host.id, mounted, goTo)}
      rowId={({ id }) => id}
      emptyText="This host does not own or mount any LUNs."
    />
  );
}
