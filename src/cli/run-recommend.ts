/** The command `recommend`: the table of Cost, and the cheapest design that meets the targets. */

import { amountText } from '../simulation/domain/business-figures/amount-text.ts';
import { outcomeTimeText, noteText } from '../plan/options/model/cell-text.ts';
import { targetText } from '../simulation/domain/targets/time-text.ts';
import { hasNoWayBack } from '../plan/options/model/table.ts';
import type { DesignColumn, Recommendation } from '../plan/options/model/recommend.ts';
import { PRESETS, TARGET_ROW_LABELS, TARGET_ROWS } from '../simulation/domain/targets/targets.ts';
import { decisionOf, columnStatusText, costVerdictOf, type Decision } from '../plan/options/model/text.ts';
import { targetsIn } from '../simulation/engine/business/figures/targets.ts';
import { priceRangeText } from '../plan/options/model/questions/text.ts';
import { inquire } from '../plan/options/worker/questions/inquire.ts';
import { decide, outcomeOf } from '../plan/options/worker/search.ts';
import { playFailuresIn } from '../plan/options/worker/client.ts';
import { DesignComparison } from '../plan/options/worker/table.ts';
import { openForAnalysis } from '../plan/risks/worker/open.ts';
import { formatPercent } from '../lib/format/format.ts';
import type { RunArguments } from './arguments.ts';
import { BadInput, type CliEnvironment } from './input.ts';
import { answeredIn } from './recommend-input.ts';
import { inquiryLines, questionJson } from './inquiry-lines.ts';
import { printable } from './run-import.ts';
import { withThreads } from './threads.ts';
import { workersOf } from './run-years.ts';
import { findOutFor } from '../plan/options/model/order.ts';

const jsonOf = (column: DesignColumn, result: Recommendation): string => {
  const { recommended, closest, inquiry } = result;
  const { name, caption, bill, missed, cells, design } = column;
  const failures = TARGET_ROWS.map((row) => {
    const { downtimeMs, lostWorkMs, assumed, cause } = cells[row]!;
    // JSON writes the endless times of a machine without a copy as null.
    const noWayBack = hasNoWayBack(cells[row]!) || undefined;
    return [
      row,
      { downtimeMs, lostWorkMs, noWayBack, assumed, cause: downtimeMs ? cause : undefined },
    ] as const;
  });
  return JSON.stringify({
    name,
    price: bill.total,
    missed,
    replaces: column.breaks,
    closes: (result.alreadyOwned && design.steps.closes) || undefined,
    recommended: column === recommended,
    closest: column === closest,
    caption,
    dueNow: bill.now,
    perYear: Math.round(bill.perYear),
    byCluster: bill.byCluster,
    failures: Object.fromEntries(failures),
    caveats: design.caveats,
    findOut: findOutFor(result),
    range: inquiry?.ranges[column.key],
    questions: inquiry?.questions.map(questionJson),
    conditions: inquiry?.conditions.map(({ text }) => text),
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

const orderLines = (decision: Decision | null): string[] =>
  decision
    ? [
        '',
        `Decision: ${decision.headline}`,
        ...decision.steps.flatMap(({ verb, items }) => items.map((item) => `- ${verb}: ${item}`)),
      ]
    : [];

const ADD_STORE =
  'Destroyed disks and sites are not judged until the file lists its backup stores, each with its place. For a nightly backup outside, write "backupStores": [{ "name": "Backup", "outside": true }], and for none, "backupStores": [].';

const textLines = (result: Recommendation): string[] => {
  const { columns, targets, currency, years, recommended, leftOut = [] } = result;
  const line = (label: string, textOf: (column: DesignColumn) => string, allowed = '') => [
    label,
    allowed,
    ...columns.map(textOf),
  ];
  const amounts = (label: string, amountOf: (column: DesignColumn) => number) =>
    line(label, (column) => amountText(amountOf(column), currency));
  const { byCluster } = columns[0].bill;
  const { headline, detail } = costVerdictOf(result);
  const table = aligned([
    line('', ({ name }) => name, 'Allowed'),
    line('', ({ caption }) => caption),
    ...TARGET_ROWS.flatMap((row) => [
      line(
        TARGET_ROW_LABELS[row],
        ({ cells, missed }) => outcomeTimeText(cells[row]!) + (missed.includes(row) ? ' !' : ''),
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
    ...(result.inquiry?.questions.length
      ? [line('Range at our estimates', ({ key }) => priceRangeText(result.inquiry!.ranges[key]!, currency))]
      : []),
    line('', (column) => columnStatusText(column, result)),
  ]);
  // Leaves out the reasons of the decision paper, because they would require simulating every design.
  const lacksStore = columns.some(({ cells }) => TARGET_ROWS.some((row) => cells[row]?.lacksStore));
  const notes = [
    ...(lacksStore ? [ADD_STORE] : []),
    ...orderLines(decisionOf(result)),
    ...(recommended?.design.caveats ?? []),
    ...leftOut.map((reason) => `A design is left out: ${reason}`),
    ...inquiryLines(result),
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

const decisionFor = async (args: RunArguments, environment: CliEnvironment): Promise<Recommendation> => {
  // Defaults to one thread, which uses the least processor time, because each further thread loads the engine again.
  const count = args.workers === null ? 1 : workersOf(args);
  const { saved, origin } = await answeredIn(args, environment);
  const own = targetsIn(openForAnalysis(saved).world);
  const requirements = {
    ...own,
    ...(args.targets && { targets: PRESETS[args.targets].targets }),
    ...(args.keep && {
      keepsStorage: args.keep.includes('storage'),
      keepsPlatform: args.keep.includes('platform'),
    }),
  };
  if (requirements.targets === null)
    throw new BadInput(
      `${args.file} has no targets. Add --targets basic, standard or critical, or add "targets" to the file.`,
    );
  if (args.keep?.includes('storage') && !own.alreadyOwned)
    throw new BadInput(
      `--keep storage needs hardware that is owned, and ${args.file} is priced as new. Add --set alreadyOwned=true.`,
    );
  environment.progress?.('Building designs');
  const comparison = DesignComparison.of({ saved });
  if (comparison === null) throw new BadInput(`${args.file} has no virtual machines to find a design for.`);
  const now = await withThreads(count, (pool) =>
    decide(comparison, requirements, (all) => {
      environment.progress?.(`Comparing designs: ${comparison.table.played} kinds of failure played`);
      return count > 1 ? playFailuresIn(pool)(all) : Promise.resolve(all.map(outcomeOf));
    }),
  );
  const onTrial = async (share: number) => environment.progress?.(`Trying answers: ${formatPercent(share)}`);
  await onTrial(0);
  return {
    ...now,
    inquiry: (await inquire({ job: { saved }, requirements, origin, now }, onTrial)) ?? undefined,
  };
};

/** Returns the exit code: 1 if no design meets the targets. */
export const runRecommend = async (args: RunArguments, environment: CliEnvironment): Promise<number> => {
  try {
    const result = await decisionFor(args, environment);
    const lines = args.format === 'text' ? textLines(result) : result.columns.map((it) => jsonOf(it, result));
    for (const line of lines) environment.out(printable(line));
    return result.recommended ? 0 : 1;
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    for (const line of error.lines) environment.err(printable(line));
    return 2;
  }
};
