/** The grid of learners and items, and below it what went wrong in each drill. */
import type { KeyboardEvent } from 'react';
import {
  columnKey,
  lessonStateOf,
  resultsAt,
  summaryOf,
  type ClassGrid,
  type ClassColumn,
  type DrillSummary,
  type Learner,
} from '../../model/class-grid.ts';
import { LESSON_STATES, type DrillResult } from '../../model/result.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { PlainTable, type TableColumn } from '../../../console/ui/controls/plain-table.tsx';
import { StatusBadge } from '../../../console/ui/controls/status-badge.tsx';
import { attemptsBadgeOf, remarkOf } from './result-columns.ts';

type ClassTableCallbacks = {
  onLearner: (learner: Learner | null) => void;
  onReplay: (result: DrillResult) => void;
};

const STEPS: Partial<Record<string, [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** The grid is a single tab stop, and an arrow key moves to the next button in its direction. */
const moveInGrid = (event: KeyboardEvent<HTMLButtonElement>) => {
  const step = STEPS[event.key];
  if (!step) return;
  event.preventDefault();
  const { rows } = event.currentTarget.closest('table')!;
  const { rowIndex } = event.currentTarget.closest('tr')!;
  const { cellIndex } = event.currentTarget.closest<HTMLTableCellElement>('td, th')!;
  for (let far = 1; ; far += 1) {
    const cell = rows[rowIndex + far * step[0]]?.cells[cellIndex + far * step[1]];
    const button = cell?.querySelector('button');
    if (!cell || button) return button?.focus();
  }
};

/**
 * Clicking a result opens its replay. If there is a remark, it opens the learner's details first, so that the replay is
 * not mistaken for a verified one.
 */
function Cell({
  learner,
  column,
  onLearner,
  onReplay,
}: ClassTableCallbacks & { learner: Learner; column: ClassColumn }) {
  if (column.kind === 'lesson') {
    const state = lessonStateOf(learner, column.title);
    return (
      state && <StatusBadge status={state === 'completed' ? 'good' : 'ok'} text={LESSON_STATES[state]} />
    );
  }
  const results = resultsAt(learner, column.title);
  if (results.length === 0) return null;
  const { status, text, says } = attemptsBadgeOf(results);
  return (
    <button
      type="button"
      tabIndex={-1}
      aria-label={`${learner.name}, ${column.title}: ${says}`}
      title={says}
      onKeyDown={moveInGrid}
      onClick={() => (results.some(remarkOf) ? onLearner(learner) : onReplay(results[0].result))}
    >
      <StatusBadge status={status} text={text} />
    </button>
  );
}

export function ClassTable({
  grid,
  chosen,
  ...callbacks
}: ClassTableCallbacks & { grid: ClassGrid; chosen: Learner | undefined }) {
  const { columns, learners } = grid;
  return (
    <div className="trainer-results">
      <table aria-label="Learners and items">
        <thead>
          <tr>
            <th scope="col">{formatQuantity(learners.length, 'learner')}</th>
            {columns.map((column) => (
              <th key={columnKey(column)} scope="col">
                {column.title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {learners.map((learner) => (
            <tr key={learner.key}>
              <th scope="row">
                <button
                  type="button"
                  className={learner === chosen ? 'ui-selected' : undefined}
                  aria-expanded={learner === chosen}
                  tabIndex={learner === (chosen ?? learners[0]) ? 0 : -1}
                  onKeyDown={moveInGrid}
                  onClick={() => callbacks.onLearner(learner === chosen ? null : learner)}
                >
                  {learner.name}
                </button>
              </th>
              {columns.map((column) => (
                <td key={columnKey(column)}>
                  <Cell learner={learner} column={column} {...callbacks} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

const SUMMARY: readonly TableColumn<DrillSummary>[] = [
  { title: 'Drill', cell: ({ title }) => title },
  { title: 'Passed', numeric: true, cell: ({ passed, tried }) => `${passed} of ${tried}` },
  { title: 'Commonest mistake', cell: ({ commonest }) => commonest?.mistake ?? 'None' },
  { title: 'Made by', numeric: true, cell: ({ commonest }) => commonest?.learners },
];

export function ClassMistakes({ grid: { columns, learners } }: { grid: ClassGrid }) {
  const rows = columns
    .flatMap(({ kind, title }) => (kind === 'drill' ? summaryOf(learners, title) : []))
    .filter(({ tried }) => tried > 0);
  return (
    rows.length > 0 && (
      <div className="trainer-mistakes">
        <PlainTable title="What to go over" rows={rows} columns={SUMMARY} rowId={({ title }) => title} />
      </div>
    )
  );
}
