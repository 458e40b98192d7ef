/**
 * Routes the memory of virtual machines that move. A live migration takes the quiet line. A quick migration goes down to
 * the disk, with the disk to the other host, and up again.
 */
import { clamp, sum } from '../../../lib/format/numbers.ts';
import { bottomOf, centerOf, distance, overlaps, rightOf, type Box, type Point } from '../layout/geometry.ts';
import { dockOf, type HostBox, type PictureLayout } from '../layout/layout.ts';
import { TARGET } from '../layout/structure.ts';
import type { MemoryTransfer } from '../picture/transfers.ts';
import { groupLayoutOf } from './cluster-marks.ts';
import { spaced, type FlowMarks, type FlowWire } from './marks.ts';

/** `pitch` is the least distance between two squares. */
const MEMORY = { squares: 6, pitch: 18, periodMs: 3_000 };

/** The distance of a wire from the edge of a host that it passes, from that of a machine, and from that of an array. */
const OFFSET = { host: 3, seat: 6, array: TARGET / 2 };

/** The heights above an array of a wire that turns, of a disk that has no place inside, and of a disk on its way. */
const ABOVE = { turn: 5, disk: 7, lane: TARGET / 2 };

/** Half the height of a drawn disk. */
const DISK_RADIUS = 8;

/**
 * One end of a transfer. `seat` is the row of the machine in that host, if it has one, and `others` are the boxes that its wire must not
 * cross. `array` holds its disk, and `disk` is the disk's own box, if the picture shows it on this side.
 */
export type TransferEnd = {
  host: HostBox;
  seat: Box | undefined;
  others: readonly Box[];
  array: Box | undefined;
  disk: Box | undefined;
};

export type PlacedTransfer = {
  transfer: MemoryTransfer;
  from: TransferEnd | undefined;
  to: TransferEnd | undefined;
};

const isFree = ({ x, y }: Point, to: number, others: readonly Box[]): boolean =>
  !others.some((box) => overlaps(box, { x: x - 1, y: Math.min(y, to), w: 2, h: Math.abs(to - y) }));

/** Returns the route from a machine to `y`: straight down if that is free, or else beside its host, or around all others. */
const wayDown = ({ host, seat, others, disk }: TransferEnd, y: number): Point[] => {
  const from = seat ?? host;
  const wanted = disk && Math.abs(centerOf(disk) - dockOf(host)) <= TARGET ? centerOf(disk) : dockOf(host);
  const start = { x: clamp(wanted, from.x + OFFSET.seat, rightOf(from) - OFFSET.seat), y: bottomOf(from) };
  if (start.y <= y && isFree(start, y, others)) return [start, { ...start, y }];
  const edge = { x: rightOf(from), y: from.y + from.h / 2 };
  const beside = { ...edge, x: rightOf(host) + OFFSET.host };
  if (isFree(beside, y, others)) return [edge, beside, { ...beside, y }];
  const outside = { x: Math.max(...others.map(rightOf)) + OFFSET.host, y: bottomOf(host) + OFFSET.host };
  return [edge, beside, { ...beside, y: outside.y }, outside, { ...outside, y }];
};

/** Returns the center of the disk at one end. A disk that has no box of its own stands on top of its array. */
const placeOfDisk = (end: TransferEnd, array: Box): Point => {
  if (end.disk) return { x: centerOf(end.disk), y: end.disk.y + end.disk.h / 2 };
  const { x } = wayDown(end, array.y).at(-1)!;
  return { x: clamp(x, array.x + OFFSET.array, rightOf(array) - OFFSET.array), y: array.y - ABOVE.disk };
};

/** Returns the route from a machine to its disk or, if none is drawn, to the edge of its array. */
const wayToDisk = (end: TransferEnd | undefined, { movesDisk }: MemoryTransfer): Point[] => {
  if (!end?.array) return [];
  const { x, y } = placeOfDisk(end, end.array);
  // Directly above the belt of a pool stand machines, so the wire must not turn there.
  if (!end.disk && !movesDisk) return [...wayDown(end, end.array.y), { x, y: end.array.y }];
  const foot = y - DISK_RADIUS;
  const turn = Math.min(foot, end.array.y) - ABOVE.turn;
  return [...wayDown(end, turn), { x, y: turn }, { x, y: foot }];
};

/**
 * Returns the centers that the disk of a quick migration passes: a route while it changes hosts, and otherwise one point.
 * The result is empty if the picture shows no disk.
 */
export const wayOfDisk = ({ transfer, from, to }: PlacedTransfer): Point[] => {
  const { step, movesDisk } = transfer;
  const ends = step === 'handover' && movesDisk ? [from, to] : [step === 'up' ? to : from];
  const stops = ends.flatMap((end) =>
    step !== 'across' && end?.array && (end.disk || movesDisk) ? placeOfDisk(end, end.array) : [],
  );
  if (stops.length < 2) return stops;
  const y = from!.array!.y - ABOVE.lane;
  return [stops[0], { x: stops[0].x, y }, { x: stops[1].x, y }, stops[1]];
};

/** Returns the route that the memory takes now, and the one that it takes next. */
const routesOf = ({ transfer, from, to }: PlacedTransfer, layout: PictureLayout): [Point[], Point[]] => {
  const { step } = transfer;
  if (step === 'across') {
    const { y } = groupLayoutOf((from ?? to)!.host.id, layout)!.line;
    return [[...(from ? wayDown(from, y) : []), ...(to ? wayDown(to, y).toReversed() : [])], []];
  }
  const up = transfer.to === transfer.from && step !== 'up' ? [] : wayToDisk(to, transfer).toReversed();
  if (step === 'up') return [up, []];
  return [step === 'down' ? wayToDisk(from, transfer) : [], up];
};

const lengthOf = (points: readonly Point[]): number =>
  sum(points.slice(1).map((point, i) => distance(points[i], point)));

/** Returns the beginning of a route, up to a fraction of its length. */
export const partOfWay = (points: readonly Point[], fraction: number): Point[] => {
  let left = fraction * lengthOf(points);
  const passed = [points[0]];
  for (const point of points.slice(1)) {
    const last = passed.at(-1)!;
    const length = distance(last, point);
    if (left < length)
      return [
        ...passed,
        {
          x: last.x + ((point.x - last.x) * left) / length,
          y: last.y + ((point.y - last.y) * left) / length,
        },
      ];
    passed.push(point);
    left -= length;
  }
  return passed;
};

export const memoryMarks = (placed: PlacedTransfer, layout: PictureLayout): Partial<FlowMarks> => {
  const [now, ahead] = routesOf(placed, layout);
  const { step } = placed.transfer;
  const wires: FlowWire[] = [
    { points: wayOfDisk(placed), tone: 'busy', look: 'ahead' },
    { points: ahead, tone: 'busy', look: 'ahead', ...(now.length === 0 && { step }) },
    { points: now, tone: 'busy', step },
  ];
  const squares = Math.min(MEMORY.squares, Math.ceil(lengthOf(now) / MEMORY.pitch));
  return {
    wires: wires.filter(({ points }) => points.length > 1),
    signs: spaced(squares, { kind: 'square', tone: 'busy', points: now, periodMs: MEMORY.periodMs }),
  };
};
