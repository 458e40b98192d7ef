/**
 * Seats the virtual machines of one host. They are packed from the top in the given order, as named rows or as squares
 * above those rows. If there is too little room, the names of healthy machines give way first, then the size of the squares,
 * and then the second lines and the names of machines that nobody waits for.
 */
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Box } from './geometry.ts';
import { MIN_SQUARE } from './structure.ts';

export type Seating = {
  /** The heights that the row of a healthy machine may have, the roomiest first. Without any, it is always a square. */
  plainRows: readonly number[];
  /** The same for a row with a second line. */
  tallRows: readonly number[];
  /** The least height of a row with one line. */
  row: number;
  /** The side of a square. It is less than `minSquare` only for the sake of awaited machines. */
  square: number;
  minSquare: number;
  /** An audience counts machines, so each awaited one rather has one line than share two with others. */
  isCounted?: boolean;
};

/** `hasNews`: the machine has a state to report. `isAwaited`: a wire ends at it, so it must keep its name.
 * `isBrief`: its name and state fit in one line. */
export type Occupant = { hasNews: boolean; isAwaited: boolean; isBrief?: boolean };

/** `sharers` are awaited machines that found no row. Their wires end at this one. */
export type Seat<T> = Box & { occupant: T; isSquare: boolean; sharers: T[] };

/** The gap below a row. */
export const ROW_GAP = 2;

/** The height of the line that counts the machines of a host. */
export const COUNT_HEIGHT = 18;

/** A form gives the height of each occupant's row, or 0 for a square. */
type Form = (occupant: Occupant) => number;

const formsOf = ({ plainRows, tallRows, row }: Seating): Form[] => {
  const form =
    (plain: number, news: number, awaited = news): Form =>
    ({ hasNews, isAwaited, isBrief }) => {
      const line = plain || row;
      const height = hasNews ? (isAwaited ? awaited : news) : isAwaited ? line : plain;
      return isBrief ? Math.min(height, line) : height;
    };
  return [
    ...plainRows.map((plain) => form(plain, tallRows[0])),
    ...[...plainRows.slice(-1), 0].flatMap((plain) => tallRows.map((tall) => form(plain, tall))),
    ...[row, 0].flatMap((news) => tallRows.map((tall) => form(0, news, tall))),
  ];
};

const perRow = (body: Box, side: number): number => Math.max(1, Math.floor(body.w / side));

const heightOfSquares = (count: number, body: Box, side: number): number =>
  Math.ceil(count / perRow(body, side)) * side;

const seated = <T extends Occupant>(
  occupants: readonly T[],
  body: Box,
  form: Form,
  side: number,
): Seat<T>[] => {
  const columns = perRow(body, side);
  let squares = 0;
  let y = body.y + heightOfSquares(occupants.filter((one) => form(one) === 0).length, body, side);
  return occupants.map((occupant): Seat<T> => {
    const h = form(occupant);
    if (h > 0) {
      y += h;
      return { ...body, y: y - h, h: h - ROW_GAP, occupant, isSquare: false, sharers: [] };
    }
    const [column, line] = [squares % columns, Math.floor(squares / columns)];
    squares += 1;
    return {
      x: body.x + column * side,
      y: body.y + line * side,
      w: side,
      h: side,
      occupant,
      isSquare: true,
      sharers: [],
    };
  });
};

/**
 * The last resort. Awaited machines get the rows that fit, and the last row also stands for the other awaited ones. All
 * remaining machines are squares that shrink to fit. If they would get too small, none has a seat, and the host counts them.
 */
const crowded = <T extends Occupant>(
  occupants: readonly T[],
  body: Box,
  { row, tallRows, square, isCounted }: Seating,
): Seat<T>[] => {
  const awaited = occupants.filter(({ isAwaited }) => isAwaited);
  const squares = occupants.length - (isCounted ? Math.max(1, awaited.length - 1) : 1);
  const forSquares = heightOfSquares(squares, body, Math.max(square / 2, MIN_SQUARE));
  const isTall =
    (isCounted
      ? awaited.length === 1
      : awaited.length * row + forSquares > body.h || awaited.some(({ isBrief }) => !isBrief)) &&
    tallRows.at(-1)! + Math.min(forSquares, COUNT_HEIGHT) <= body.h;
  const height = isTall ? tallRows.at(-1)! : row;
  const named = awaited.slice(0, Math.max(1, Math.floor((body.h - forSquares) / height)));
  const others = occupants.filter((one) => !named.includes(one));
  const room = body.h - named.length * height;
  let side = square;
  while (side > MIN_SQUARE && heightOfSquares(others.length, body, side) > room) side -= 1;
  const drawn = new Set(heightOfSquares(others.length, body, side) <= room ? occupants : named);
  const seats = seated(
    occupants.filter((one) => drawn.has(one)),
    body,
    (one) => (named.includes(one as T) ? height : 0),
    side,
  );
  return seats.map((seat) =>
    seat.occupant === named.at(-1) ? { ...seat, sharers: awaited.slice(named.length) } : seat,
  );
};

export const seatsOf = <T extends Occupant>(
  occupants: readonly T[],
  body: Box,
  seating: Seating,
): Seat<T>[] => {
  for (const form of formsOf(seating)) {
    const squares = occupants.filter((one) => form(one) === 0).length;
    const room = body.h + 0.5 - sumOf(occupants, form);
    for (let side = seating.square; side >= seating.minSquare; side -= 1)
      if (heightOfSquares(squares, body, side) <= room) return seated(occupants, body, form, side);
  }
  return crowded(occupants, body, seating);
};
