/** The boxes of the names that stand free in a panel, which wires go around. */
import { rightOf, type Box } from '../../../console/view-models/layout/geometry.ts';
import { BAY_WIDTH, SHAPE, textWidth } from './geometry.ts';
import type { PlacedPanel } from './panel.ts';
import type { ArrayBox } from './storage.ts';
import { tallyOf } from './votes.ts';

/** A heading is this much larger than the smallest font. */
const LARGE = 1.2;
/** From the top of a heading's row to the foot of its letters. */
const HEIGHT = 3.7;
const GAP = 0.8;

/** `beside` is the x at which a wire can pass a heading. */
export type HeadingBox = Box & { beside: number };

const nameAt = (box: Box, w: number): HeadingBox => ({
  ...box,
  w: Math.min(box.w, w),
  h: HEIGHT,
  beside: box.x + Math.min(box.w, w) + GAP,
});

/** Returns the panel's heading, and the names and tallies of its rooms. The layout keeps those of sites free. */
export const headingBoxesOf = (panel: PlacedPanel): HeadingBox[] => [
  ...(panel.label === '' ? [] : [nameAt(panel.plan.heading, LARGE * textWidth(panel.label))]),
  ...panel.rooms.flatMap(({ label, site, side }, i) => {
    if (site || label === '') return [];
    const walls = panel.plan.rooms[i];
    const name = nameAt(walls, textWidth(label) + 1);
    if (!side) return [name];
    const x = Math.max(rightOf(name), rightOf(walls) - textWidth(tallyOf(side, panel)[0]) - SHAPE - 4);
    return [name, { ...name, x, w: rightOf(walls) - x, beside: x - GAP }];
  }),
];

/** An array that has a problem, or controllers, may fill the whole row of its name. */
export const arrayNameBoxOf = ({ array, label }: ArrayBox): Box =>
  array.state === 'fine' && array.controllers.length === 0
    ? { ...label, w: Math.min(label.w, BAY_WIDTH + textWidth('Shared storage') + 1) }
    : label;
