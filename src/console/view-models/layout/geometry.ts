/** Points and boxes of a picture, in pixels. */
import { sum } from '../../../lib/format/numbers.ts';

export type Point = { x: number; y: number };
export type Size = { w: number; h: number };
export type Box = Point & Size;
/** The horizontal extent of a box. */
export type Span = Pick<Box, 'x' | 'w'>;

/** Returns the width of a text in the picture's smallest font. */
export type MeasureText = (text: string, isBold?: boolean) => number;

export const rightOf = ({ x, w }: Span): number => x + w;
export const bottomOf = ({ y, h }: Box): number => y + h;
export const centerOf = ({ x, w }: Span): number => x + w / 2;

export const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y);

export const contains = ({ x, y, w, h }: Box, point: Point): boolean =>
  point.x >= x && point.x <= x + w && point.y >= y && point.y <= y + h;

/** Boxes that only share an edge do not overlap, even with rounding errors. */
const TOLERANCE = 0.01;

export const overlaps = (a: Box, b: Box): boolean =>
  a.x + TOLERANCE < rightOf(b) &&
  b.x + TOLERANCE < rightOf(a) &&
  a.y + TOLERANCE < bottomOf(b) &&
  b.y + TOLERANCE < bottomOf(a);

/** Divides a span by weights, with gaps in between. */
export const divide = ({ x, w }: Span, weights: readonly number[], gap: number): Span[] => {
  const unit = (w - gap * (weights.length - 1)) / sum(weights);
  return weights.map((weight, i) => ({ x: x + unit * sum(weights.slice(0, i)) + gap * i, w: unit * weight }));
};

export const divideEvenly = (span: Span, count: number, gap: number): Span[] =>
  divide(span, Array<number>(count).fill(1), gap);

/** Moves things in a row as little as needed to keep them apart and within bounds. Returns them from left to right. */
export const spreadApart = <T extends Span>(things: readonly T[], bounds: Span, gap: number): T[] => {
  const row = things.toSorted((a, b) => centerOf(a) - centerOf(b)).map((thing) => ({ ...thing }));
  let edge = bounds.x;
  for (const thing of row) edge = (thing.x = Math.max(thing.x, edge)) + thing.w + gap;
  edge = rightOf(bounds);
  for (const thing of row.toReversed()) edge = (thing.x = Math.min(thing.x, edge - thing.w)) - gap;
  return row;
};

/** Returns the CSS position of a box inside a parent that begins at `origin`. */
export const cssPositionOf = ({ x, y, w, h }: Box, origin: Point = { x: 0, y: 0 }) => ({
  left: x - origin.x,
  top: y - origin.y,
  width: w,
  height: h,
});
