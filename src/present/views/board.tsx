/** A board of figures that the stage shows instead of the datacenter. All its bars share one scale. */
import type { Board, BoardCell } from '../../simulation/domain/replay/story.ts';
import { Bar } from '../../console/ui/controls/bar.tsx';
import { hasVerdicts, VerdictBoard, columnOf } from './verdict-board.tsx';
import './board.css';

/** The smallest fraction of a bar that is still visible. */
const SLIVER = 0.005;
/** The maximum number of rows that fit in the largest font. */
const MAX_LARGE = 2;

function CellBar({ cell: { amount, tone }, max }: { cell: BoardCell; max: number }) {
  if (amount === undefined) return null;
  return <Bar fraction={amount === 0 ? 0 : Math.max(SLIVER, amount / max)} tone={tone} />;
}

function Large({ rows, max }: Pick<Board, 'rows'> & { max: number }) {
  return (
    <ul className="stage-bars">
      {rows.map(({ label, detail, cells: [cell] }, i) => (
        <li key={i}>
          <p>
            {label} <b>{cell.value}</b>
          </p>
          <CellBar cell={cell} max={max} />
          {detail && <small>{detail}</small>}
        </li>
      ))}
    </ul>
  );
}

function Table({ rows, columns, max }: Pick<Board, 'rows' | 'columns'> & { max: number }) {
  return (
    <table className="stage-table">
      {columns && (
        <thead>
          <tr>
            <td aria-label="Subject" />
            {columns.map((column, i) => (
              <th key={i} scope="col" data-bar={rows[0].cells[i].amount !== undefined || undefined}>
                {columnOf(column).label}
              </th>
            ))}
          </tr>
        </thead>
      )}
      <tbody>
        {rows.map(({ label, detail, cells, isSum }, i) => (
          <tr key={i} data-sum={isSum}>
            <th scope="row">
              {label} {detail && <small>{detail}</small>}
            </th>
            {cells.map((cell, key) => (
              <td key={key} data-bar={cell.amount !== undefined || undefined}>
                <div>
                  <b>{cell.value}</b> <CellBar cell={cell} max={max} />
                </div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Sums({ sums }: Required<Pick<Board, 'sums'>>) {
  return (
    <ul className="stage-sums">
      {sums.map(({ label, value, detail }, i) => (
        <li key={i}>
          {label} <b>{value}</b> {detail && <small>{detail}</small>}
        </li>
      ))}
    </ul>
  );
}

/** With more characters, a list needs the smallest font. */
const LONG_LIST = 320;

function List({ rows }: Pick<Board, 'rows'>) {
  return (
    <dl
      className="stage-list"
      data-long={rows.length > 5 || rows.map(({ detail }) => detail).join().length > LONG_LIST || undefined}
    >
      {rows.map(({ label, detail }, i) => (
        <div key={i}>
          <dt>{label}</dt> <dd>{detail}</dd>
        </div>
      ))}
    </dl>
  );
}

export function StageBoard({ board }: { board: Board }) {
  const { heading, sums, columns, rows, note } = board;
  if (hasVerdicts(board)) return <VerdictBoard board={board} />;
  const maxAmount = Math.max(1, ...rows.flatMap(({ cells }) => cells.map(({ amount = 0 }) => amount)));
  return (
    <div className="stage-board" data-dense={rows.length > 4 || undefined}>
      {heading && <h2>{heading}</h2>}
      {sums && <Sums sums={sums} />}
      {rows.every(({ cells }) => cells.length === 0) ? (
        <List rows={rows} />
      ) : columns || rows.length > MAX_LARGE ? (
        <Table rows={rows} columns={columns} max={maxAmount} />
      ) : (
        <Large rows={rows} max={maxAmount} />
      )}
      {note && <p className="stage-assumed">{note}</p>}
    </div>
  );
}
