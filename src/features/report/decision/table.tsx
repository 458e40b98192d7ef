import type { ReactNode } from 'react';

/** A table of the paper. The first cell of its head is its title. */
export function Table({ head: [title, ...columns], children }: { head: string[]; children: ReactNode }) {
  return (
    <div>
      <table className="decision-table" aria-label={title}>
        <thead>
          <tr>
            <th scope="col">
              <h4>{title}</h4>
            </th>
            {columns.map((text) => (
              <th key={text} scope="col">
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
