/** The table of services and failures on paper. */
import { formatCount } from '../../../../lib/format/format.ts';
import { columnsIn } from '../../model/judge.ts';
import type { worstRows } from '../../model/rows.ts';
import type { Cell, Continuity } from '../../model/table.ts';
import { allowedText, cellText, columnTitle } from '../../model/text.ts';
import { VerdictMark } from './verdict.tsx';

function Result({ cell, table }: { cell: Cell; table: Continuity }) {
  const { time, loss } = cellText(
    cell,
    table.services.find(({ name }) => name === cell.service)!,
  );
  return (
    <td data-label={columnTitle(cell.failure)}>
      <div className="plan-paper-result" data-verdict={cell.verdict}>
        <VerdictMark verdict={cell.verdict} />
        <b>{time}</b> {loss && <small>{loss}</small>}
      </div>
    </td>
  );
}

export function Results({ table, shown, rest }: { table: Continuity } & ReturnType<typeof worstRows>) {
  const columns = columnsIn(table);
  return (
    <div className="plan-paper-wide">
      <table className="plan-paper-results" aria-label="Time until back">
        <thead>
          <tr>
            <th scope="col">Time until back</th>
            <th scope="col">Allowed</th>
            {columns.map((column) => (
              <th key={column.failure} scope="col">
                {columnTitle(column)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((i) => {
            const { time, loss } = allowedText(table.services[i]);
            return (
              <tr key={i}>
                <th scope="row">{table.services[i].name}</th>
                <td data-label="Allowed">
                  {time} {loss && <small>{loss}</small>}
                </td>
                {columns.map(({ failure, cells }) => (
                  <Result key={failure} cell={cells[i]} table={table} />
                ))}
              </tr>
            );
          })}
          {rest && (
            <tr>
              <th scope="row">Worst of {formatCount(rest.count)} more</th>
              <td>See the appendix</td>
              {columns.map(({ failure }) => (
                <Result key={failure} cell={rest.cells[failure]!} table={table} />
              ))}
            </tr>
          )}
        </tbody>
      </table>
    </div>
  );
}
