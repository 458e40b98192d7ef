/** The vertical half of the layout: how high the hosts are, and what gives way if the picture is too low. */
import { clamp, sumOf } from '../../../lib/format/numbers.ts';
import type { GroupColumns, ZoneColumns } from './columns.ts';
import { TARGET, TWO_LINES, type Measures, type Structure } from './structure.ts';
import type { Span } from './geometry.ts';
import { storesHeightOf } from './store-rows.ts';

export const HEIGHTS = {
  /** The name of a site, and the space below its storage. */
  siteHead: 31,
  siteFoot: 7,
  /** The gap between stacked sites, which holds their links. */
  betweenSites: 36,
  /** The gap above a band or a row of arrays, along which a wire can cross the picture. */
  crossStreet: 10,
  frame: 6,
  rowGap: 8,
  quietLine: 28,
  array: 32,
  /** The belt of a pool, a line of copies, and the drives. */
  belt: 26,
  copy: 18,
  drives: TARGET + 2,
};

const MIN_ARRAY_WIDTH = 150;

/** What is drawn if there is room. */
export type Extras = { hasDisks: boolean; hasCopies: boolean };

/** A pool is a belt across its servers if they stand in one row, and otherwise a box among the arrays. */
export const hasBelt = ({ group, rows }: GroupColumns): boolean => group.pool !== null && rows === 1;

/** Returns the height that a pool takes at the bottom of each of its servers. */
export const poolHeightOf = (columns: GroupColumns, { hasCopies }: Extras): number => {
  const { pool } = columns.group;
  if (!pool) return 0;
  if (!hasBelt(columns)) return HEIGHTS.drives;
  return HEIGHTS.belt + (hasCopies && pool.copies > 0 ? pool.copies * HEIGHTS.copy + 4 : 0) + HEIGHTS.drives;
};

export type Context = { structure: Structure; measures: Measures; extras: Extras };

/** Returns the width of a zone between the walls of its site. */
export const insideOf = ({ zone, x, w }: ZoneColumns, measures: Measures): Span => {
  const wall = zone.site ? measures.wall : 0;
  return { x: x + wall, w: w - 2 * wall };
};

/** Returns the arrays of a zone in rows, and the height of each array. */
export const storageOf = (columns: ZoneColumns, { structure, measures, extras }: Context) => {
  const { zone, bands } = columns;
  const pools = bands.flat().flatMap((group) => (hasBelt(group) ? [] : (group.group.pool?.id ?? [])));
  const ids = [...new Set([...zone.arrays, ...pools])];
  const width = insideOf(columns, measures).w;
  const perRow = Math.max(1, Math.min(ids.length, Math.floor(width / MIN_ARRAY_WIDTH)));
  const rows = Array.from({ length: Math.ceil(ids.length / perRow) }, (_, i) =>
    ids.slice(i * perRow, (i + 1) * perRow),
  );
  const disksPerRow = Math.floor(((width + measures.street) / perRow - measures.street - 8) / TARGET);
  const diskRows =
    extras.hasDisks && zone.arrays.length > 0 ? Math.ceil(structure.disks.count / disksPerRow) : 0;
  return {
    rows,
    diskRows,
    h: HEIGHTS.array + Math.max(0, diskRows * TARGET - 2),
    gap: ids.length > 1 ? HEIGHTS.crossStreet : 0,
  };
};

export const rowCountIn = (band: readonly GroupColumns[]): number =>
  Math.max(...band.map(({ rows }) => rows));

export const lanesIn = (band: readonly GroupColumns[]): number =>
  HEIGHTS.quietLine + TARGET * Math.max(...band.map(({ group }) => group.spareLanes));

/** Returns the height of a zone without its hosts. */
const fixedHeightOf = (columns: ZoneColumns, context: Context): number => {
  const { zone, bands } = columns;
  const storage = storageOf(columns, context);
  const ofBand = (band: GroupColumns[]) =>
    (rowCountIn(band) - 1) * HEIGHTS.rowGap + (band[0].isFramed ? 2 * HEIGHTS.frame : 0) + lanesIn(band);
  return (
    (zone.site ? HEIGHTS.siteHead + HEIGHTS.siteFoot : 0) +
    sumOf(bands, ofBand) +
    (bands.length - 1) * HEIGHTS.crossStreet +
    storage.rows.length * (storage.h + storage.gap) +
    storesHeightOf(zone.stores, insideOf(columns, context.measures).w)
  );
};

/** The zones that stand above each other, and thus share the height. */
export type Stack = readonly ZoneColumns[];

const fixedIn = (stack: Stack, context: Context): number =>
  sumOf(stack, (zone) => (context.measures.heading ?? 0) + fixedHeightOf(zone, context)) +
  (stack.length - 1) * HEIGHTS.betweenSites;

const hostRowsIn = (stack: Stack): number => sumOf(stack, ({ bands }) => sumOf(bands, rowCountIn));

export const hostHeightIn = (stack: Stack, height: number, context: Context): number =>
  (height - fixedIn(stack, context)) / hostRowsIn(stack);

/** Returns the height of a host besides its virtual machines. */
const chromeIn = (stack: Stack, { measures, extras }: Context): number =>
  measures.head +
  3 +
  Math.max(...stack.flatMap(({ bands }) => bands.flat().map((columns) => poolHeightOf(columns, extras))));

const lowestBodyIn = (stacks: readonly Stack[], height: number, context: Context): number =>
  Math.min(...stacks.map((stack) => hostHeightIn(stack, height, context) - chromeIn(stack, context)));

/** The extras to try, the fullest first. */
const choicesOf = ({ disks }: Structure, stacks: readonly Stack[]): Extras[] => {
  const [[{ zone, bands }]] = stacks;
  const isPlain = zone.site === null && bands.length === 1 && rowCountIn(bands[0]) === 1;
  const hasDisks = disks.shown === true;
  return [
    ...(disks.shown === 'ifRoom' && isPlain ? [{ hasDisks: true, hasCopies: true }] : []),
    { hasDisks, hasCopies: true },
    { hasDisks, hasCopies: false },
  ];
};

/**
 * Fits the zones into a height. First the disks give way, then the copies of a pool, then the names of healthy virtual
 * machines. The returned height is greater than the given one if even that is not enough, and the picture then scrolls.
 */
export const fitHeight = (
  stacks: readonly Stack[],
  height: number,
  structure: Structure,
  measures: Measures,
) => {
  const { machines, widest, disks } = structure;
  const { row, tallRow, square, spare, padding } = measures;
  const narrowest =
    Math.min(...stacks.flat().flatMap(({ bands }) => bands.flat().map(({ columns }) => columns[0].w))) -
    2 * padding;
  const contexts = choicesOf(structure, stacks).map((extras): Context => ({ structure, measures, extras }));
  const holdsNames = (context: Context) => lowestBodyIn(stacks, height, context) >= machines.max * row;
  const hasOneRowOfDisks = (context: Context) =>
    disks.shown !== 'ifRoom' || storageOf(stacks[0][0], context).diskRows <= 1;
  const context = contexts.find((one) => holdsNames(one) && hasOneRowOfDisks(one)) ?? contexts.at(-1)!;

  const heightOfSquares = (side: number) =>
    Math.ceil(machines.typical / Math.max(1, Math.floor(narrowest / side))) * side + spare;
  const needs = stacks.map(
    (stack) =>
      fixedIn(stack, context) + hostRowsIn(stack) * (chromeIn(stack, context) + heightOfSquares(square.min)),
  );
  const fitted = Math.max(height, ...needs);
  const body = lowestBodyIn(stacks, fitted, context);
  const pitch = clamp(Math.floor(body / (machines.max + 1.6)), row, tallRow);
  const isWideEnough = measures.besideName !== null || widest.machine + 4 <= narrowest;
  let side = Math.max(square.min, Math.min(square.max, Math.floor(narrowest / 2)));
  while (side > square.min && heightOfSquares(side) > body) side -= 1;
  return {
    context,
    height: fitted,
    seating: {
      plainRows: measures.hasNames && isWideEnough ? [pitch, row] : [],
      row,
      tallRows: Array.from({ length: tallRow - TWO_LINES + 1 }, (_, i) => tallRow - i),
      square: side,
      minSquare: square.min,
    },
  };
};
