/**
 * The table that compares designs, with the targets on the left. Every cell reserves its space before its result is
 * simulated, so that the layout does not shift.
 */
import { useState, type KeyboardEvent, type ReactNode } from 'react';
import { TARGET_LABELS } from '../../../../simulation/domain/targets/stored-targets.ts';
import { targetText } from '../../../../simulation/domain/targets/time-text.ts';
import type { DesignColumn, Recommendation } from '../../model/recommend.ts';
import {
  TARGET_ROW_LABELS,
  TARGET_ROWS,
  type TargetRow,
  type TargetName,
} from '../../../../simulation/domain/targets/targets.ts';
import { DesignName, DesignPrice, DesignResult, priceLabel } from './design-parts.tsx';

export type DesignControls = {
  title: string;
  presets: ReactNode;
  /** Options for keeping the current storage or platform, whatever replacing it would save. */
  keeps: ReactNode;
  target: (name: TargetName) => ReactNode;
  /** Returns a replacement for the caption of a column, or false to keep the caption. */
  caption: (column: DesignColumn) => ReactNode;
  onShow: (column: DesignColumn, row: TargetRow) => void;
};

/** Without `controls`, the table is for printing. With them, the result rows appear only once targets are set. */
type DesignTableProps = { decision: Recommendation; controls?: DesignControls };

const ARROWS: Partial<Record<string, [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

const moveFocus = (event: KeyboardEvent<HTMLElement>, row: number, column: number) => {
  const step = ARROWS[event.key];
  if (!step || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  const next = event.currentTarget.closest('tbody')!.rows[row + step[0]] as HTMLElement | undefined;
  next?.querySelectorAll<HTMLElement>('.design-result')[column + step[1]]?.focus();
};

function Target({
  label,
  name,
  decision: { targets },
  controls,
}: DesignTableProps & { label: string; name: TargetName }) {
  return (
    <div className="design-target">
      {label} {targets && (controls?.target(name) ?? <span>{targetText(targets[name])}</span>)}
    </div>
  );
}

/** The result rows. Their cells share one tab stop, and the arrow keys move between them. */
function Results({ decision, controls }: DesignTableProps) {
  const { columns, recommended } = decision;
  const [[stopRow, stopColumn], setStop] = useState([TARGET_ROWS.length - 1, 0]);
  return TARGET_ROWS.map((row, y) => (
    <tr key={row}>
      <th scope="row">
        <Target label={TARGET_ROW_LABELS[row]} name={`${row}Minutes`} {...{ decision, controls }} />
      </th>
      {columns.map((column, x) => (
        <td key={column.key} data-best={column === recommended || undefined}>
          <DesignResult
            cell={column.cells[row]}
            tabIndex={y === stopRow && x === Math.min(stopColumn, columns.length - 1) ? 0 : -1}
            onFocus={() => setStop([y, x])}
            onKeyDown={(event) => moveFocus(event, y, x)}
            onClick={controls && (() => controls.onShow(column, row))}
          />
        </td>
      ))}
    </tr>
  ));
}

export function DesignTable({
  decision,
  controls,
  nameOf,
}: DesignTableProps & { nameOf?: (column: DesignColumn) => string }) {
  const { columns, recommended, targets } = decision;
  return (
    <table className="design-table" aria-label="Designs" data-paper={!controls || undefined}>
      <thead>
        <tr>
          <td>
            {targets && (
              <div className="design-corner">
                <b>{controls?.title ?? 'Targets'}</b>
                {controls?.presets}
                <Target
                  label={TARGET_LABELS.lostWorkMinutes}
                  name="lostWorkMinutes"
                  {...{ decision, controls }}
                />
                <small>
                  Downtime allowed{decision.hasOwnTargets && ', unless a service has its own targets'}
                </small>
              </div>
            )}
          </td>
          {columns.map((column) => (
            <th key={column.key} scope="col" data-best={column === recommended || undefined}>
              <DesignName
                column={nameOf ? { ...column, name: nameOf(column) } : column}
                caption={controls?.caption(column)}
              />
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{(targets || !controls) && <Results decision={decision} controls={controls} />}</tbody>
      <tfoot>
        <tr>
          <th scope="row">
            {priceLabel(decision)}
            {controls && <div className="design-keeps">{controls.keeps}</div>}
          </th>
          {columns.map((column) => (
            <td key={column.key} data-best={column === recommended || undefined}>
              <DesignPrice column={column} decision={decision} />
            </td>
          ))}
        </tr>
      </tfoot>
    </table>
  );
}
