/** Chooses rows, columns and sizes for the room that the picture has. The style sheets place everything from these. */
import { clamp } from '../../format/numbers.ts';
import { BESIDE_CHIP, busLayoutOf, TARGET, type BusLayout } from './bus-layout.ts';
import type { Size } from './geometry.ts';
import type { Places } from './places.ts';
import { atRest, NO_LAYERS, outsideOf, sceneOf, type Framed, type PartLayers, type Scene } from './scene.ts';
import { roomFor } from './slots.ts';

/** The room for the picture, with the size and the widths of its smallest text. One that `grows` has `h` at least. */
export type Pane = Size & { grows?: boolean; em: number; measure: (text: string, bold?: boolean) => number };

type Grid = Size & { columns: number; gap: number };
export type Layout = {
  small: boolean;
  nodes: Grid;
  /** The room inside a node, below its head. */
  body: Size;
  scrolls: boolean;
  /** `squares`: there is no room for all names, so only virtual machines with news get a tile. */
  tiles: Grid & { squares: boolean; rows: number; least: number };
  disks: { columns: number; rows: number; w: number; named: boolean; isAll: boolean } | null;
  buses: BusLayout;
  /** The height between nodes and disks. Arrows need all nodes in one row. */
  lane: number;
  arrows: boolean;
  /** Font sizes at which the longest names fit. */
  fonts: { host: number; vm: number };
  em: number;
  measure: Pane['measure'];
  hostNames: string[];
};

/** 24 px is the least size of a pointer target (WCAG 2.2); in the small Map only nodes are targets. */
const SIZES = {
  full: { gap: 12, head: 42, padding: 8, line: 24, square: 24, belowSquares: 28 },
  small: { gap: 6, head: 32, padding: 4, line: 17, square: 9, belowSquares: 0 },
};
type Sizes = typeof SIZES.full;

const ONE_ROW = 6;
/** The length of a NetBIOS name. Longer names may end in an ellipsis. */
const WHOLE_LETTERS = 15;
const HEIGHTS = { frameHead: 36, chips: 24, run: 30, arrows: 34, array: 34, disk: 24, tile: 132 };
/** The height that a tile needs for its lines of text and its bar, in em. */
export const LINES = { two: 3.4, three: 5.2 };
const MOST_DISK_ROWS = 4;
/** So few disks take two rows, which leaves each of them room to say what it holds. */
const FEW_DISKS = 6;
/** The border and padding beside a name, the same with a shape in front of it, and in a tile of one line. */
export const BESIDE = { name: 16, shape: 32, oneLine: 10 };

export const widest = (names: readonly string[], { measure }: Pane, bold: boolean): number =>
  Math.max(1, ...names.map((name) => measure(name.slice(0, WHOLE_LETTERS), bold)));

/** The width of the longest line of a tile: a name, or a state with its shape. */
const tileText = (names: readonly string[], pane: Pane): number =>
  Math.max(widest(names, pane, true), pane.measure('Saved State') + 15);

const share = (length: number, parts: number, gap: number): number => (length - gap * (parts - 1)) / parts;

/** Where a column of nodes begins. */
export const leftOf = ({ nodes }: Pick<Layout, 'nodes'>, column: number): number =>
  column * (nodes.w + nodes.gap);

/** One row up to six nodes, then two, and more where names would be cut. */
const nodeRows = ({ hosts, names }: Places, pane: Pane, small: boolean, sizes: Sizes) => {
  const vms = small ? 0 : widest([...names.vms, 'Moving disk'], pane, true) + BESIDE.name;
  const least = Math.max(widest(names.hosts, pane, true) + (small ? 6 : 20), vms) + 2 * sizes.padding;
  const most = Math.max(1, Math.floor((pane.w + sizes.gap) / (least + sizes.gap)));
  const rows = Math.max(hosts.length > ONE_ROW ? 2 : 1, Math.ceil(hosts.length / most));
  const columns = Math.ceil(hosts.length / rows);
  return { rows, columns, w: share(pane.w, columns, sizes.gap) };
};

const diskGrid = (
  { places, parts, storage }: Scene,
  width: number,
  pane: Pane,
): NonNullable<Layout['disks']> => {
  const forward = places.disks.map((slots) =>
    slots.filter(({ id, state }) => state === 'here' && parts.luns.some((lun) => lun.id === id)),
  );
  const isAll = storage === 'all';
  const room = isAll ? Math.max(1, roomFor(places.disks)) : Math.max(...forward.map(({ length }) => length));
  const most = isAll ? Math.max(2, room <= FEW_DISKS ? Math.ceil(room / 2) : room) : Math.max(1, room);
  const grid = (least: number, named: boolean) => {
    const columns = clamp(Math.floor((width + 4) / (least + 4)), 1, named ? most : Infinity);
    return { columns, rows: Math.ceil(room / columns), w: share(width, columns, 4), named, isAll };
  };
  const named = grid(widest(places.names.disks, pane, false) + 10, true);
  return named.rows <= MOST_DISK_ROWS ? named : grid(HEIGHTS.disk, false);
};

/** The grid with the largest tiles that show whole names, or null if there is none. */
const tileGrid = (places: Places, room: number, body: Size, pane: Pane, { line }: Sizes) => {
  const forWords = tileText(places.names.vms, pane) + BESIDE.name;
  const forName = widest(places.names.vms, pane, false) + BESIDE.oneLine;
  const grids = Array.from({ length: Math.floor(body.w / Math.max(forName, 64)) }, (_, i) => {
    const [columns, rows] = [i + 1, Math.ceil(room / (i + 1))];
    const gap = body.h / rows >= 56 ? 6 : body.h / rows >= 27 ? 3 : 1;
    const w = share(body.w, columns, gap);
    // A narrow tile stays low, so that it shows only its name.
    const h = Math.min(w >= forWords ? HEIGHTS.tile : 28, share(body.h, rows, gap));
    return { columns, rows, gap, w, h, size: Math.min(w / 1.5, h) };
  });
  const fitting = grids.filter(({ w, h }) => w >= forName && h >= line);
  return fitting.toSorted((a, b) => b.size - a.size).at(0) ?? null;
};

/** The height of the row above a frame, which wraps like text. */
const outsideHeight = (scene: Scene, isOneRow: boolean, pane: Pane, small: boolean): number => {
  const chips = outsideOf(scene, isOneRow).map(
    ({ name, word }) => pane.measure(`${name}: ${word}`, true) + BESIDE_CHIP,
  );
  const width = chips.reduce((sum, one) => sum + one, small && !scene.isWhole ? 0.6 * pane.w : 0);
  return width === 0 ? 0 : Math.ceil(width / pane.w) * (HEIGHTS.chips + 4) + 2;
};

/** Everything about a frame that follows from the width alone. `fixed` is the height that its nodes cannot use. */
const acrossOf = (scene: Scene, pane: Pane, small: boolean, sizes: Sizes) => {
  const { places, parts } = scene;
  const { rows, columns, w } = nodeRows(places, pane, small, sizes);
  const inner = w - 2 * sizes.padding;
  const disks = scene.storage && diskGrid(scene, inner, pane);
  const arrows = !small && rows === 1 && (places.cluster !== null || places.title !== null);
  const lane = arrows ? HEIGHTS.arrows : disks ? TARGET + 4 : 0;
  const buses = busLayoutOf(parts, { columns, w, small }, pane);
  const runs = [parts.rooms, parts.sides].filter(({ length }) => length > 0).length;
  const below = lane + (disks ? HEIGHTS.array + disks.rows * HEIGHTS.disk : 0);
  const band = runs * HEIGHTS.run + buses.height + below;
  const fixed = rows * band + (rows - 1) * sizes.gap + outsideHeight(scene, rows === 1, pane, small);
  return { places, rows, columns, w, inner, disks, arrows, lane, buses, fixed };
};

/** A finger has no tip that names a square, so a narrow Map scrolls rather than drop the names of so many machines. */
const NARROW = { w: 700, vms: 8, hosts: 6 };

/** The least height inside a node that keeps the names of its virtual machines, where they are worth growing for. */
const heightForNames = (places: Places, bare: Size, pane: Pane, small: boolean, sizes: Sizes): number => {
  const room = Math.max(4, roomFor(places.vms));
  const isNarrow = !small && pane.w < NARROW.w && room <= NARROW.vms && places.hosts.length <= NARROW.hosts;
  const h = isNarrow ? room * (sizes.line + 4) : bare.h;
  const grid = pane.grows || isNarrow ? tileGrid(places, room, { ...bare, h }, pane, sizes) : null;
  return grid
    ? Math.min(h, grid.rows * (Math.min(grid.h, small ? LINES.two * pane.em : sizes.line) + grid.gap + 1))
    : 0;
};

/** Returns a layout for each frame. Together they fill the pane, or exceed it where nodes would be too low to read. */
export const layoutsOf = (frames: readonly Scene[], pane: Pane, small: boolean): Layout[] => {
  const sizes = small ? SIZES.small : SIZES.full;
  const all = frames.map((scene) => acrossOf(scene, pane, small, sizes));
  const heads =
    frames.length > 1 && !small ? frames.length * HEIGHTS.frameHead : (frames.length - 1) * sizes.gap;
  const around = sizes.head + sizes.padding;
  const bands = all.reduce((sum, { rows }) => sum + rows, 0);
  const offered = Math.floor(all.reduce((left, { fixed }) => left - fixed, pane.h - heads) / bands) - around;
  const bare = Math.floor((pane.h - heads) / bands) - around;

  return all.map(({ places, columns, w, inner, disks, arrows, lane, buses }) => {
    const room = Math.max(4, roomFor(places.vms));
    const perRow = Math.max(1, Math.floor(inner / sizes.square));
    const squares = {
      columns: perRow,
      rows: Math.ceil(room / perRow),
      gap: 0,
      w: sizes.square,
      h: sizes.square,
    };
    const kept = heightForNames(places, { w: inner, h: bare }, pane, small, sizes);
    const body = { w: inner, h: Math.max(offered, kept, squares.rows * sizes.square + sizes.belowSquares) };
    const grid = tileGrid(places, room, body, pane, sizes);
    // Among many nodes, a hundred bare names would hide the few that matter.
    const named = grid && (places.hosts.length <= ONE_ROW || grid.h >= LINES.two * pane.em) ? grid : null;
    const fontFor = (text: number, width: number) => Math.floor((pane.em * width) / text);
    return {
      small,
      nodes: { columns, gap: sizes.gap, w, h: body.h + around },
      body,
      scrolls: body.h > offered,
      tiles: { ...(named ?? squares), squares: named === null, least: sizes.line },
      disks,
      buses,
      lane,
      arrows,
      fonts: {
        host: clamp(
          fontFor(widest(places.names.hosts, pane, true), inner - 24),
          pane.em,
          pane.em + (inner < 170 || body.h < 80 ? 1 : 3),
        ),
        vm: fontFor(tileText(places.names.vms, pane), (named?.w ?? inner) - BESIDE.name),
      },
      em: pane.em,
      measure: pane.measure,
      hostNames: places.names.hosts,
    };
  });
};

/** Whether a tile as wide as its node has room for this name. Nodes of the small Map are only as wide as their own names need. */
export const hasRoomFor = (name: string, { body, measure }: Layout): boolean =>
  name.length > WHOLE_LETTERS || measure(name) + BESIDE.oneLine <= body.w;

const linesOf = ({ tiles, em }: Layout): number =>
  tiles.squares ? 0 : 1 + Number(tiles.h >= LINES.two * em) + Number(tiles.h >= LINES.three * em);

/**
 * The layers that take neither names nor words from the tiles. What comes forward is not counted, so that a failure does
 * not make other things disappear.
 */
export const layersWithRoom = (
  frames: readonly Framed[],
  pane: Pane,
): Pick<PartLayers, 'disks' | 'networks'> => {
  const layoutsWith = (layers: Partial<PartLayers>) =>
    layoutsOf(
      frames.map((frame) => sceneOf(atRest(frame), { ...NO_LAYERS, ...layers }, null)),
      pane,
      false,
    );
  const isRoomy = (layout: Layout, i: number) =>
    !layout.scrolls && layout.nodes.columns === frames[i].places.hosts.length && linesOf(layout) >= 2;
  const disks = layoutsWith({ disks: true }).every(isRoomy);
  const before = layoutsWith({ disks });
  const networks = layoutsWith({ disks, networks: true }).every(
    (layout, i) => isRoomy(layout, i) && linesOf(layout) === linesOf(before[i]),
  );
  return { disks, networks };
};
