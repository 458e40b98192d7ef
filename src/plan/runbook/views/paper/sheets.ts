/** Divides the steps of a runbook among sheets, by an estimate of their printed lines. */
import type { RunbookStep } from '../../model/runbook.ts';

/** The characters in a line of the column of steps, and across the table. */
const WIDTH = { step: 34, table: 90 };
/** The first sheet also has the lead and the picture of the damage. */
const LINES = { first: 30, further: 36 };

const linesOf = ({ text, detail, isReminder, role, owner, phone, returns }: RunbookStep): number =>
  isReminder
    ? Math.ceil([text, owner ?? role, phone].join(' ').length / WIDTH.table)
    : 1 +
      Math.max(
        new Set(returns.map(({ downtimeMs }) => downtimeMs)).size,
        Math.ceil(text.length / WIDTH.step),
      ) +
      Math.ceil(detail.length / WIDTH.table);

/** Returns the indexes of the steps on each sheet. There is always one sheet. */
export const sheetsOf = (steps: readonly RunbookStep[]): number[][] => {
  const sheets: number[][] = [[]];
  let left = LINES.first;
  for (const [i, step] of steps.entries()) {
    if (linesOf(step) > left && i > 0) {
      sheets.push([]);
      left = LINES.further;
    }
    sheets.at(-1)!.push(i);
    left -= linesOf(step);
  }
  return sheets;
};
