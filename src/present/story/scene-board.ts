/** The board that a scene of a story file shows in place of its datacenter. */
import { NO_CLUSTER } from '../../simulation/domain/business-figures/plan-text.ts';
import { averageAt } from '../../simulation/domain/replay/insurance.ts';
import type { Camera, StoryFigure, Scene, StorySide } from '../../simulation/domain/replay/story.ts';
import { listedAmounts, moneyIn } from '../../simulation/engine/business/figures/figures.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import type { ReportProblem } from '../../simulation/scenario/checks/check.ts';
import { assumedText } from './amounts.ts';
import { backupBoard } from './backup-board.ts';
import { BOARDS_OF_PLAN, compared } from './boards.ts';
import { billOfPart, withStoryFigures, planOfPart } from './planned-figures.ts';
import { insuranceOf, type PlayedOutage } from './insurance.ts';
import type { StoryFile, WrittenScene } from './schema.ts';
import type { Take } from './take.ts';
import { licenses } from './today.ts';

const defaultNote = ({ money, engine: { world } }: Take): string | undefined => {
  const fixed = sumOf(listedAmounts(world), ({ perHour }) => perHour);
  return money ? assumedText(money, moneyIn(world), fixed) : undefined;
};

/** Returns a scene's figures as bars, with the longest marked as the worst. */
export const barsOf = (
  take: Take,
  written: WrittenScene,
  figures: readonly StoryFigure[],
): Pick<Scene, 'note' | 'board'> => {
  const fill = (text?: string) => text && withStoryFigures(text, take);
  const note = fill(written.note) ?? defaultNote(take);
  const largest = Math.max(1, ...figures.map(({ amount }) => amount));
  const rows = figures.map(({ label, value, amount }, i) => ({
    label,
    detail: fill(written.figures[i].detail),
    cells: [{ value, amount, tone: amount === largest ? ('error' as const) : ('good' as const) }],
  }));
  return { note, ...(rows.length > 0 && { board: { heading: fill(written.heading), rows, note } }) };
};

/** `played` has the outages that the scene names. */
export type StagedScene = WrittenScene & Pick<StoryFile, 'comparison'> & { played: PlayedOutage[] };

type Shown = Pick<Scene, 'plan' | 'board' | 'sideBoard' | 'insurance'> & { finding?: string };

const NO_MACHINES = { finding: 'There are no virtual machines to compare.' };

/**
 * Returns the `closing` or `average` board. Its prices and averages are those of the datacenter file, whatever the
 * story has broken since.
 */
const insured = (
  take: Take,
  { board, comparison = {}, played, note = '' }: StagedScene,
  side?: StorySide,
): Shown => {
  // Playing all designs would keep the audience waiting. A plan needs one design without a cluster.
  const plan = planOfPart(take.start(), side, comparison.rival && ['host', comparison.rival]);
  if (!plan) return NO_MACHINES;
  if (plan.breakEvens.length === 0) return { finding: NO_CLUSTER };
  const bill = billOfPart(take.start(), side);
  const insurance = insuranceOf(compared(plan, comparison), bill, played, withStoryFigures(note, take));
  return board === 'closing'
    ? { insurance, finding: 'How long can we wait?' }
    : { insurance, ...averageAt(insurance, insurance.workingHour) };
};

/** The board that a scene writes or names, or the break-even for the detail `plan`. */
export const boardWithFindingOf = (
  take: Take,
  staged: StagedScene,
  { sides, detail }: Camera,
  report: ReportProblem,
): Shown => {
  const { board, table, comparison = {} } = staged;
  if (table) {
    const rows = table.rows.map(({ values, ...row }) => ({
      ...row,
      cells: values.map((value) => (typeof value === 'string' ? { value } : value)),
    }));
    return { [table.beside ? 'sideBoard' : 'board']: { ...table, rows } };
  }
  const name = board ?? (detail === 'plan' && 'breakEven');
  if (!name) return {};
  const side = sides.at(0);
  if (name === 'closing' || name === 'average') return insured(take, staged, side);
  if (name === 'licenses') {
    const argued = licenses(take.scenario, side);
    if (!argued) report(['board'], 'Windows Server 2025 cannot run this datacenter.', 'Remove this board.');
    return argued ?? {};
  }
  if (name === 'backup') {
    const argued = backupBoard(take);
    if (!argued)
      report(
        ['board'],
        'No virtual machine has failed over to a replica of the datacenter file.',
        'Put this board after a beat with "failOverVm".',
      );
    return argued ?? {};
  }
  const ofCost = planOfPart(take, side);
  if (!ofCost) return NO_MACHINES;
  if (ofCost.breakEvens.length === 0) return { finding: NO_CLUSTER };
  return { plan: ofCost, ...BOARDS_OF_PLAN[name](compared(ofCost, comparison)) };
};
