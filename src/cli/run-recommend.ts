/** The command `recommend`: the table of Options, and the cheapest option that meets the targets. */
import type { Scenario } from '../simulation/domain/scenario.ts';
import type { FigureName } from '../simulation/domain/business-figures/money.ts';
import { isLocalDisks } from '../simulation/domain/storage/local-disks.ts';
import { repairFigureOf } from '../simulation/replay/play/failures/everyday.ts';
import type { PlanOption, OptionSketch } from '../plan/options/model/option.ts';
import {
  awaitedText,
  allowedRangeText,
  showsLossOf,
  verdictOfOption,
  standingOf,
  optionsLeadOf,
  proposalHeadlineOf,
} from '../plan/options/model/text.ts';
import { mapValues } from '../simulation/domain/actions/field.ts';
import { worstFirst } from '../simulation/domain/failures/column.ts';
import {
  type OptionComparison,
  missedBy,
  unknownIn,
  findOutFor,
  bestIn,
} from '../plan/options/model/comparison.ts';
import { FAILURE_KINDS, FAILURE_LABELS } from '../simulation/domain/failures/strike.ts';
import { listed } from '../simulation/domain/text/listed.ts';
import { questionJson, inquiryLines } from './inquiry-lines.ts';
import { type Bill, NOT_COUNTED } from '../plan/bill/model/bill.ts';
import { amountText } from '../simulation/domain/business-figures/amount-text.ts';
import { cellText } from '../plan/risks/model/table/text.ts';
import { isMiss } from '../simulation/domain/failures/judge.ts';
import { priceRangeText } from '../plan/options/model/questions/text.ts';
import type { RunArguments } from './arguments.ts';
import { type CliEnvironment, BadInput } from './input.ts';
import { answeredIn } from './recommend-input.ts';
import { openForAnalysis } from '../plan/risks/worker/open.ts';
import { PRESETS } from '../simulation/domain/targets/targets.ts';
import { setupOf } from '../simulation/replay/setup/setup-of.ts';
import { hasOwnTargets } from '../simulation/domain/targets/own-targets.ts';
import { targetsIn } from '../simulation/engine/business/figures/targets.ts';
import { rowsOf } from '../simulation/domain/failures/rows.ts';
import { comparisonFor } from '../plan/options/worker/suggestions.ts';
import { formatPercent } from '../lib/format/format.ts';
import { inquire } from '../plan/options/worker/questions/inquire.ts';
import { printable } from './run-import.ts';
import type { Cell } from '../simulation/domain/failures/outcome.ts';
import { termText } from '../simulation/domain/business-figures/plan-text.ts';
import { workersOf } from './run-years.ts';

/** Returns the assumed times that a result is mostly made of. */
const assumedIn = ({ strike, waitsFor }: Cell, { arrays }: Scenario): FigureName[] => {
  const isLocal =
    strike.failure === 'array' && arrays.some((it) => it.name === strike.subject && isLocalDisks(it));
  if (waitsFor === 'failover')
    return [isLocal || strike.failure === 'host' ? 'standbyMinutes' : 'siteDecisionMinutes'];
  if (waitsFor === 'restore' || waitsFor === 'installation') return ['firstRestoreHours'];
  const isRepaired = ['hardware', 'updates', 'containment', 'directory'].includes(waitsFor);
  return isRepaired ? [isLocal ? 'localDisksMinutes' : repairFigureOf(strike)] : [];
};

const failureJson = (cell: Cell, { setup }: PlanOption) => {
  const { unknown, verdict, service, downtimeMs, lostWorkMs } = cell;
  if (unknown) return { downtimeMs: null, lostWorkMs: 0, assumed: [] };
  if (verdict === 'noCopy')
    return { downtimeMs: null, lostWorkMs: null, noWayBack: true, assumed: [], service };
  return {
    downtimeMs,
    lostWorkMs,
    assumed: assumedIn(cell, setup),
    ...(downtimeMs !== 0 && { cause: awaitedText(cell), service }),
  };
};

/** `site` is the worse of both disasters, which have one target. `fire` and `array` tell them apart. */
const failuresJson = (option: PlanOption) => {
  const cells = mapValues(option.results as Required<PlanOption['results']>, ({ cell }) => cell);
  const [site] = [cells.site, cells.array].sort(worstFirst);
  return mapValues({ ...cells, site, fire: cells.site }, (cell) => failureJson(cell, option));
};

const jsonOf = (option: PlanOption, comparison: OptionComparison): string => {
  const { recommended, closest, inquiry, options } = comparison;
  const { key, name, caption, bill, breaches, conditions, changes, sketch } = option;
  const unmet = [...missedBy(option), ...unknownIn(option)].map((it) => (it === 'array' ? 'site' : it));
  const usedIn = ({ sites }: OptionSketch) =>
    sites.flatMap((it) => (it.hosts.length > 0 && it.name ? it.name : []));
  const closed = usedIn(options[0].sketch).filter((it) => !usedIn(sketch).includes(it));
  return JSON.stringify({
    name,
    price: bill.total,
    missed: FAILURE_KINDS.filter((it) => unmet.some((failure) => failure === it)),
    replaces: breaches.filter((it) => it !== 'oldHosts'),
    closes: (comparison.isOwned && listed(closed)) || undefined,
    recommended: option === recommended,
    closest: option === closest,
    key,
    caption,
    dueNow: bill.now,
    perYear: bill.perYear,
    byCluster: bill.byCluster,
    failures: failuresJson(option),
    changes: changes.map(({ title }) => title),
    caveats: conditions,
    findOut: findOutFor(bestIn(comparison) ?? option, comparison),
    range: inquiry?.ranges[key],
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

const ADD_STORE =
  'Destroyed disks and sites are not judged until the file lists its backup stores, each with its place. For a nightly backup outside, write "backupStores": [{ "name": "Backup", "outside": true }], and for none, "backupStores": [].';

const tableLines = (comparison: OptionComparison): string[] => {
  const { options, currency, inquiry } = comparison;
  const line = (label: string, textOf: (option: PlanOption) => string, allowed = '') => [
    label,
    allowed,
    ...options.map(textOf),
  ];
  const amounts = (label: string, amountIn: (bill: Bill) => number | undefined) =>
    line(label, ({ bill }) => (amountIn(bill) === undefined ? '' : amountText(amountIn(bill)!, currency)));
  const { byCluster } = options[0].bill;
  return aligned([
    line('', ({ name }) => name, 'Allowed'),
    ...FAILURE_KINDS.flatMap((failure) => {
      const cellIn = ({ results }: PlanOption) => results[failure]!.cell;
      return [
        line(
          FAILURE_LABELS[failure],
          (it) => cellText(cellIn(it)).time + (isMiss(cellIn(it)) ? ' !' : ''),
          allowedRangeText(options[0].services, failure),
        ),
        line('', (it) => (showsLossOf(cellIn(it)) ? cellText(cellIn(it)).loss! : '')),
      ];
    }),
    amounts('Now', ({ now }) => now),
    amounts('Each year', ({ perYear }) => perYear),
    amounts(`In ${termText(comparison)}`, ({ total }) => total),
    ...(byCluster?.clusters ?? []).map(({ name }, i) =>
      amounts(`Of that, ${name}`, (bill) => bill.byCluster?.clusters[i].total),
    ),
    ...(byCluster ? [amounts('Of that, shared', (bill) => bill.byCluster?.shared)] : []),
    ...(inquiry?.questions.length
      ? [line('Range at our estimates', ({ key }) => priceRangeText(inquiry.ranges[key]!, currency))]
      : []),
    line('', verdictOfOption),
    line('', (it) => (it === bestIn(comparison) ? standingOf(it, comparison) : '')),
  ]);
};

const textLines = (comparison: OptionComparison): string[] => {
  const [{ headline, detail }, best, { options, leftOut, unfit }] = [
    optionsLeadOf(comparison),
    bestIn(comparison),
    comparison,
  ];
  const listOf = (title: string, items: readonly string[]) =>
    items.length > 0 ? ['', title, ...items.map((it) => `- ${it}`)] : [];
  const lacksStore = Object.values(options[0].results).some(
    ({ cell }) => cell.unknown === 'backups' || cell.unknown === 'place',
  );
  return [
    headline,
    detail,
    '',
    ...tableLines(comparison),
    '',
    '! misses a target; ~ includes an assumed time for repair or reaction',
    NOT_COUNTED,
    ...(lacksStore ? [ADD_STORE] : []),
    ...leftOut.map((reason) => `A design is left out: ${reason}`),
    ...unfit.map(({ name, reason }) => `${name} is left out: ${reason}`),
    ...(best
      ? [
          ...listOf(
            `Decision: ${proposalHeadlineOf(best, comparison)}`,
            best.changes.map(({ title }) => title),
          ),
          ...listOf('This holds if:', best.conditions),
        ]
      : []),
    ...inquiryLines(comparison),
  ];
};

const comparisonIn = async (args: RunArguments, environment: CliEnvironment): Promise<OptionComparison> => {
  // One search runs in one thread, but a wrong number is still refused.
  if (args.workers !== null) workersOf(args);
  const { saved, origin } = await answeredIn(args, environment);
  const { world, history } = openForAnalysis(saved);
  const overrides = {
    ...(args.targets && { targets: PRESETS[args.targets].targets }),
    ...(args.keep && {
      keepsStorage: args.keep.includes('storage'),
      keepsPlatform: args.keep.includes('platform'),
    }),
  };
  const setup = { ...setupOf(world, history.scenario), ...overrides };
  if (!setup.targets && !setup.services?.some(hasOwnTargets))
    throw new BadInput(
      `${args.file} has no targets. Add --targets basic, standard or critical, or add "targets" to the file.`,
    );
  if (args.keep?.includes('storage') && !targetsIn(world).alreadyOwned)
    throw new BadInput(
      `--keep storage needs hardware that is owned, and ${args.file} is priced as new. Add --set alreadyOwned=true.`,
    );
  if (rowsOf(setup).length === 0)
    throw new BadInput(`${args.file} has no running virtual machines to find a design for.`);
  const now = comparisonFor({ setup }, undefined, (share) =>
    environment.progress?.(`Comparing options: ${formatPercent(share)}`),
  );
  const onTrial = async (share: number) => environment.progress?.(`Trying answers: ${formatPercent(share)}`);
  return {
    ...now,
    inquiry: (await inquire({ job: { saved }, overrides, origin, now }, onTrial)) ?? undefined,
  };
};

/** Returns the exit code: 1 if no option meets the targets. */
export const runRecommend = async (args: RunArguments, environment: CliEnvironment): Promise<number> => {
  try {
    const result = await comparisonIn(args, environment);
    const lines = args.format === 'text' ? textLines(result) : result.options.map((it) => jsonOf(it, result));
    for (const line of lines) environment.out(printable(line));
    return result.recommended ? 0 : 1;
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    for (const line of error.lines) environment.err(printable(line));
    return 2;
  }
};
