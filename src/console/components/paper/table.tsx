import type { ReactNode } from 'react';

/** A table of the paper. The first header cell is its title. */
export function Table({ head: [title, ...columns], children }: { head: string[]; children: ReactNode }) {
  return (
    <div>
      <table className="decision-table" aria-label={title}>
        <thead>
          <tr>
            <th scope="col">
              <h4>{title}</h4>
            </th>
            {columns.map((text, i) => (
              <th key={i} scope="col">
                {text}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}

type Row = { label: string; cells: ReactNode[]; isSum: boolean };

/** A table of labeled figures. Renders nothing without rows. */
export function PaperFigures({ head, rows }: { head: string[]; rows: readonly Row[] }) {
  return (
    rows.length > 0 && (
      <Table head={head}>
        {rows.map(({ label, cells, isSum }, i) => (
          <tr key={i} data-sum={isSum || undefined}>
            <th scope="row">{label}</th>
            {cells.map((cell, k) => (
              <td key={k}>{cell}</td>
            ))}
          </tr>
        ))}
      </Table>
    )
  );
}
