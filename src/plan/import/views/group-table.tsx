/** The clusters of an inventory, largest first, with the choice of which to import. */
import { formatCount, formatPercent } from '../../../lib/format/format.ts';
import { usedShare } from '../inventory/review-text.ts';
import type { GroupRow, GroupSize } from '../inventory/review.ts';
import { PlainTable, type TableColumn } from '../../../console/ui/controls/plain-table.tsx';

type GroupTableProps = {
  groups: readonly GroupRow[];
  leftOut: readonly string[];
  onChange: (leftOut: readonly string[]) => void;
};

const figure = (title: string, text: (size: GroupSize) => string): TableColumn<GroupRow> => ({
  title,
  numeric: true,
  cell: ({ size }) => (size ? text(size) : '–'),
});

const FIGURES = [
  figure('Hosts', ({ hosts }) => formatCount(hosts)),
  figure('Machines', ({ machines }) => formatCount(machines)),
  figure('Memory in use', (size) => formatPercent(usedShare(size))),
];

export function GroupTable({ groups, leftOut, onChange }: GroupTableProps) {
  const chosen = ({ key, title }: GroupRow) => (
    <label className="import-group">
      <input
        type="checkbox"
        checked={!leftOut.includes(key)}
        onChange={({ target }) =>
          onChange(target.checked ? leftOut.filter((it) => it !== key) : [...leftOut, key])
        }
      />
      {title}
    </label>
  );
  return (
    <PlainTable
      title="Clusters to import"
      rows={groups}
      rowId={({ key }) => key}
      columns={[{ title: 'Cluster', cell: chosen }, ...FIGURES]}
    />
  );
}
