/**
 * Illustrates what quorum prevents, and the simulation therefore never produces: both sides of a split run a machine
 * and write to its disk.
 */
import { centerOf } from '../../../console/view-models/layout/geometry.ts';
import { wayDown } from './floor-plan.ts';
import { chipsIn, type StageMarks } from './marks.ts';
import { cellOf, type PlacedPanel } from './panel.ts';
import type { ArrayBox } from './storage.ts';

const DISK_WIDTH = 44;

/**
 * Adds the two writers for the camera detail `writes`. It uses the first machine that the camera names, or else the
 * first of all.
 */
export const withTwoWriters = (
  panel: PlacedPanel,
  arrayBoxes: ArrayBox[],
): Partial<StageMarks> & { shelves: ArrayBox[] } => {
  const { machines, parts, view, state } = panel;
  const machine = machines.find(({ isForward }) => isForward) ?? machines.at(0);
  const other = parts.sides.find(({ hosts }) => machine && !hosts.includes(machine.host));
  const lun = machine && state.tables.luns.get(machine.vm.luns[0]);
  const arrayBox = arrayBoxes.find(({ array }) => array.id === lun?.array);
  if (view.camera.detail !== 'writes' || !machine || !other || !lun || !arrayBox)
    return { shelves: arrayBoxes };

  const [own, second] = [machine.host, other.hosts.at(-1)!].map((id) => cellOf(panel, id)!);
  const w = Math.min(DISK_WIDTH, arrayBox.rect.w / 2.5);
  const x = (centerOf(own.box) + centerOf(second.box) - w) / 2;
  const { y, h } = arrayBox.area;
  const disk = {
    x,
    y,
    w,
    h,
    part: {
      id: lun.id,
      kind: 'lun',
      name: lun.name,
      state: 'atRisk',
      word: 'Two writers',
      isForward: true,
    } as const,
    titles: ['One disk, two writers', 'Two writers', 'Disk'],
    owner: '',
    level: 0,
    hasVote: null,
  };
  const level = y + h / 2;
  const texts = [...machine.titles.map((title) => `A second ${title}`), machine.titles.at(-1)!];
  return {
    shelves: arrayBoxes.map((one) => (one === arrayBox ? { ...one, disks: [disk] } : one)),
    wires: [own, second].map((cell) => ({
      points: [...wayDown(cell, level), { x: centerOf(cell.box) < x ? x : x + w, y: level }],
      tone: 'warning',
      form: 'flow',
      way: 'write',
    })),
    chips: chipsIn(second.tank, [{ texts, tone: 'warning', x: centerOf(second.tank) }]),
  };
};
