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
import { agendaNamesOf, verdictText, type JudgedLearner } from '../../model/readiness.ts';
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

/** Returns why an item keeps a learner from being ready, if it does. */
const shortfallAt = ({ verdict, items }: JudgedLearner, column: ClassColumn): string | undefined =>
  verdict === 'notReady'
    ? (items.find((item) => item.isCounted && item.shortfall && columnKey(item) === columnKey(column))
        ?.shortfall ?? undefined)
    : undefined;

/** Marks an item of the learner's agenda, so that it differs from one of another agenda. */
const MISSING = <span className="ui-muted">Missing</span>;

const VERDICT_STATUS = { ready: 'good', notReady: 'warning', unjudged: 'info' } as const;

function Verdict({
  learner,
  onLearner,
}: Pick<ClassTableCallbacks, 'onLearner'> & { learner: JudgedLearner }) {
  const { name, verdict, missing } = learner;
  const text = verdictText(learner);
  return (
    <button
      type="button"
      tabIndex={-1}
      aria-label={`${name}: ${text}`}
      title={missing.join('\n')}
      onKeyDown={moveInGrid}
      onClick={() => onLearner(learner)}
    >
      <StatusBadge status={VERDICT_STATUS[verdict]} text={text} />
    </button>
  );
}

/**
 * Clicking a result opens its replay. If there is a remark, it opens the learner's details first, so that the replay is
 * not mistaken for a verified one.
 */
function Cell({
  learner,
  column,
  onLearner,
  onReplay,
}: ClassTableCallbacks & { learner: JudgedLearner; column: ClassColumn }) {
  const shortfall = shortfallAt(learner, column);
  if (column.kind === 'lesson') {
    const state = lessonStateOf(learner, column.title);
    if (!state) return shortfall && MISSING;
    return <StatusBadge status={state === 'completed' ? 'good' : 'ok'} text={LESSON_STATES[state]} />;
  }
  const results = resultsAt(learner, column.title);
  if (results.length === 0) return shortfall && MISSING;
  const { status, text, says } = attemptsBadgeOf(results);
  return (
    <button
      type="button"
      tabIndex={-1}
      aria-label={`${learner.name}, ${column.title}: ${says}`}
      title={shortfall ?? says}
      onKeyDown={moveInGrid}
      onClick={() => (results.some(remarkOf) ? onLearner(learner) : onReplay(results[0].result))}
    >
      <StatusBadge status={shortfall && status === 'good' ? 'warning' : status} text={text} />
    </button>
  );
}

export function ClassTable({
  columns,
  learners,
  chosen,
  ...callbacks
}: ClassTableCallbacks & { columns: ClassColumn[]; learners: JudgedLearner[]; chosen: Learner | undefined }) {
  const hasSeveralAgendas = new Set(learners.map(agendaNamesOf).filter(Boolean)).size > 1;
  return (
    <div className="trainer-results">
      <table aria-label="Learners and items">
        <thead>
          <tr>
            <th scope="col">{formatQuantity(learners.length, 'learner')}</th>
            <th scope="col">Verdict</th>
            {hasSeveralAgendas && <th scope="col">Agenda</th>}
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
              <td>
                <Verdict learner={learner} onLearner={callbacks.onLearner} />
              </td>
              {hasSeveralAgendas && <td>{agendaNamesOf(learner)}</td>}
              {columns.map((column) => (
                <td key={columnKey(column)} data-short={shortfallAt(learner, column) && ''}>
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
