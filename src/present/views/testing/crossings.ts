/**
 * For tests: finds the wires of a drawing that cross a label, behind it or above it. A label may lie along a line, such as
 * the quiet line, and a wire may end at such a label. The disk of a quick migration lies on its route.
 */
import { centerOf, contains, type Box, type Point } from '../../../console/view-models/layout/geometry.ts';
import type { Drawing, DrawnPanel } from '../picture/drawing.ts';
import { around, BAY_WIDTH, fromPixels, passes, PIXEL, textWidth } from '../picture/geometry.ts';
import type { Chip, Wire } from '../picture/marks.ts';
import { arrayNameBoxOf, headingBoxesOf } from '../picture/names.ts';

type Label = { name: string; box: Box; isOnLine?: boolean };

const LINE_HEIGHT = 2.9;

const captionOf = (chip: Chip): Box => {
  const lines = Math.ceil(textWidth(chip.text) / chip.w);
  const w = Math.min(chip.w, textWidth(chip.text));
  return { x: centerOf(chip) - w / 2, y: chip.y, w, h: (chip.part ? 4.6 : 0) + lines * LINE_HEIGHT };
};

/** A pile and its wire lie in the bay at the left of a name, and a bracket attaches at its right edge. */
const afterBay = (box: Box): Box => ({ ...box, x: box.x + BAY_WIDTH + 0.3, w: box.w - BAY_WIDTH - 1.3 });

const labelsIn = (panel: DrawnPanel): Label[] => [
  ...headingBoxesOf(panel).map((box) => ({ name: 'a heading', box })),
  ...panel.rooms.flatMap(({ site, label }, i) =>
    site
      ? { name: label, box: afterBay({ ...panel.plan.rooms[i], x: panel.plan.rooms[i].x + 0.85, h: 5.8 }) }
      : [],
  ),
  ...panel.servers.flatMap(({ name, box, tank, tiles, replicaTiles }) => [
    { name, box: afterBay({ ...box, h: Math.min(6, tank.y - box.y) }) },
    ...tiles.flatMap(({ isIcon, rect, machine }) =>
      isIcon ? [] : { name: machine.vm.name, box: afterBay(rect) },
    ),
    ...replicaTiles.map(({ title, rect }) => ({ name: title, box: rect })),
  ]),
  ...panel.shelves.flatMap((shelf) => [
    { name: shelf.array.name, box: afterBay(arrayNameBoxOf(shelf)) },
    ...shelf.disks.map((disk) => ({ name: `the disk ${disk.part.name}`, box: disk })),
  ]),
  ...panel.chips.map((chip) => ({
    name: `"${chip.text}"`,
    box: chip.isUpright ? captionOf(chip) : chip,
    isOnLine: !chip.isUpright,
  })),
];

const crosses = ({ points, disk }: Pick<Wire, 'points' | 'disk'>, { box, isOnLine }: Label): boolean =>
  box !== disk &&
  box.w > 0.6 &&
  points.slice(1).some((to, i) => {
    const ends: Point[] = [points[i], to];
    // Wires may touch the edge of a box, whose text keeps a distance from it.
    if (!passes(ends, around([box], -0.3))) return false;
    return !isOnLine || (ends[0].y !== to.y && !ends.some((end) => contains(box, end)));
  });

/** Journeys share one line, so the wire of a second way would pass behind the label of the first. */
const sharedLinesIn = ({ wires }: DrawnPanel): string[] => {
  const ways = new Set(wires.flatMap(({ way = '' }) => /^(?:quick|live|restart)/.exec(way) ?? []));
  return ways.size > 1 ? [`${[...ways].join(' and ')} share a line`] : [];
};

export const crossingsIn = ({ panels, marks, rows, stores }: Drawing): string[] => {
  const labels = [
    ...panels.flatMap(labelsIn),
    ...stores.map(({ name, rect }) => ({ name, box: rect })),
    ...rows.flatMap(({ layout, tiles }) =>
      tiles.map(({ title }, i) => ({ name: title, box: fromPixels(layout.tiles[i]) })),
    ),
  ];
  const wires = [
    ...panels
      .flatMap((panel) => [...panel.wires, ...panel.ties])
      .map((wire) => ({ ...wire, name: wire.way ?? wire.part?.kind ?? wire.form })),
    ...marks.wires.map(({ points, to }) => ({
      points: points.map(({ x, y }) => ({ x: x * PIXEL, y: y * PIXEL })),
      name: to ? 'waiting work' : 'work',
    })),
  ];
  return [
    ...panels.flatMap(sharedLinesIn),
    ...wires.flatMap((wire) =>
      labels.filter((label) => crosses(wire, label)).map(({ name }) => `${wire.name} crosses ${name}`),
    ),
  ];
};
