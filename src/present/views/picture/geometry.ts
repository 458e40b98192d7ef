/** Lengths are in units of `--u`, a hundredth of the height of a 16:9 screen, so that every projector shows the same. */
import { sum } from '../../../lib/format/numbers.ts';
import { BAY } from '../../../console/view-models/layout/structure.ts';
import {
  bottomOf,
  overlaps,
  rightOf,
  type Box,
  type MeasureText,
  type Point,
} from '../../../console/view-models/layout/geometry.ts';

/** The smallest font size, in which the picture is set. */
export const FONT_SIZE = 2.5;

/** The width of an icon beside text, with its gap. */
export const SHAPE = 3.1;

/** The length of a pixel of the shared layout, whose smallest font has 12. */
export const PIXEL = FONT_SIZE / 12;

/** The width of the place where a pile of waiting work lies. */
export const BAY_WIDTH = BAY * PIXEL;

const scaled = ({ x, y, w, h }: Box, by: number): Box => ({ x: x * by, y: y * by, w: w * by, h: h * by });

export const fromPixels = (box: Box): Box => scaled(box, PIXEL);
export const toPixels = (box: Box): Box => scaled(box, 1 / PIXEL);

/** Returns the smallest box that holds all, with a margin on each side. */
export const around = (boxes: readonly Box[], margin = 0): Box => {
  const [x, y] = [
    Math.min(...boxes.map((box) => box.x)) - margin,
    Math.min(...boxes.map((box) => box.y)) - margin,
  ];
  return {
    x,
    y,
    w: Math.max(...boxes.map(rightOf)) + margin - x,
    h: Math.max(...boxes.map(bottomOf)) + margin - y,
  };
};

/** Whether a right-angled line comes within `clearance` of a box. */
export const passes = (points: readonly Point[], box: Box, clearance = 0.1): boolean =>
  points.slice(1).some((to, i) =>
    overlaps(
      around(
        [points[i], to].map((point) => ({ ...point, w: 0, h: 0 })),
        clearance,
      ),
      box,
    ),
  );

const letterWidth = (letter: string): number => {
  if (/[ijlI .,:]/.test(letter)) return 0.75;
  if (/[frt-]/.test(letter)) return 1;
  return /[mwMW%]/.test(letter) ? 2.3 : /[A-Z]/.test(letter) ? 1.85 : 1.5;
};

/** Estimates the width of bold text at `FONT_SIZE`. Nothing is measured, so that the picture depends only on its data. */
export const textWidth = (text: string): number => sum(text.split('').map(letterWidth));

/** Returns the first of the texts that fits, or an empty string. */
export const firstThatFits = (texts: readonly string[], width: number): string =>
  texts.find((text) => textWidth(text) <= width) ?? '';

/** Measures text in pixels of the layout. Regular text is a little narrower than bold text. */
export const measureStageText: MeasureText = (text, isBold) =>
  (textWidth(text) * (isBold ? 1 : 0.92)) / PIXEL;

export const inUnits = (length: number): string => `calc(${length.toFixed(2)} * var(--u))`;

/** Returns the style that positions an element at `rect`, inside a parent that begins at `origin`. */
export const positionStyleOf = ({ x, y, w, h }: Box, origin: Point = { x: 0, y: 0 }) => ({
  left: inUnits(x - origin.x),
  top: inUnits(y - origin.y),
  width: inUnits(w),
  height: inUnits(h),
});
