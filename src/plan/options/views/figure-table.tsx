import '../../../console/ui/controls/plain-table.css';

export type FigureRow = { label: string; cells: string[]; isSum?: boolean };

/** A table of figures for a collapsible section. `title` heads the column of row labels. */
export function FigureTable({ title, heads, rows }: { title: string; heads: string[]; rows: FigureRow[] }) {
  return (
    <div
      className="cost-table"
      role="region"
      aria-label={title}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It scrolls sideways if the columns find no room.
      tabIndex={0}
      data-narrow={heads.length < 3 || undefined}
    >
      <table className="ui-table">
        <thead>
          <tr>
            <th scope="col">{title}</th>
            {heads.map((head, i) => (
              <th key={i} scope="col" className="ui-numeric">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, cells, isSum }) => (
            <tr key={label} data-sum={isSum || undefined}>
              <th scope="row">{label}</th>
              {cells.map((cell, i) => (
                <td key={i} className="ui-numeric">
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
