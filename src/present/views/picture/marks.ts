/** The wires between objects, and the labels on them. */
import { TONES, type PicturePart } from '../../../console/view-models/picture/part-state.ts';
import type { Status } from '../../../console/ui/controls/status-badge.tsx';
import { clamp, sum } from '../../../lib/format/numbers.ts';
import {
  bottomOf,
  centerOf,
  rightOf,
  spreadApart,
  type Box,
  type Point,
} from '../../../console/view-models/layout/geometry.ts';
import { SHAPE, textWidth } from './geometry.ts';

export type Wire = {
  points: Point[];
  tone: Status;
  /** A `flow` has an arrowhead. A `route` is the part of a journey that is not in use at the moment. */
  form: 'cable' | 'broken' | 'flow' | 'route' | 'tie';
  part?: PicturePart;
  /** For a flow: how the machine gets to its new host. */
  way?: string;
  /** Memory streams along the wire. */
  isStream?: boolean;
  /** The disk through which the memory goes. */
  disk?: Box | undefined;
};

/** `texts` runs from longest to shortest. `x` is the preferred center. */
export type StageLabel = {
  texts: string[];
  tone: Status;
  x: number;
  part?: PicturePart;
  way?: string;
  hasVote?: boolean | undefined;
};
/** An upright chip has a large icon above its text. With `hasBay`, work can wait at it. */
export type Chip = Box & Omit<StageLabel, 'texts'> & { text: string; isUpright?: boolean; hasBay?: boolean };
/** `labels` have no place yet. They go on the quiet line. */
export type StageMarks = { wires: Wire[]; chips: Chip[]; labels: StageLabel[] };

const CHIP = { h: 3.9, padding: 2, gap: 1, vote: 2, above: 0.55 };

/** The cost, in letters, of putting an arrow's label beside the arrows, or another label on one. */
const WRONG_GAP = 16;

/** Whether a chip shows a state icon after the glyph of its part. */
export const hasStateShape = (part?: PicturePart): part is PicturePart =>
  part !== undefined && part.state !== 'fine';

const widthOf = ({ part, hasVote }: StageLabel, text: string): number =>
  CHIP.padding +
  (hasVote === undefined ? 0 : CHIP.vote) +
  textWidth(text) +
  (part ? SHAPE : 0) +
  (hasStateShape(part) ? SHAPE : 0);

/**
 * Lines up labels along the bottom of a lane, with the longest texts at which all fit. If none fit, the last labels are
 * dropped.
 */
export const chipsIn = (lane: Box, labels: readonly StageLabel[]): Chip[] => {
  // The first label matters most, so it is shortened last.
  const chipsAt = (step: number) =>
    labels.map((label, i): Chip => {
      const text = label.texts[clamp(i === 0 ? step - 2 : step, 0, label.texts.length - 1)];
      const w = widthOf(label, text);
      return { ...label, text, x: label.x - w / 2, y: bottomOf(lane) - CHIP.above - CHIP.h, w, h: CHIP.h };
    });
  const fits = (chips: Chip[]) => sum(chips.map(({ w }) => w + CHIP.gap)) <= lane.w + CHIP.gap;
  if (labels.length === 0) return [];
  const chips = [0, 1, 2, 3, 4].map(chipsAt).find(fits);
  return chips ? spreadApart(chips, lane, CHIP.gap) : chipsIn(lane, labels.slice(0, -1));
};

/** Splits a lane at the wires that run up or down across the height `y`. */
const gapsIn = (lane: Box, arrows: readonly Wire[], y: number): Box[] => {
  const posts = arrows
    .flatMap(({ points }) => points.filter((to, i) => i > 0 && (points[i - 1].y - y) * (to.y - y) < 0))
    .map(({ x }) => x)
    .filter((x) => x > lane.x - CHIP.padding && x < rightOf(lane) + CHIP.padding)
    .toSorted((a, b) => a - b);
  const starts = [lane.x, ...posts.map((x) => x + CHIP.padding)];
  const ends = [...posts.map((x) => x - CHIP.padding), rightOf(lane)];
  return starts.map((x, i) => ({ ...lane, x, w: ends[i] - x }));
};

/**
 * Gives each label in turn the gap in which it keeps the most letters, less the `costOf` that gap. A label that fits none
 * is dropped.
 */
const chipsInGaps = (
  gaps: readonly Box[],
  labels: readonly StageLabel[],
  costOf: (label: StageLabel, gap: Box) => number,
): Chip[] => {
  const seated = gaps.map((gap) => ({ gap, own: [] as StageLabel[] }));
  const lettersIn = (chips: readonly Chip[]) => sum(chips.map(({ text }) => text.length));
  for (const label of labels) {
    const choices = seated.flatMap(({ gap, own }) => {
      const chips = chipsIn(gap, [...own, label]);
      const gain = lettersIn(chips) - lettersIn(chipsIn(gap, own));
      return chips.length > own.length ? { own, merit: gain - costOf(label, gap) } : [];
    });
    choices
      .toSorted((a, b) => b.merit - a.merit)
      .at(0)
      ?.own.push(label);
  }
  return seated.flatMap(({ gap, own }) => chipsIn(gap, own));
};

/**
 * Places labels between the arrows' legs: their `own` on the arrows, and the `others` beside them. If that leaves a label
 * without its text, arrows may end at a label, but no leg that goes on to the storage passes behind one.
 */
const chipsBeside = (
  lane: Box,
  arrows: readonly Wire[],
  own: readonly StageLabel[],
  others: readonly StageLabel[],
): Chip[] => {
  const isOnArrow = (gap: Box) =>
    arrows.some(({ points }) =>
      [-1, 1].every((side) => points.some(({ x }) => side * (x - centerOf(gap)) > 0)),
    );
  const costOf = (label: StageLabel, gap: Box) => {
    const distance = Math.max(0, Math.abs(centerOf(gap) - label.x) - gap.w / 2);
    // Only the label of an arrow gives up letters to stay near its place.
    return own.includes(label)
      ? distance + (isOnArrow(gap) ? 0 : WRONG_GAP)
      : distance / 1_000 + (isOnArrow(gap) ? WRONG_GAP : 0);
  };
  const bottom = bottomOf(lane) - CHIP.above;
  const labels = [...others, ...own];
  const clear = chipsInGaps(gapsIn(lane, arrows, bottom - CHIP.h), [...own, ...others], costOf);
  return clear.filter(({ text }) => text !== '').length === labels.length
    ? clear
    : chipsInGaps(gapsIn(lane, arrows, bottom), labels, costOf);
};

/** Puts each label into the lane that is nearest to it. `own` are the labels of the `arrows`. */
export const chipsAlong = (
  lanes: readonly Box[],
  arrows: readonly Wire[],
  own: readonly StageLabel[],
  others: readonly StageLabel[],
): Chip[] => {
  const laneOf = ({ x }: StageLabel) => {
    const distance = (lane: Box) => Math.abs(centerOf(lane) - x) - lane.w / 2;
    return lanes.reduce((nearest, lane) => (distance(lane) < distance(nearest) ? lane : nearest));
  };
  return lanes.flatMap((lane) => {
    const isHere = (label: StageLabel) => laneOf(label) === lane;
    return chipsBeside(lane, arrows, own.filter(isHere), others.filter(isHere));
  });
};

export const levelLine = (from: number, to: number, y: number): Point[] => [from, to].map((x) => ({ x, y }));

/** The label of a part: its name, and its state unless it is fine. */
export const stageLabelOf = (part: PicturePart, x: number): StageLabel => ({
  part,
  x,
  tone: TONES[part.state],
  texts: [part.state === 'fine' ? part.name : `${part.name}: ${part.word}`, part.name, ''],
});

export const wireOf = (points: Point[], part?: PicturePart): Wire => ({
  points,
  part,
  tone: TONES[part?.state ?? 'fine'],
  form: part?.state === 'failed' || part?.state === 'halted' ? 'broken' : 'cable',
});
