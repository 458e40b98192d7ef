/** Lays out the debrief's axis: where each time stands, and which labels have room. Places run from 0 to 1. */
import type { Lane, LaneStep, Review } from '../../../simulation/domain/exercise/review.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { sum } from '../../../lib/format/numbers.ts';
import { wordsIn } from './debrief-notes.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';

/** The place of the last change. The rest of the axis shows how the lanes end. */
const LAST = 0.88;
const TICK_STEPS = [10 * SECOND, 30 * SECOND, ...[1, 2, 5, 10, 15, 30].map((n) => n * MINUTE), HOUR];
export const MAX_TICKS = 7;
const PX = { character: 7.4, mark: 28, apart: 24 };
/** A flag takes two rows. */
const ROWS = { own: 6, solution: 2, withReturns: 3 };

/** Returns the times at which something changes in either lane, in order. The end of the drill is no change. */
export const changeTimesIn = ({ own, solution, flags, limit }: Review, start: SimMs, end: SimMs): SimMs[] => {
  const times = [
    ...[...own.parts, ...solution.parts].flatMap(({ from, to }) => (to < end ? [from, to] : from)),
    ...[
      ...own.steps,
      ...solution.steps,
      ...(own.returns ?? []),
      ...(solution.returns ?? []),
      ...flags,
      limit ?? [],
    ]
      .flat()
      .map(({ at }) => at),
  ];
  return [...new Set([start, ...times])].toSorted((a, b) => a - b);
};

/** Time is to scale, except that a period without changes is cut short if it is far longer than most. */
export const debriefScaleOf = (changes: readonly SimMs[]) => {
  const lengths = changes.slice(1).map((to, index) => to - changes[index]);
  const longest = Math.max(
    4 * MINUTE,
    5 * (lengths.toSorted((a, b) => a - b).at((lengths.length - 1) >> 1) ?? 0),
  );
  const gaps = lengths.map((ms, index) => ({
    from: changes[index],
    ms,
    shown: ms > longest ? longest / 2 : ms,
  }));
  const total = Math.max(1, sum(gaps.map(({ shown }) => shown)));
  const placeOf = (at: SimMs): number =>
    at > changes.at(-1)!
      ? 1
      : (LAST * sum(gaps.map(({ from, ms, shown }) => shown * Math.min(1, Math.max(0, at - from) / ms)))) /
        total;
  const step = TICK_STEPS.find((ms) => total / ms < MAX_TICKS) ?? 6 * HOUR;
  const ticks = [changes[0]];
  for (const { from, ms, shown } of gaps) {
    const first = shown < ms ? from + ms : Math.ceil(from / step) * step;
    for (let at = first; at <= from + ms; at += step)
      if (placeOf(at) - placeOf(ticks.at(-1)!) >= LAST / MAX_TICKS) ticks.push(at);
  }
  const skips = gaps.filter(({ ms, shown }) => shown < ms).map(({ from, ms }) => placeOf(from + ms / 2));
  return { placeOf, ticks: ticks.slice(0, MAX_TICKS), skips };
};

/**
 * After a disaster, minutes and days stand side by side. A longer period gets more room, but not in proportion, so the
 * ticks stand at the changes.
 */
export const disasterScaleOf = (changes: readonly SimMs[], textOf: (at: SimMs) => string) => {
  const lengths = changes.slice(1).map((to, index) => (to - changes[index]) ** 0.4);
  const places = new Map(
    changes.map((at, index) => [at, (LAST * sum(lengths.slice(0, index))) / (sum(lengths) || 1)]),
  );
  const placeOf = (at: SimMs): number => places.get(at) ?? 1;
  const ticks = [changes[0]];
  for (const at of changes)
    if (placeOf(at) - placeOf(ticks.at(-1)!) >= LAST / 12 && textOf(at) !== textOf(ticks.at(-1)!))
      ticks.push(at);
  return { placeOf, ticks, skips: [] };
};

/** A flag, or the steps around one place. Row 0 is next to the lane. Without a `label`, `text` is only a tip. */
export type Mark = LaneStep & {
  place: number;
  row: number;
  label?: string | undefined;
  isFlipped?: boolean;
  /** It marks services that are back. */
  isReturn?: boolean;
  flag?: { number: number; note: string };
};

type Room = { placeOf: (at: SimMs) => number; width: number; words: number };

const pinsOf = (steps: readonly LaneStep[], { placeOf, width }: Room, noun = 'steps'): Mark[] => {
  const groups: LaneStep[][] = [];
  for (const step of steps) {
    const last = groups.at(-1);
    if (last && (placeOf(step.at) - placeOf(last[0].at)) * width < PX.apart) last.push(step);
    else groups.push([step]);
  }
  return groups.map((group) => ({
    at: group[0].at,
    place: placeOf(group[0].at),
    row: 0,
    text: group.map(({ text }) => text).join('\n'),
    label:
      group.length > (noun === 'steps' ? 1 : 2)
        ? `${group.length} ${noun}`
        : listed(group.map(({ text }) => text)),
  }));
};

const marksOf = ({ steps, returns = [] }: Lane, room: Room): Mark[] => [
  ...pinsOf(steps, room),
  ...pinsOf(returns, room, 'services').map((mark) => ({ ...mark, isReturn: true })),
];

/** Gives each mark the lowest row in which its label covers nothing. Flags come first, then returns; a pin without room loses its label. */
const stacked = (marks: readonly Mark[], rows: number, { width, words }: Room): Mark[] => {
  const taken: { from: number; to: number; low: number; high: number }[] = [];
  const isFree = (from: number, to: number, low: number, high: number) =>
    taken.every((box) => box.to <= from || box.from >= to || box.high < low || box.low > high);
  let left = words;
  const place = (mark: Mark): Mark => {
    const { label = '', flag, isReturn } = mark;
    const x = mark.place * width;
    const length = PX.mark + PX.character * Math.max(label.length, flag?.note.length ?? 0);
    const isFlipped = x + length > width && x > width / 2;
    const [from, to] = isFlipped ? [x - length, x + PX.apart / 2] : [x - PX.apart / 2, x + length];
    const height = flag ? 1 : 0;
    const lowest = (a: number, b: number, last: number) =>
      Array.from({ length: last }, (_, index) => index).find((index) => isFree(a, b, index, index + height));
    const row =
      flag || isReturn || wordsIn(label) <= left ? lowest(from, to, flag ? 2 * rows : rows) : undefined;
    if (row === undefined) {
      const [a, b] = [x - PX.apart / 2, x + PX.apart / 2];
      const low = lowest(a, b, 2 * rows) ?? 0;
      taken.push({ from: a, to: b, low, high: low });
      return { ...mark, row: low, label: undefined };
    }
    if (!flag) left -= wordsIn(label);
    taken.push({ from, to, low: row, high: row + height });
    return { ...mark, row, isFlipped };
  };
  // From right to left, so that a label passes above the later marks.
  const order = marks.toReversed().toSorted((a, b) => +!a.flag - +!b.flag || +!a.isReturn - +!b.isReturn);
  return order
    .map(place)
    .toReversed()
    .toSorted((a, b) => a.at - b.at);
};

/** `room.words` limits the labels of the pins. Those of the solution come first, because they are the advice. */
export const debriefMarksOf = (
  { own, solution, flags }: Review,
  room: Room,
): Record<'own' | 'solution', Mark[]> => {
  const below = stacked(marksOf(solution, room), solution.returns ? ROWS.withReturns : ROWS.solution, room);
  const words = room.words - wordsIn(...below.map(({ label }) => label));
  const flagged = flags.map(({ at, text, note }, index): Mark => ({
    at,
    text,
    label: text,
    place: room.placeOf(at),
    row: 0,
    flag: { number: index + 1, note },
  }));
  return { own: stacked([...flagged, ...marksOf(own, room)], ROWS.own, { ...room, words }), solution: below };
};
