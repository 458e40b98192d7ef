/** Places the texts of the ending's bar. The parts are always to scale, so a text moves aside or is left out. */
import { clamp, sumOf } from '../../../lib/format/numbers.ts';

/** The space between two parts, and the width of one that would otherwise vanish, in pixels. */
const GAP = 2;
const MIN_PART = 2;

const BETWEEN_LABELS = 8;

type Part = { label: string; length: string; ms: number };
type Span = { x: number; w: number };

/** `label` is relative to its part, and null if it has no room. If the duration does not fit inside, it follows the label. */
type PlacedPart = { w: number; label: Span | null; hasLength: boolean };

/** Estimates a width for the largest font of the bar, 14 px. Host names have many capitals. */
const widthOf = (text: string): number => 6.5 * text.length + 3 * text.replaceAll(/[^A-Z\d]/g, '').length;

const boxesOf = (parts: readonly Part[], width: number): Span[] => {
  const perMs = (width - (parts.length - 1) * GAP - parts.length * MIN_PART) / sumOf(parts, ({ ms }) => ms);
  let x = 0;
  return parts.map(({ ms }) => {
    const box = { x, w: MIN_PART + ms * perMs };
    x += box.w + GAP;
    return box;
  });
};

/** Returns a free place that reaches over a part, as near to its middle as the other labels allow. */
const placeOver = (box: Span, w: number, taken: readonly Span[], width: number): Span | null => {
  const sorted = taken.toSorted((a, b) => a.x - b.x);
  const starts = [0, ...sorted.map((it) => it.x + it.w + BETWEEN_LABELS)];
  const ends = [...sorted.map((it) => it.x - BETWEEN_LABELS), width];
  const middle = box.x + box.w / 2;
  const i = starts.findIndex((start, k) => start < box.x + box.w && box.x < ends[k] && ends[k] - start >= w);
  return i < 0 ? null : { x: clamp(middle - w / 2, starts[i], ends[i] - w), w };
};

/** The longest parts choose first. */
export const placedParts = (parts: readonly Part[], width: number): PlacedPart[] => {
  const boxes = boxesOf(parts, width);
  const placed = parts.map(({ length }, i): PlacedPart => ({
    w: boxes[i].w,
    label: null,
    hasLength: 1.1 * widthOf(length) + 4 <= boxes[i].w,
  }));
  const taken: Span[] = [];
  for (const i of [...parts.keys()].sort((a, b) => parts[b].ms - parts[a].ms)) {
    const { label, length } = parts[i];
    const w = Math.min(width, widthOf(placed[i].hasLength ? label : `${label} ${length}`));
    const span = placeOver(boxes[i], w, taken, width);
    if (!span) continue;
    taken.push(span);
    placed[i].label = { x: span.x - boxes[i].x, w };
  }
  return placed;
};
