/** The table of services and failures on paper. */
import { formatCount } from '../../../../lib/format/format.ts';
import { columnsIn } from '../../../risks/model/table/columns.ts';
import type { worstRows } from '../../../risks/model/table/rows.ts';
import type { RiskTable } from '../../../risks/model/table/table.ts';
import { allowedText, cellText } from '../../../risks/model/table/text.ts';
import { VerdictMark } from './verdict.tsx';
import type { Cell } from '../../../../simulation/domain/failures/outcome.ts';
import { FAILURE_LABELS } from '../../../../simulation/domain/failures/strike.ts';

function PaperResult({ cell }: { cell: Cell }) {
  const [{ time, loss }, allowed] = [cellText(cell), allowedText(cell.allowed)];
  const target = [cell.allowed.downtimeMs !== null && allowed.time, cell.misses.lostWork && allowed.loss]
    .filter(Boolean)
    .join(', ');
  return (
    <td data-label={FAILURE_LABELS[cell.failure]}>
      <div className="plan-paper-result" data-verdict={cell.verdict}>
        <VerdictMark verdict={cell.verdict} />
        <b>{time}</b>
        {loss && (cell.lostWorkMs !== 0 || cell.overload) && <small> {loss}</small>}
        {target && <small> target {target}</small>}
      </div>
    </td>
  );
}

export function Results({ table, shown, rest }: { table: RiskTable } & ReturnType<typeof worstRows>) {
  const columns = columnsIn(table);
  return (
    <div className="plan-paper-wide">
      <table className="plan-paper-results" aria-label="Time until back">
        <thead>
          <tr>
            <th scope="col">Time until back</th>
            {columns.map((column) => (
              <th key={column.failure} scope="col">
                {FAILURE_LABELS[column.failure]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map((i) => (
            <tr key={i}>
              <th scope="row">{table.services[i].name}</th>
              {columns.map(({ failure, cells }) => (
                <PaperResult key={failure} cell={cells[i]} />
              ))}
            </tr>
          ))}
          {rest && (
            <tr>
              <th scope="row">Worst of {formatCount(rest.count)} more</th>
              {columns.map(({ failure }) => (
                <PaperResult key={failure} cell={rest.cells[failure]!} />
              ))}
            </tr>
          )}
        </tbody>
      </table>
    </div>
  );
}
