/** Tells the recommendation of Cost in four boards: what an outage costs, what the company can bear, the design, its price. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import { amountText, roughText } from '../../domain/money/amount-text.ts';
import { WHOSE_HOUR } from '../../domain/money/hour-text.ts';
import { termText } from '../../domain/money/plan-text.ts';
import type { Beat, BoardCell, PlayedStory } from '../../domain/runs/story.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { PresentTargets } from '../../domain/stored-targets.ts';
import { downtimeText, noteText, targetText, timeText } from '../../domain/targets/cell-text.ts';
import { recommend, type Column, type Recommendation } from '../../domain/targets/recommend.ts';
import { acceptedRisks } from '../../domain/targets/remaining.ts';
import type { DesignTable } from '../../domain/targets/table.ts';
import { PRESETS, ROW_LABELS, ROWS, type TargetName, type Targets } from '../../domain/targets/targets.ts';
import { decisionOf, standingText, verdictOf } from '../../domain/targets/text.ts';
import { formatQuantity } from '../../format/format.ts';
import type { Argued } from './boards.ts';
import { DOES_IT_PAY } from './catalog.ts';

/** The story shows only boards. */
const NO_DATACENTER: Scenario = {
  name: DOES_IT_PAY.title,
  description: '',
  seed: '1',
  startsAt: '2008-11-04T08:00:00',
  timing: { profile: 'calibrated', jitter: false },
  networks: [],
  hosts: [],
  arrays: [],
  clusters: [],
  vms: [],
  orders: [],
  randomFaults: [],
  expect: [],
  untilMs: 0,
};

/** What Cost knows of the open datacenter. The table is complete. */
export type Decided = { table: DesignTable; wishes: PresentTargets };

const still = (title: string, say: string, { finding, board }: Argued): Beat => ({
  title,
  say,
  from: 0,
  playsFrom: 0,
  to: 0,
  pace: 1,
  camera: { sides: [], detail: 'plan' },
  screen: finding,
  result: finding,
  figures: [],
  whatIfs: [],
  board,
});

const ASSUMED = '~ includes an assumed time to repair or to react.';

const outage = (
  { columns, currency, machines }: Recommendation,
  { workingHour, hourFrom }: PresentTargets,
): Argued => {
  const { cells, design } = columns.reduce((a, b) => (b.bill.total < a.bill.total ? b : a));
  const rows = ROWS.filter((row) => row !== 'patching').map((row) => {
    const cell = cells[row]!;
    const cost =
      cell.downtimeMs === null || workingHour === 0
        ? 'Unknown'
        : roughText(cell.workingHours * workingHour, currency);
    const values = [downtimeText(cell), cell.lostWorkMs > 0 ? timeText(cell.lostWorkMs) : 'None', cost];
    return { label: ROW_LABELS[row], cells: values.map((value) => ({ value })) };
  });
  return {
    finding: `A working hour of downtime ${workingHour === 0 ? 'has no price yet' : `costs ${amountText(workingHour, currency)}`}.`,
    board: {
      heading: `What one failure does to ${formatQuantity(machines, 'machine')} on the cheapest design, ${design.phrase}`,
      columns: ['Downtime', 'Saved work lost', 'Cost of the downtime'],
      rows,
      note: sentences(
        workingHour === 0
          ? 'Enter it under Menu, Change all figures.'
          : `The cost of an hour is ${WHOSE_HOUR[hourFrom]}. Each outage begins on a Tuesday morning; nights cost less.`,
        ASSUMED,
      ),
    },
  };
};

const bearable = (own: Targets | null): Argued => {
  const sets = own ? [{ label: 'At most', targets: own }] : Object.values(PRESETS);
  const row = (label: string, name: TargetName) => ({
    label,
    cells: sets.map(({ targets }) => ({ value: targetText(targets[name]) })),
  });
  return {
    finding: own ? 'This is what the company can bear.' : 'What can the company bear?',
    board: {
      heading: 'The downtime that each failure may cause, and the work that it may lose',
      columns: sets.map(({ label }) => label),
      rows: [
        ...ROWS.map((one) => row(ROW_LABELS[one], `${one}Minutes`)),
        row('Lost work', 'lostWorkMinutes'),
      ],
      note: '“Accept” means that the company buys no protection, and takes the loss.',
    },
  };
};

const cellsIn = ({ cells, missed }: Column): BoardCell[] =>
  ROWS.map((row) => {
    const cell = cells[row]!;
    const value = cell.losesTooMuch && !cell.isTooLong ? noteText(cell)! : downtimeText(cell);
    return { value, ...(missed.includes(row) && { isMissed: true as const }) };
  });

/** A row of the last two boards. */
type Option = { label: string; detail: string; column: Column; isChosen: boolean };

/** Without targets nothing is recommended, so each preset shows its own answer. */
const optionsOf = (result: Recommendation, { table, wishes }: Decided): Option[] => {
  if (result.targets)
    return result.columns.map((column) => ({
      label: column.name,
      detail: standingText(column, result),
      column,
      isChosen: column === result.recommended,
    }));
  return Object.values(PRESETS).map(({ label, targets }) => {
    const { recommended, closest } = recommend(table, { ...wishes, targets });
    const column = (recommended ?? closest)!;
    return {
      label,
      detail: recommended ? column.name : `Not met. Closest: ${column.name}`,
      column,
      isChosen: false,
    };
  });
};

const designs = ({ targets, recommended }: Recommendation, options: readonly Option[]): Argued => {
  const undecided = targets ? 'No design meets all targets.' : 'The targets decide which design to buy.';
  const rows = options.map(({ column, ...row }) => ({ ...row, cells: cellsIn(column) }));
  const hasMiss = options.some(({ column }) => column.missed.length > 0);
  return {
    finding: recommended ? `Cheapest within the targets: ${recommended.name}.` : undecided,
    board: {
      columns: ROWS.map((row) => ROW_LABELS[row]),
      rows,
      note: sentences(
        'The longest downtime of any machine.',
        hasMiss && 'A triangle marks a missed target.',
        ASSUMED,
      ),
    },
  };
};

const price = (result: Recommendation, options: readonly Option[], workingHour: number): Argued => {
  const { recommended, closest, currency } = result;
  const amount = (value: number) => amountText(value, currency);
  const accepted = recommended ? acceptedRisks(recommended, result, workingHour) : [];
  const open = closest
    ? 'Your choice: which target can be eased?'
    : 'Your choice: how long may an outage last?';
  return {
    finding: recommended
      ? `The price: ${amount(recommended.bill.now)} now, then ${amount(recommended.bill.perYear)} a year.`
      : open,
    board: {
      columns: [`Over ${termText(result)}`, 'Now', 'Each year'],
      rows: options.map(({ column: { bill }, ...row }) => ({
        ...row,
        cells: [
          { value: amountText(bill.total, currency), amount: bill.total, tone: 'load' },
          { value: amount(bill.now) },
          { value: amount(bill.perYear) },
        ],
      })),
      note: sentences(
        'Estimates before tax.',
        !result.targets && 'Set your targets in Plan, Cost.',
        closest !== null && verdictOf(result).detail,
        ...accepted.map(({ title, harm }) => `${title} (accepted): ${harm}`),
      ),
    },
  };
};

export const doesItPay = (decided: Decided): PlayedStory => {
  const result = recommend(decided.table, decided.wishes);
  const options = optionsOf(result, decided);
  const { headline, detail } = decisionOf(result, decided.wishes.workingHour) ?? verdictOf(result);
  return {
    ...DOES_IT_PAY,
    scenario: NO_DATACENTER,
    money: null,
    beats: [
      still(
        'An outage',
        'These failures are rare, and nobody knows how rare. So look at what a single one would do. Change all figures in the menu takes your own cost of an hour.',
        outage(result, decided.wishes),
      ),
      still(
        'What we can bear',
        'These limits are a decision of the business, not of its administrators. They are set in Plan, Cost.',
        bearable(result.targets),
      ),
      still(
        'The design',
        `Each failure was played on each design. ${result.targets ? `${headline} ${detail}` : 'Each row has the cheapest design for its targets.'}`,
        designs(result, options),
      ),
      still(
        'Its price',
        'The price covers hardware, licenses, setup, support and operation. Report in Plan prints the decision, with what to buy and the risks that remain.',
        price(result, options, decided.wishes.workingHour),
      ),
    ],
  };
};
