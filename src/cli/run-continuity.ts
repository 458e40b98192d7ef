/** The command `continuity`: each service against the six failures, and the smallest fix of each. It prints a failure as soon as that is played. */
import { attackNoteOf, hasAttackTime } from '../plan/risks/model/table/attack.ts';
import { attackRangeOf } from '../simulation/domain/backup/recovery-times.ts';
import { emptyStateOf } from '../plan/risks/model/table/empty.ts';
import { headlineOf } from '../plan/risks/model/table/headline.ts';
import { cellsIn, columnsIn, playsIn } from '../plan/risks/model/table/columns.ts';
import { factsOf } from '../plan/risks/model/table/worst-fact.ts';
import { isMiss } from '../simulation/domain/failures/judge.ts';
import { purchaseText } from '../plan/risks/model/table/purchase-text.ts';
import type { RiskTable } from '../plan/risks/model/table/table.ts';
import { allowedText, resultText } from '../plan/risks/model/table/text.ts';
import { riskTableOf } from '../plan/risks/worker/table/table.ts';
import type { Scenario } from '../simulation/domain/scenario.ts';
import { setupOf } from '../simulation/replay/setup/setup-of.ts';
import type { RunArguments } from './arguments.ts';
import { BadInput, NO_ANSWER, UNDETERMINED, type CliEnvironment } from './input.ts';
import { readRunInput } from './lab.ts';
import { caseStartOf } from './resume.ts';
import { tableLines } from './run-years.ts';
import type { Cell, Column } from '../simulation/domain/failures/outcome.ts';
import { FAILURE_LABELS, strikeTitle } from '../simulation/domain/failures/strike.ts';

const setupIn = (args: RunArguments, environment: CliEnvironment): Scenario => {
  const { scenario, past } = readRunInput(args, environment);
  if (past === null) return scenario;
  const { engine, notice } = caseStartOf(scenario, past);
  if (notice) environment.err(notice);
  return setupOf(engine.world, scenario);
};

const columnLines = ({ failure, cells }: Column): string[] => [
  ...tableLines([
    [FAILURE_LABELS[failure], 'Time until back', 'Allowed', 'Worst case'],
    ...cells.map((cell) => [
      cell.service,
      (isMiss(cell) ? '! ' : '') + resultText(cell),
      Object.values(allowedText(cell.allowed)).filter(Boolean).join(', '),
      cell.downtimeMs === 0 ? '' : strikeTitle(cell.strike),
    ]),
  ]),
  '',
];

const closingLines = (table: RiskTable): string[] => {
  const { headline, cause } = headlineOf(table)!;
  const purchases = table.purchases.map((purchase, i) => {
    const { heading, effect, gain, drawbacks } = purchaseText(purchase, table);
    return [`${i + 1}. ${heading}. ${effect} ${gain}.`, ...drawbacks].join(' ');
  });
  return [
    headline,
    cause,
    ...[attackNoteOf(table, cause) ?? []].flat(),
    '',
    ...(purchases.length > 0 ? ['The smallest fixes, each on its own:', ...purchases, ''] : []),
    'Assumptions:',
    ...table.assumptions.map(({ label, value }) => `${label} ${value}.`),
    '',
    'All times are simulated. ! marks a missed target, and ~ an assumed time. Lost work is the worst case.',
    ...table.caveats,
  ];
};

const cellJson = (cell: Cell) => {
  const { service, failure, downtimeMs, lostWorkMs, earlierLostMs = lostWorkMs, unknown } = cell;
  return {
    service,
    failure,
    ...(unknown ? { downtimeMs: null, lostWorkMs: null, unknown } : { downtimeMs, lostWorkMs }),
    ...(hasAttackTime(cell) && {
      rangeMs: attackRangeOf(downtimeMs!),
      lostWorkBeforeBreakInMs: earlierLostMs,
    }),
  };
};

const closingJson = (table: RiskTable): object[] => {
  const { headline, cause } = headlineOf(table)!;
  return [
    ...table.purchases.map(({ kind: purchase, title, price, changes }) => ({
      kind: 'purchase',
      purchase,
      title,
      price,
      currency: table.currency,
      cells: changes.map(({ after }) => cellJson(after)),
    })),
    {
      kind: 'summary',
      headline,
      cause,
      missed: cellsIn(table)
        .filter(isMiss)
        .map(({ service, failure }) => ({ service, failure })),
      withoutCopy: [...new Set(playsIn(table).flatMap(({ withoutCopy }) => withoutCopy))],
    },
  ];
};

const asJson = (lines: readonly object[]): string[] => lines.map((line) => JSON.stringify(line));

const JSON_FORMAT = {
  column: ({ cells }: Column) => asJson(cells.map((cell) => ({ kind: 'cell', ...cellJson(cell) }))),
  closing: (table: RiskTable) => asJson(closingJson(table)),
};

export const exitCodeOf = (table: RiskTable): number => {
  const facts = factsOf(table);
  return facts.some((fact) => fact !== 'unknown') ? 1 : facts.length > 0 ? UNDETERMINED : 0;
};

const run = (args: RunArguments, environment: CliEnvironment): number => {
  const format = args.format === 'text' ? { column: columnLines, closing: closingLines } : JSON_FORMAT;
  const work = riskTableOf({ setup: setupIn(args, environment) });
  for (let printed = 0; ;) {
    const { value: table, done } = work.next();
    if (!table) continue;
    const lacking = emptyStateOf(table);
    if (lacking?.kind === 'services') throw new BadInput(`${args.file} has no services. ${lacking.sentence}`);
    const columns = columnsIn(table).slice(printed);
    printed += columns.length;
    for (const line of columns.flatMap(format.column)) environment.out(line);
    if (!done) continue;
    if (lacking) environment.err(lacking.sentence);
    for (const line of format.closing(table)) environment.out(line);
    return exitCodeOf(table);
  }
};

/** Returns the exit code. */
export const runContinuity = (args: RunArguments, environment: CliEnvironment): number => {
  try {
    return run(args, environment);
  } catch (error) {
    environment.err((error as Error).message);
    return error instanceof BadInput ? 2 : NO_ANSWER;
  }
};
