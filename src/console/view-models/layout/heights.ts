/** The vertical half of the layout: how high the hosts are, and what gives way if the picture is too low. */
import { clamp, sumOf } from '../../../lib/format/numbers.ts';
import type { GroupColumns, ZoneColumns } from './columns.ts';
import { TARGET, TWO_LINES, type Measures, type Structure, MIN_SQUARE, type HostGroup } from './structure.ts';
import type { Span } from './geometry.ts';
import { storesHeightOf } from './store-rows.ts';
import { COUNT_HEIGHT } from './seats.ts';

export const HEIGHTS = {
  /** The name of a site, and the space below its storage. */
  siteHead: 31,
  siteFoot: 7,
  /** The gap between stacked sites, which holds their links. */
  betweenSites: 36,
  /** The gap above a band or a row of arrays, along which a wire can cross the picture. */
  crossStreet: 10,
  frame: 6,
  /** The name of a room. */
  roomHead: 24,
  rowGap: 8,
  /** The lane of the quiet line, and the gap that is left of it once it has given way. */
  quietLine: 28,
  withoutLine: 8,
  array: 32,
  /** The belt of a pool, a line of copies, and the drives. */
  belt: 26,
  copy: 18,
  drives: TARGET + 2,
};

export const MIN_ARRAY_WIDTH = 150;

/** The least width of the stores beside an array. */
const MIN_BESIDE = 80;

/** What is drawn if there is room. */
export type Extras = Record<
  'hasDisks' | 'hasCopies' | 'hasSpareLane' | 'hasStoreRows' | 'hasDrives' | 'hasLine',
  boolean
>;

/** A pool is a belt across its servers if they stand in one row, and otherwise a box among the arrays. */
export const hasBelt = ({ group, rows }: GroupColumns): boolean => group.pool !== null && rows === 1;

/** Returns the height that a pool takes at the bottom of each of its servers. */
export const poolHeightOf = (columns: GroupColumns, { hasCopies, hasDrives }: Extras): number => {
  const { pool } = columns.group;
  if (!pool) return 0;
  const drives = hasDrives && pool.hasDrives ? HEIGHTS.drives : 0;
  if (!hasBelt(columns)) return drives;
  return (
    HEIGHTS.belt +
    (hasCopies && pool.copies > 0 ? pool.copies * HEIGHTS.copy + 4 : 0) +
    (drives || HEIGHTS.frame)
  );
};

export type Context = { structure: Structure; measures: Measures; extras: Extras };

/** Returns the width of a zone between the walls of its site. */
export const insideOf = ({ zone, x, w }: ZoneColumns, measures: Measures): Span => {
  const wall = zone.site ? measures.wall : 0;
  return { x: x + wall, w: w - 2 * wall };
};

/** Returns the arrays of a zone in rows, the height of each array, and the stores that stand `beside` the last row or `below` it. */
export const storageOf = (columns: ZoneColumns, { structure, measures, extras }: Context) => {
  const { zone, bands } = columns;
  const pools = bands.flat().flatMap((group) => (hasBelt(group) ? [] : (group.group.pool?.id ?? [])));
  const ids = [...new Set([...zone.arrays, ...pools])];
  const width = insideOf(columns, measures).w;
  const perRow = Math.max(1, Math.min(ids.length, Math.floor(width / MIN_ARRAY_WIDTH)));
  const hasRoom = ids.length > 0 && width >= (((ids.length - 1) % perRow) + 1) * MIN_ARRAY_WIDTH + MIN_BESIDE;
  const beside = extras.hasStoreRows || !hasRoom ? [] : (zone.stores ?? []);
  const rows = Array.from({ length: Math.ceil(ids.length / perRow) }, (_, i) =>
    ids.slice(i * perRow, (i + 1) * perRow),
  );
  const disksPerRow = Math.floor(((width + measures.street) / perRow - measures.street - 8) / TARGET);
  const diskRows =
    extras.hasDisks && beside.length === 0 && zone.arrays.length > 0
      ? Math.ceil(structure.disks.count / disksPerRow)
      : 0;
  return {
    rows,
    beside,
    below: {
      ids: beside.length > 0 ? [] : zone.stores,
      span: insideOf(columns, measures),
      isOneRow: !extras.hasStoreRows,
    },
    diskRows,
    h: HEIGHTS.array + Math.max(0, diskRows * TARGET - 2),
    gap: ids.length > 1 ? HEIGHTS.crossStreet : 0,
  };
};

export const rowCountIn = (band: readonly GroupColumns[]): number =>
  Math.max(...band.map(({ rows }) => rows));

/** Without the first spare lane, its labels stand on the quiet line. */
const lanesBelow = ({ spareLanes }: HostGroup, { hasSpareLane }: Extras): number =>
  spareLanes - (hasSpareLane ? 0 : 1);

export const lanesIn = (band: readonly GroupColumns[], extras: Extras): number =>
  extras.hasLine
    ? HEIGHTS.quietLine + TARGET * Math.max(...band.map(({ group }) => lanesBelow(group, extras)))
    : HEIGHTS.withoutLine;

/** Returns the heights of a band's frames above and below their hosts. */
export const framesIn = (band: readonly GroupColumns[]): { top: number; bottom: number } => {
  const frame = band.some(({ isFramed }) => isFramed) ? HEIGHTS.frame : 0;
  return {
    top: band.some(({ group }) => group.room !== undefined) ? HEIGHTS.roomHead : frame,
    bottom: frame,
  };
};

/** Returns the height of a zone without its hosts. */
const fixedHeightOf = (columns: ZoneColumns, context: Context): number => {
  const { zone, bands } = columns;
  const storage = storageOf(columns, context);
  const ofBand = (band: GroupColumns[]) =>
    (rowCountIn(band) - 1) * HEIGHTS.rowGap +
    framesIn(band).top +
    framesIn(band).bottom +
    lanesIn(band, context.extras);
  return (
    (zone.site ? HEIGHTS.siteHead + HEIGHTS.siteFoot : 0) +
    sumOf(bands, ofBand) +
    (bands.length - 1) * HEIGHTS.crossStreet +
    storage.rows.length * (storage.h + storage.gap) +
    storesHeightOf(storage.below)
  );
};

/** The zones that stand above each other, and thus share the height. */
export type Stack = readonly ZoneColumns[];

const fixedIn = (stack: Stack, context: Context): number =>
  sumOf(stack, (zone) => fixedHeightOf(zone, context)) + (stack.length - 1) * HEIGHTS.betweenSites;

const hostRowsIn = (stack: Stack): number => sumOf(stack, ({ bands }) => sumOf(bands, rowCountIn));

export const hostHeightIn = (stack: Stack, height: number, context: Context): number =>
  (height - fixedIn(stack, context)) / hostRowsIn(stack);

/** Returns the height of a host besides its virtual machines. */
const chromeIn = (stack: Stack, { measures, extras }: Context): number =>
  measures.head +
  3 +
  Math.max(...stack.flatMap(({ bands }) => bands.flat().map((columns) => poolHeightOf(columns, extras))));

/** `height` is that of the zones together with the stores outside them, and `span` the width of both. */
export type Room = { stacks: readonly Stack[]; height: number; span: Span };

export const outsideOf = (span: Span, { structure, extras }: Context) => ({
  ids: structure.outside,
  span,
  isOneRow: !extras.hasStoreRows,
});

const zonesHeightIn = ({ height, span }: Room, context: Context): number =>
  height - storesHeightOf(outsideOf(span, context));

const lowestBodyIn = (stacks: readonly Stack[], height: number, context: Context): number =>
  Math.min(...stacks.map((stack) => hostHeightIn(stack, height, context) - chromeIn(stack, context)));

/** The extras that give way for the names of virtual machines, the fullest first. */
const choicesOf = ({ disks, lacksSpareLane }: Structure, stacks: readonly Stack[]): Extras[] => {
  const [[{ zone, bands }]] = stacks;
  const isPlain = zone.site === null && bands.length === 1 && rowCountIn(bands[0]) === 1;
  const all = { hasSpareLane: !lacksSpareLane, hasStoreRows: true, hasDrives: true, hasLine: true };
  const hasDisks = disks.shown === true;
  return [
    ...(disks.shown === 'ifRoom' && isPlain ? [{ ...all, hasDisks: true, hasCopies: true }] : []),
    { ...all, hasDisks, hasCopies: true },
    { ...all, hasDisks, hasCopies: false },
  ];
};

/** Returns a context, and then the same with one extra after another given way. */
const givingWay = (context: Context): Context[] => {
  const ofLine = context.structure.mayLoseLine ? (['hasDrives', 'hasLine'] as const) : [];
  const all = [context];
  for (const key of ['hasSpareLane', 'hasStoreRows', ...ofLine] as const)
    all.push({ ...context, extras: { ...all.at(-1)!.extras, [key]: false } });
  return all;
};

/**
 * Fits the zones into a height. The order in which things give way is in the README. The returned height is greater than the
 * given one if nothing is enough. A picture that has to scroll anyway gives up nothing for it.
 */
export const fitHeight = (room: Room, structure: Structure, measures: Measures) => {
  const [{ stacks }, { machines, widest, disks }] = [room, structure];
  const { row, tallRow, square, spare, padding, isFixed } = measures;
  const narrowest =
    Math.min(...stacks.flat().flatMap(({ bands }) => bands.flat().map(({ columns }) => columns[0].w))) -
    2 * padding;
  const heightOfSquares = (side: number) =>
    Math.ceil(machines.typical / Math.max(1, Math.floor(narrowest / side))) * side;
  const bodyWith = (context: Context) => lowestBodyIn(stacks, zonesHeightIn(room, context), context);

  const contexts = choicesOf(structure, stacks).map((extras): Context => ({
    structure,
    measures,
    extras,
  }));
  const hasOneRowOfDisks = (context: Context) =>
    disks.shown !== 'ifRoom' || storageOf(stacks[0][0], context).diskRows <= 1;
  const steps = givingWay(
    contexts.find((one) => bodyWith(one) >= machines.max * row && hasOneRowOfDisks(one)) ?? contexts.at(-1)!,
  );
  const wanted = heightOfSquares(square.min) + spare;
  const context = steps.find((one) => bodyWith(one) >= wanted) ?? steps.at(isFixed ? -1 : 0)!;

  // A host that cannot grow needs a line that counts its machines, and the row of one that is awaited.
  const least = isFixed ? COUNT_HEIGHT + row : wanted;
  const needs = stacks.map(
    (stack) => fixedIn(stack, context) + hostRowsIn(stack) * (chromeIn(stack, context) + least),
  );
  const fitted = Math.max(zonesHeightIn(room, context), ...needs);
  const body = lowestBodyIn(stacks, fitted, context);
  const pitch = clamp(Math.floor(body / (machines.max + 1.6)), row, tallRow);
  const isWideEnough = measures.besideName !== null || widest.machine + 4 <= narrowest;
  let side = Math.max(square.min, Math.min(square.max, Math.floor(narrowest / 2)));
  while (side > square.min && heightOfSquares(side) + spare > body) side -= 1;
  while (isFixed && side > MIN_SQUARE && heightOfSquares(side) + row > body) side -= 1;
  return {
    context,
    height: fitted,
    seating: {
      plainRows: measures.hasNames && isWideEnough ? [pitch, row] : [],
      row,
      tallRows: Array.from({ length: tallRow - TWO_LINES + 1 }, (_, i) => tallRow - i),
      square: side,
      minSquare: Math.min(side, square.min),
    },
  };
};
