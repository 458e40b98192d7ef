/** The board that a scene of a story file shows in place of its datacenter. */
import type { Camera, Figure, Scene } from '../../domain/runs/story.ts';
import { listedAmounts, moneyIn } from '../../engine/business/money/figures.ts';
import { sumOf } from '../../format/numbers.ts';
import type { Tell } from '../../scenario/checks/check.ts';
import { assumedText } from './amounts.ts';
import { backupBoard } from './backup-board.ts';
import { BOARDS_OF_PLAN, compared } from './boards.ts';
import { filled, planOfPart } from './figures.ts';
import type { StoryFile, WrittenScene } from './schema.ts';
import type { Take } from './take.ts';
import { licenses } from './today.ts';

const usualNote = ({ money, engine: { world } }: Take): string | undefined => {
  const fixed = sumOf(listedAmounts(world), ({ perHour }) => perHour);
  return money ? assumedText(money, moneyIn(world), fixed) : undefined;
};

/** The figures of a scene as bars, of which the longest is the worst. */
export const barsOf = (
  take: Take,
  written: WrittenScene,
  figures: readonly Figure[],
): Pick<Scene, 'note' | 'board'> => {
  const said = (text?: string) => text && filled(text, take);
  const note = said(written.note) ?? usualNote(take);
  const most = Math.max(1, ...figures.map(({ amount }) => amount));
  const rows = figures.map(({ label, value, amount }, i) => ({
    label,
    detail: said(written.figures[i].detail),
    cells: [{ value, amount, tone: amount === most ? ('error' as const) : ('good' as const) }],
  }));
  return { note, ...(rows.length > 0 && { board: { heading: said(written.heading), rows, note } }) };
};

/** The board that a scene names, or the break-even for the detail `plan`. */
export const arguedOf = (
  take: Take,
  { board, comparison = {} }: WrittenScene & Pick<StoryFile, 'comparison'>,
  { sides, detail }: Camera,
  tell: Tell,
): Pick<Scene, 'plan' | 'board'> & { finding?: string } => {
  const name = board ?? (detail === 'plan' && 'breakEven');
  if (!name) return {};
  const side = sides.at(0);
  if (name === 'licenses') {
    const argued = licenses(take.scenario, side);
    if (!argued) tell(['board'], 'Windows Server 2025 cannot run this datacenter.', 'Remove this board.');
    return argued ?? {};
  }
  if (name === 'backup') {
    const argued = backupBoard(take);
    if (!argued)
      tell(
        ['board'],
        'No virtual machine has failed over to a replica of the datacenter file.',
        'Put this board after a beat with "failOverVm".',
      );
    return argued ?? {};
  }
  const ofCost = planOfPart(take, side);
  if (!ofCost) return { finding: 'There are no virtual machines to compare.' };
  return { plan: ofCost, ...BOARDS_OF_PLAN[name](compared(ofCost, comparison)) };
};
