/** The command `recommend`: the table of Cost, and the cheapest design that meets the targets. */

import { amountText } from '../domain/money/amount-text.ts';
import { downtimeText, noteText, targetText } from '../domain/targets/cell-text.ts';
import { type Column, recommend, type Recommendation } from '../domain/targets/recommend.ts';
import { PRESETS, ROW_LABELS, ROWS } from '../domain/targets/targets.ts';
import { standingText, verdictOf } from '../domain/targets/text.ts';
import type { WeakPointsJob } from '../domain/weak-points/analysis.ts';
import { targetsIn } from '../engine/business/money/targets.ts';
import { tableOf } from '../runs/designs/table.ts';
import { openSaved } from '../runs/weak-points/open.ts';
import type { RunArguments } from './arguments.ts';
import { BadInput, type Outside } from './input.ts';

const jsonOf = (column: Column, { recommended, closest }: Recommendation): string => {
  const { name, caption, bill, missed, cells, design } = column;
  const failures = ROWS.map((row) => {
    const { downtimeMs, lostWorkMs, assumed } = cells[row]!;
    return [row, { downtimeMs, lostWorkMs, assumed }] as const;
  });
  return JSON.stringify({
    name,
    price: bill.total,
    missed,
    recommended: column === recommended,
    closest: column === closest,
    caption,
    dueNow: bill.now,
    perYear: Math.round(bill.perYear),
    byCluster: bill.byCluster,
    failures: Object.fromEntries(failures),
    caveats: design.caveats,
  });
};

const aligned = (rows: readonly string[][]): string[] => {
  const widths = rows[0].map((_, i) => Math.max(...rows.map((row) => row[i].length)));
  return rows
    .map((row) =>
      row
        .map((text, i) => text.padEnd(widths[i]))
        .join('  ')
        .trimEnd(),
    )
    .filter(Boolean);
};

const textLines = (result: Recommendation): string[] => {
  const { columns, targets, currency, years, recommended, leftOut = [] } = result;
  const line = (label: string, textOf: (column: Column) => string, allowed = '') => [
    label,
    allowed,
    ...columns.map(textOf),
  ];
  const amounts = (label: string, amountOf: (column: Column) => number) =>
    line(label, (column) => amountText(amountOf(column), currency));
  const { byCluster } = columns[0].bill;
  const { headline, detail } = verdictOf(result);
  const table = aligned([
    line('', ({ name }) => name, 'Allowed'),
    line('', ({ caption }) => caption),
    ...ROWS.flatMap((row) => [
      line(
        ROW_LABELS[row],
        ({ cells, missed }) => downtimeText(cells[row]!) + (missed.includes(row) ? ' !' : ''),
        targetText(targets![`${row}Minutes`]),
      ),
      line('', ({ cells }) => noteText(cells[row]!) ?? ''),
    ]),
    line('Lost work', () => '', targetText(targets!.lostWorkMinutes)),
    ...(byCluster?.clusters ?? []).map(({ name }, i) =>
      amounts(name, ({ bill }) => bill.byCluster!.clusters[i].total),
    ),
    ...(byCluster ? [amounts('Storage and shared parts', ({ bill }) => bill.byCluster!.shared)] : []),
    amounts(`Price for ${years} years`, ({ bill }) => bill.total),
    line('', (column) => standingText(column, result)),
  ]);
  const notes = [
    ...(recommended?.design.caveats ?? []),
    ...leftOut.map((reason) => `A design is left out: ${reason}`),
  ];
  return [
    headline,
    detail,
    '',
    ...table,
    '',
    '! misses a target; ~ includes an assumed time for repair or reaction',
    ...notes,
  ];
};

/** Returns the exit code: 1 if no design meets the targets. */
export const runRecommend = (args: RunArguments, saved: WeakPointsJob['saved'], outside: Outside): number => {
  const { targets: own, alreadyOwned } = targetsIn(openSaved(saved).world);
  const targets = args.targets ? PRESETS[args.targets].targets : own;
  if (targets === null)
    throw new BadInput(
      `${args.file} has no targets. Add --targets basic, standard or critical, or add "targets" to the file.`,
    );
  const table = tableOf({ saved });
  if (table === null) throw new BadInput(`${args.file} has no virtual machines to find a design for.`);
  const result = recommend(table, { targets, alreadyOwned });
  for (const line of args.format === 'text'
    ? textLines(result)
    : result.columns.map((column) => jsonOf(column, result)))
    outside.out(line);
  return result.recommended ? 0 : 1;
};
