/**
 * The one layout of a datacenter's picture. It turns a structure and a size into boxes, lanes and streets, and reads
 * nothing from the page. From the top: services, waiting lane, work lane with its switches, hosts, quiet line, spare lanes,
 * storage, backup stores. A *street* is the gap left of a host or array, in which a wire runs down to it. See console/view-models/layout/README.md.
 */
import type { ArrayId, HostId, NetworkId } from '../../../simulation/domain/ids.ts';
import { zoneColumns, type GroupColumns, type ZoneColumns } from './columns.ts';
import {
  bottomOf,
  divideEvenly,
  rightOf,
  type Box,
  type Point,
  type Size,
  divide,
  centerOf,
  type Span,
} from './geometry.ts';
import {
  fitHeight,
  hasBelt,
  HEIGHTS,
  hostHeightIn,
  insideOf,
  lanesIn,
  poolHeightOf,
  rowCountIn,
  storageOf,
  type Context,
  type Extras,
  framesIn,
  outsideOf,
  MIN_ARRAY_WIDTH,
} from './heights.ts';
import { roomFor } from './pack.ts';
import { quietLineOf, type LineLabel, type QuietLine } from './quiet-line.ts';
import type { Seating } from './seats.ts';
import { serviceRowOf, type ServiceRowLayout } from './service-row.ts';
import { BAY, TARGET, type HostGroup, type Measures, type Structure, type Zone } from './structure.ts';
import { STORE, storesHeightOf, type StoreRow, storeRowsOf } from './store-rows.ts';

/** `approach` is the route from the waiting lane into the street beside the box. Its last point is in that street. */
export type Reachable = Box & { approach: Point[] };

/** `body` is the room for virtual machines, and `pool` that for the copies and drives of a storage pool. */
export type HostBox = Reachable & { id: HostId; body: Box; pool: Box | null; isInLastRow: boolean };

/** `label` is the row with the array's name, and `disks` the room for its disks. */
export type ArrayBox = Reachable & { id: ArrayId; label: Box; disks: Box | null; isBelt?: true };

export type GroupLayout = {
  group: HostGroup;
  hosts: HostBox[];
  /** The area of the hosts. With `isFramed`, it is drawn. */
  box: Box;
  isFramed: boolean;
  belt: ArrayBox | null;
  /** The name of a room. */
  label: Box | null;
  line: QuietLine;
  /** The first lies on the quiet line if the lane has given way. Without any, the line has given way, too. */
  spareLanes: Box[];
  /** The y at which the hosts' storage paths end; null if there is no array directly below the group. */
  storageY: number | null;
  /** Set if stores share the row of the arrays. One path at this x then stands for all. */
  storageX: number | null;
};

/** `label` is the name of a site. */
export type ZoneLayout = {
  zone: Zone;
  box: Box;
  label: Reachable | null;
  groups: GroupLayout[];
  arrays: ArrayBox[];
  stores: StoreRow[];
};

export type PictureLayout = Size &
  ServiceRowLayout & {
    zones: ZoneLayout[];
    areStacked: boolean;
    /** The backup stores below all zones. */
    outside: StoreRow[];
    /** The gap after each zone but the last, and the place of a witness that stands in the first gap. */
    gaps: Box[];
    witness: (LineLabel & { of: HostGroup }) | null;
    switches: (Reachable & { id: NetworkId })[];
    seating: Seating;
    extras: Extras;
    measures: Measures;
  };

/** The gap between the work lane and the hosts. */
const BELOW_LANE = { withSwitches: 19, without: 11 };
/** The width that the label of a site or switch needs besides its name: a bay, an icon, and a word on its state. */
const BESIDE = { site: BAY + 150, switch: BAY + 44 };

type Placing = Context & { waitingY: number; hostHeight: number };

/**
 * The part of a zone that is being placed. `street` is the x of the street outside the zone's left edge. A street right of
 * `openFrom` can be entered straight from above; the others are reached along the cross street at `crossY`.
 */
type Access = { street: number; openFrom: number; crossY: number };

const approachOf = (x: number, { street, openFrom, crossY }: Access, { waitingY }: Placing): Point[] =>
  x === street || x > openFrom
    ? [{ x, y: waitingY }]
    : [
        { x: street, y: waitingY },
        { x: street, y: crossY },
        { x, y: crossY },
      ];

type Band = Pick<GroupLayout, 'storageX'> & {
  y: number;
  rows: number;
  frame: ReturnType<typeof framesIn>;
  access: Access;
  lanesHeight: number;
  hasStorage: boolean;
};

/** The streets below the name of a room are reached from its left. */
const roomOf = ({ group, x, w }: GroupColumns, { y, frame, access }: Band, { wall, street }: Measures) => {
  if (group.room === undefined) return { label: null, access };
  const label = { x: x + wall, y: y + 1, w: Math.min(w - 2 * wall, roomFor(group.room)), h: frame.top - 6 };
  const own = { street: x - street / 2, openFrom: rightOf(label) + 2, crossY: y + frame.top - 3 };
  return { label, access: access.openFrom === Infinity ? { ...access, crossY: own.crossY } : own };
};

const spareLanesOf = ({ group, x, w }: GroupColumns, bottom: number, extras: Extras): Box[] =>
  Array.from({ length: extras.hasLine ? group.spareLanes : 0 }, (_, i) => ({
    x,
    w,
    y: bottom + HEIGHTS.quietLine + (extras.hasSpareLane ? i : i - 1) * TARGET,
    h: TARGET,
  }));

const groupLayoutOf = (
  columns: GroupColumns,
  band: Band,
  isFirst: boolean,
  placing: Placing,
): GroupLayout => {
  const { group, x, w, isFramed } = columns;
  const { hostHeight, measures, extras } = placing;
  const [{ frame }, { label, access }] = [band, roomOf(columns, band, measures)];
  const box = {
    x,
    w,
    y: band.y,
    h: band.rows * (hostHeight + HEIGHTS.rowGap) - HEIGHTS.rowGap + frame.top + frame.bottom,
  };
  const poolHeight = poolHeightOf(columns, extras);
  const hosts = group.hosts.map((id, i): HostBox => {
    const [place, row] = [i % columns.columns.length, Math.floor(i / columns.columns.length)];
    const column = columns.columns[place];
    const y = box.y + frame.top + row * (hostHeight + HEIGHTS.rowGap);
    const street = (isFirst || label) && place === 0 ? access.street : column.x - measures.street / 2;
    return {
      ...column,
      id,
      y,
      h: hostHeight,
      approach: approachOf(street, access, placing),
      body: {
        x: column.x + measures.padding,
        y: y + measures.head,
        w: column.w - 2 * measures.padding,
        h: hostHeight - measures.head - poolHeight - 3,
      },
      pool: group.pool && { ...column, y: y + hostHeight - poolHeight, h: poolHeight },
      isInLastRow: row === columns.rows - 1,
    };
  });
  const belt = hasBelt(columns) ? { x, w, y: hosts[0].pool!.y, h: HEIGHTS.belt } : null;
  const bottom = bottomOf(box);
  return {
    group,
    hosts,
    box,
    isFramed,
    label,
    belt: belt && {
      ...belt,
      id: group.pool!.id,
      approach: hosts[0].approach,
      label: belt,
      disks: null,
      isBelt: true,
    },
    line: quietLineOf(columns, bottom + HEIGHTS.quietLine - TARGET / 2, extras),
    spareLanes: spareLanesOf(columns, bottom, extras),
    storageX: band.storageX,
    storageY: band.hasStorage ? bottom + band.lanesHeight : null,
  };
};

/** Returns the widths of the last row of arrays, and of the stores beside it. */
const sharedRowOf = (columns: ZoneColumns, placing: Placing): Span[] => {
  const [{ rows, beside }, inner] = [storageOf(columns, placing), insideOf(columns, placing.measures)];
  if (beside.length === 0) return [inner];
  const [{ length }, room] = [rows.at(-1)!, inner.w - STORE.gap];
  const w = Math.max(
    length * MIN_ARRAY_WIDTH,
    (room * length) / (length + Math.min(2, 0.6 + 0.6 * beside.length)),
  );
  return divide(inner, [w, room - w], STORE.gap);
};

const arrayBoxesOf = (columns: ZoneColumns, top: number, street: number, placing: Placing): ArrayBox[] => {
  const { rows, h, gap, diskRows } = storageOf(columns, placing);
  const inner = insideOf(columns, placing.measures);
  return rows.flatMap((ids, row) =>
    divideEvenly(
      row === rows.length - 1 ? sharedRowOf(columns, placing)[0] : inner,
      ids.length,
      placing.measures.street,
    ).map((span, i): ArrayBox => {
      const y = top + gap + row * (h + gap);
      const access = { street, openFrom: Infinity, crossY: y - gap / 2 };
      return {
        ...span,
        id: ids[i],
        y,
        h,
        approach: approachOf(i === 0 ? street : span.x - placing.measures.street / 2, access, placing),
        label: { x: span.x + 4, y: y + h - TARGET - 4, w: span.w - 8, h: TARGET },
        disks: diskRows > 0 ? { x: span.x + 4, y: y + 2, w: span.w - 8, h: diskRows * TARGET } : null,
      };
    }),
  );
};

const zoneLayoutOf = (columns: ZoneColumns, top: number, isAtTop: boolean, placing: Placing): ZoneLayout => {
  const { zone, bands, x, w } = columns;
  const { measures } = placing;
  const street = x - measures.street / 2;
  const label = zone.site && {
    x: x + measures.wall,
    y: top + 2,
    w: Math.min(w - 2 * measures.wall, roomFor(zone.site.name) + BESIDE.site),
    h: TARGET,
    approach: [{ x: street, y: placing.waitingY }],
  };
  const storage = storageOf(columns, placing);
  const [ofArrays, ofStores] = sharedRowOf(columns, placing);
  let y = top + (zone.site ? HEIGHTS.siteHead : 0);
  const groups = bands.flatMap((all, i) => {
    if (i > 0) y += HEIGHTS.crossStreet;
    const isOpen = isAtTop && i === 0;
    const band: Band = {
      y,
      rows: rowCountIn(all),
      frame: framesIn(all),
      storageX: storage.beside.length > 0 ? centerOf(ofArrays) : null,
      access: { street, openFrom: isOpen ? rightOf(label ?? { x, w: 0 }) + 2 : Infinity, crossY: y - 3 },
      lanesHeight: lanesIn(all, placing.extras) + storage.gap,
      hasStorage: i === bands.length - 1 && zone.arrays.length > 0,
    };
    const placed = all.map((one, k) => groupLayoutOf(one, band, k === 0, placing));
    y = bottomOf(placed[0].box) + lanesIn(all, placing.extras);
    return placed;
  });
  const arrays = arrayBoxesOf(columns, y, street, placing);
  y = Math.max(y, ...arrays.map(bottomOf));
  const stores: StoreRow[] =
    storage.beside.length > 0
      ? [
          {
            ...ofStores,
            y: y - storage.h,
            h: storage.h,
            ids: storage.beside,
            columns: storage.beside.length,
            place: 'beside',
          },
        ]
      : storeRowsOf(storage.below, y, 'below');
  const bottom = Math.max(y, ...stores.map(bottomOf)) + (zone.site ? HEIGHTS.siteFoot : 0);
  return { zone, box: { x, w, y: top, h: bottom - top }, label, groups, arrays, stores };
};

const gapsBetween = (zones: readonly ZoneLayout[], areStacked: boolean): Box[] =>
  zones.slice(1).map(({ box }, i) => {
    const before = zones[i].box;
    return areStacked
      ? { ...box, y: bottomOf(before), h: box.y - bottomOf(before) }
      : { ...box, x: rightOf(before), w: box.x - rightOf(before) };
  });

/** Places the switches on the work lane, each between two streets, so that no wire crosses one. Those left over get no place. */
const switchBoxesOf = (
  zones: readonly ZoneLayout[],
  y: number,
  end: number,
  placing: Omit<Placing, 'hostHeight'>,
) => {
  const { structure, measures, waitingY } = placing;
  const entered = zones.flatMap(({ groups }) => groups.flatMap(({ hosts }) => hosts));
  const streets = [...new Set(entered.map(({ approach }) => approach[0].x))].toSorted((a, b) => a - b);
  const inset = measures.street / 2;
  let from = -Infinity;
  return structure.switches.flatMap(({ id, name }) => {
    const wanted = roomFor(name) + BESIDE.switch;
    // Without services there are no wires, and the switches simply follow each other.
    const street = structure.services === null ? Math.max(streets[0], from) : streets.find((x) => x >= from);
    if (street === undefined) return [];
    const next = structure.services === null ? undefined : streets.find((x) => x > street);
    const w = Math.min(wanted, (next === undefined ? end : next - inset) - street - inset);
    if (w < BESIDE.switch) return [];
    from = street + inset + w;
    return { id, x: street + inset, y: y - TARGET / 2, w, h: TARGET, approach: [{ x: street, y: waitingY }] };
  });
};

/** The witness of a cluster in two sites belongs to neither, and stands between them if they are side by side. */
const withWitnessBetween = (structure: Structure): { owner: HostGroup | undefined; structure: Structure } => {
  const owner = structure.zones.flatMap(({ groups }) => groups).find((it) => it.isStretched && it.witness);
  const zones = structure.zones.map((zone) => ({
    ...zone,
    groups: zone.groups.map((group) => (group === owner ? { ...group, witness: null } : group)),
  }));
  return { owner, structure: { ...structure, zones } };
};

/** Where sites stand above each other, as on a phone, those in which something still happens come first. */
const withRuinsLast = (structure: Structure): Structure => ({
  ...structure,
  zones: structure.zones.toSorted(
    (a, b) => Number(a.site?.isDestroyed ?? 0) - Number(b.site?.isDestroyed ?? 0),
  ),
});

const WITNESS_HEIGHT = 50;

/** The `h` of the result is greater than that of `size` if the picture has to scroll. */
export const pictureLayoutOf = (whole: Structure, size: Size, measures: Measures): PictureLayout => {
  const box = { x: 0, y: 0, ...size };
  const isGapNarrow = measures.between < 2 * TARGET;
  const moved = isGapNarrow ? { owner: undefined, structure: whole } : withWitnessBetween(whole);
  const beside = zoneColumns(moved.structure, box, measures);
  const { zones: columns, areStacked } = beside.areStacked
    ? zoneColumns(withRuinsLast(whole), box, measures)
    : beside;
  const structure = areStacked ? whole : moved.structure;
  const span = { x: box.x + measures.margin, w: box.w - 2 * measures.margin };
  const row = serviceRowOf(structure.services, span, structure.widest.service);
  const hasLane = structure.services !== null || structure.switches.length > 0;
  const top = hasLane
    ? row.lanes.working + BELOW_LANE[structure.switches.length > 0 ? 'withSwitches' : 'without']
    : 2;
  const foot = measures.isFixed ? 2 : Math.min(6, measures.margin);
  const stacks = areStacked ? [columns] : columns.map((zone) => [zone]);
  const { context, height, seating } = fitHeight(
    { stacks, span, height: box.h - top - foot },
    structure,
    measures,
  );
  const outside = outsideOf(span, context);
  const placing = { ...context, waitingY: row.lanes.waiting };
  const zones = stacks.flatMap((stack) => {
    const hostHeight = hostHeightIn(stack, height, context);
    let y = top;
    return stack.map((one, i) => {
      const zone = zoneLayoutOf(one, y, i === 0, {
        ...placing,
        hostHeight,
      });
      y = bottomOf(zone.box) + HEIGHTS.betweenSites;
      return zone;
    });
  });
  const gaps = gapsBetween(zones, areStacked);
  const lineY = zones[0].groups[0].line.y;
  return {
    ...row,
    w: rightOf(box),
    h: top + height + storesHeightOf(outside) + foot,
    zones,
    areStacked,
    outside: storeRowsOf(outside, top + height, 'outside'),
    gaps,
    witness:
      areStacked || !moved.owner || !context.extras.hasLine
        ? null
        : {
            ...insideGap(gaps[0]),
            y: lineY - TARGET - WITNESS_HEIGHT + 4,
            h: WITNESS_HEIGHT,
            text: moved.owner.witness!,
            of: moved.owner,
          },
    switches: switchBoxesOf(zones, row.lanes.working, rightOf(box) - measures.margin, placing),
    seating,
    extras: context.extras,
    measures,
  };
};

/** Returns the part of the gap between two sites that labels may use. The street of the second site takes the rest. */
export const insideGap = (gap: Box): Box => ({ ...gap, x: gap.x + 2, w: gap.w - 12 });

export const groupsIn = ({ zones }: PictureLayout): GroupLayout[] => zones.flatMap(({ groups }) => groups);

export const hostBoxesIn = (layout: PictureLayout): HostBox[] =>
  groupsIn(layout).flatMap(({ hosts }) => hosts);

/** Returns the x at which memory leaves a host, and below which its disk then stands. */
export const dockOf = (host: HostBox): number => rightOf(host) - TARGET;

/** Returns the arrays and the belts of the pools. */
export const arraysIn = (layout: PictureLayout): ArrayBox[] => [
  ...layout.zones.flatMap(({ arrays }) => arrays),
  ...groupsIn(layout).flatMap(({ belt }) => belt ?? []),
];

export const storeRowsIn = ({ zones, outside }: PictureLayout): StoreRow[] => [
  ...zones.flatMap(({ stores }) => stores),
  ...outside,
];

/** Whether each host of a group has its own line down to the storage. Otherwise its paths appear in the spare lane when needed. */
export const hasPathLines = ({ line, storageY, storageX, spareLanes }: GroupLayout): boolean =>
  line.isSpread &&
  storageY !== null &&
  storageX === null &&
  spareLanes.length > 0 &&
  spareLanes[0].y > line.y;
