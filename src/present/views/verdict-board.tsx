/** The boards of a proposal: results with their verdicts in columns, and a bill beside the picture. */
import type { BoardColumn, Board, BoardCell } from '../../simulation/domain/replay/story.ts';
import { Icon } from '../../console/ui/controls/icons.tsx';
import { FAILURE_ICONS } from '../../plan/components/failure-icons.ts';
import './verdict-board.css';

export const columnOf = (column: string | BoardColumn): BoardColumn =>
  typeof column === 'string' ? { label: column } : column;

export const hasVerdicts = ({ columns = [], rows }: Board): boolean =>
  columns.some((it) => typeof it !== 'string') ||
  rows.some(({ failure, look, cells }) => failure ?? look ?? cells.some((it) => it.verdict ?? it.detail));

function Result({ value, detail, verdict }: BoardCell) {
  return (
    <p data-verdict={verdict}>
      {verdict && (
        <Icon name={verdict === 'met' ? 'check' : 'warning'} title={verdict === 'met' ? 'Met' : 'Missed'} />
      )}
      <b>{value}</b> {detail && <small>{detail}</small>}
    </p>
  );
}

export function VerdictBoard({ board: { heading, columns: written = [], rows, note } }: { board: Board }) {
  const columns = written.map(columnOf);
  return (
    <div className="stage-board">
      <table className="stage-verdicts" data-columns={columns.length}>
        <thead>
          <tr>
            <td>{heading}</td>
            {columns.map(({ label, detail, proposed }, i) => (
              <th key={i} scope="col" data-proposed={proposed || undefined}>
                {label} {detail && <small>{detail}</small>}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ label, failure, look, cells }, i) => (
            <tr key={i} data-look={look}>
              <th scope="row">
                {failure && <Icon name={FAILURE_ICONS[failure]} />} {label}
              </th>
              {cells.map((cell, key) => (
                <td key={key} data-proposed={columns[key].proposed || undefined}>
                  <Result {...cell} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {note && <p className="stage-assumed">{note}</p>}
    </div>
  );
}

export function SideBoard({ board: { heading, rows, sums = [], note } }: { board: Board }) {
  return (
    <aside className="stage-side" aria-label={heading ?? 'Figures'}>
      {heading && <h2>{heading}</h2>}
      <dl>
        {rows.map(({ label, detail, cells }, i) => (
          <div key={i}>
            <dt>
              {label} {detail && <small>{detail}</small>}
            </dt>
            <dd>
              {cells.at(0)?.value} <small>{cells.at(0)?.detail}</small>
            </dd>
          </div>
        ))}
        {sums.map(({ label, value, detail }) => (
          <div key={label} data-sum>
            <dt>{label}</dt>
            <dd>{value}</dd>
            {detail && (
              <dd>
                <small>{detail}</small>
              </dd>
            )}
          </div>
        ))}
      </dl>
      {note && <p>{note}</p>}
    </aside>
  );
}
