/** The boards of the talk about continuity, in the words of its table. */
import {
  gainsDowntime,
  purchasePriceText,
  changesAfter,
  firstGainOf,
} from '../../../plan/risks/model/table/purchase-text.ts';
import { formatCount, formatQuantity } from '../../../lib/format/format.ts';
import { hasAttackTime } from '../../../plan/risks/model/table/attack.ts';
import { columnsIn } from '../../../plan/risks/model/table/columns.ts';
import { isMiss } from '../../../simulation/domain/failures/judge.ts';
import { worstRows, failuresWorstFirst } from '../../../plan/risks/model/table/rows.ts';
import type { RiskTable, Purchase } from '../../../plan/risks/model/table/table.ts';
import { cellText, downtimeText } from '../../../plan/risks/model/table/text.ts';
import type { StoryInput } from '../schema.ts';
import { capitalizeFirst } from '../../../simulation/domain/text/listed.ts';
import type { Cell } from '../../../simulation/domain/failures/outcome.ts';
import { FAILURE_LABELS } from '../../../simulation/domain/failures/strike.ts';

type Board = NonNullable<StoryInput['beats'][number]['table']>;

/** With one more row for the rest, this many can be read from the back of a room. */
const MAX_ROWS = 5;
const MAX_COLUMNS = 4;
const MAX_LABEL = 40;

/** A name is never cut, so that a neutral one can replace it. */
const labeled = (name: string, otherwise: string) =>
  name.length <= MAX_LABEL ? { label: name } : { label: otherwise, detail: name };

const missesOnlyLoss = ({ verdict, misses, downtimeMs }: Cell): boolean =>
  verdict === 'missed' && !misses.downtime && downtimeMs !== null;

/** Gives either the time until back or the lost work. A room takes "~" for a minus. */
export const spokenCell = (cell: Cell, isOfLoss = missesOnlyLoss(cell)): string => {
  const { time, loss } = cellText(cell);
  const said = isOfLoss ? (loss ?? 'loses nothing') : time.startsWith('~') ? downtimeText(cell, '') : time;
  const fallsShort = isOfLoss ? cell.misses.lostWork || cell.verdict === 'noCopy' : isMiss(cell);
  return `${fallsShort ? '✗ ' : ''}${said}`;
};

const rangeNote = (cells: readonly Cell[]): string =>
  cells.some(hasAttackTime) ? ' After ransomware, expect half to three times as long; some take months.' : '';

export const resultsBoard = (table: RiskTable): Board => {
  const [{ shown, rest }, worst] = [
    worstRows(table, MAX_ROWS),
    failuresWorstFirst(table).slice(0, MAX_COLUMNS),
  ];
  const columns = columnsIn(table).filter(({ failure }) => worst.includes(failure));
  const valuesOf = (cells: Cell[]) => cells.map((cell) => spokenCell(cell));
  return {
    columns: columns.map(({ failure }) => FAILURE_LABELS[failure]),
    rows: [
      ...shown.map((i) => ({
        ...labeled(table.services[i].name, `Service ${i + 1}`),
        values: valuesOf(columns.map(({ cells }) => cells[i])),
      })),
      ...(rest
        ? [
            {
              label: `Worst of ${formatCount(rest.count)} more`,
              values: valuesOf(columns.map((it) => rest.cells[it.failure]!)),
            },
          ]
        : []),
    ],
    note: `The four worst of six failures. Time until back: simulated, not measured. ✗ misses its target, or has no copy.${rangeNote(columns.flatMap(({ cells }) => cells))}`,
  };
};

const MAX_CHANGES = 4;

const gainsWork = (change: Purchase['changes'][number]): boolean =>
  !gainsDowntime(change) && change.before.lostWorkMs !== change.after.lostWorkMs;

export const purchaseBoard = (table: RiskTable, purchase: Purchase): Board => {
  const [{ title }, changes] = [purchase, changesAfter(firstGainOf(purchase), purchase)];
  const [shown, more] = [changes.slice(0, MAX_CHANGES), changes.length - MAX_CHANGES];
  return {
    heading: `${capitalizeFirst(title)}: ${purchasePriceText(purchase, table.currency)}`,
    columns: ['Failure', 'Today', 'With it'],
    rows: shown.map(({ before, after }) => ({
      ...labeled(before.service, 'Service'),
      values: [
        FAILURE_LABELS[before.failure],
        ...[before, after].map((cell) => spokenCell(cell, gainsWork({ before, after }))),
      ],
    })),
    note: `${more > 0 ? `Also changed: ${formatQuantity(more, 'other result')}. ` : ''}✗ falls short. The price is an estimate: get a quote.${rangeNote(shown.flatMap(({ before, after }) => [before, after]))}`,
  };
};

export const assumptionsBoard = ({ assumptions }: RiskTable): Board => ({
  columns: ['Assumed'],
  rows: assumptions.map(({ label, value }) => ({ ...labeled(label, 'Assumption'), values: [value] })),
});
