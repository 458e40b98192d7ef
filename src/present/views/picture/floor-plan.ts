/**
 * Takes the places of the stage from the layout that it shares with the Map, and converts them to the stage's units.
 * Each panel gets a zone of the layout, or one for each of its sites.
 */
import type { HostId } from '../../../simulation/domain/ids.ts';
import { shownStoresIn } from '../../../console/store/selectors/storage/shown-stores.ts';
import {
  bottomOf,
  centerOf,
  rightOf,
  type Box,
  type Point,
  type Size,
} from '../../../console/view-models/layout/geometry.ts';
import {
  pictureLayoutOf,
  type PictureLayout,
  type ZoneLayout,
} from '../../../console/view-models/layout/layout.ts';
import {
  FULL,
  TARGET,
  type Measures,
  type Structure,
  type Zone,
} from '../../../console/view-models/layout/structure.ts';
import { flowsBetween } from '../../../console/view-models/picture/replica-flows.ts';
import { around, fromPixels, PIXEL, toPixels } from './geometry.ts';
import type { HostArea } from './host-areas.ts';
import { hasPeople, isBare, type StagePanel } from './panel.ts';
import { storeColumnOf, storePlacesOf, withStores } from './store-places.ts';

/** `tank` is the room for virtual machines, and `pool` that for the copies and drives of a storage pool. */
export type HostCell = {
  id: HostId;
  box: Box;
  tank: Box;
  pool: Box | null;
  ramMB: number;
  isBottom: boolean;
};

/** `label` is the row with the name of an array or pool. `disks` is above that row if there is room, and otherwise in it. */
export type DiskArea = { id: string; rect: Box; label: Box; disks: Box };

export type FloorPlan = {
  heading: Box;
  rooms: Box[];
  /** For each room, the lane of its quiet line. It ends at the storage. */
  lanes: Box[];
  cells: HostCell[];
  shelves: DiskArea[];
  rows: number;
};

/** In pixels of the layout. A room's name takes `room` above its hosts, and its walls stand `wall` from them. */
const LENGTHS = { heading: 23, room: 22, wall: 5, narrowGap: 24, wideGap: 92 };
const STAGE: Measures = {
  ...FULL,
  margin: 12,
  street: 12,
  wall: 4,
  padding: 2,
  head: 33.5,
  minHost: 60,
  besideName: null,
  spare: 3,
};

/** The copies of a volume are drawn in a pool of at most so many servers. */
const MAX_COPIES = 4;

/** The quiet line runs this far below the top of its lane. */
export const LINE = 16 * PIXEL;

const hasOwnWalls = ({ kind, site }: HostArea): boolean => kind === 'room' && !site;

const zonesOf = ({ rooms, arrays, view }: StagePanel): Zone[] => {
  const pool = arrays.find((array) => array.pool);
  const zones = rooms.some(({ site }) => site) ? rooms.map((room) => [room]) : [rooms];
  const zoneOf = (id: Zone['arrays'][number]) =>
    zones.find(([{ site }]) => site?.arrays.includes(id)) ?? zones[0];
  return zones.map((own) => ({
    site: own[0].site ?? null,
    groups: own.map(({ hosts }) => ({
      hosts,
      title: null,
      networks: null,
      witness: null,
      isStretched: false,
      pool: pool ? { id: pool.id, copies: isBare(view) || pool.pool! > MAX_COPIES ? 0 : 1 } : null,
      spareLanes: 0,
    })),
    arrays: arrays.flatMap((array) => (!array.pool && zoneOf(array.id) === own ? array.id : [])),
  }));
};

export const isUpright = ({ w, h }: Size): boolean => w < 1.2 * h;

/**
 * Returns the heights of the headings. That of a single panel stands above its services. Panels that share a row of
 * services have theirs below it.
 */
const headingsOf = (panels: readonly StagePanel[]): { above: number; below: number } => {
  const isNeeded = panels[0].view.camera.detail === 'downtime' || panels.some(({ label }) => label !== '');
  const height = isNeeded ? LENGTHS.heading : 0;
  return panels.length === 1 ? { above: height, below: 0 } : { above: 0, below: height };
};

const measuresOf = (panels: readonly StagePanel[], room: Size, isNarrow: boolean): Measures => {
  const [{ view, state, hosts }] = panels;
  const rooms = panels.flatMap((panel) => panel.rooms);
  const isSpacious =
    !isNarrow && (panels.length === 1 || flowsBetween(state.tables, hosts, panels[1].hosts).length > 0);
  const gap = isSpacious ? LENGTHS.wideGap : LENGTHS.narrowGap;
  const { below } = headingsOf(panels);
  const hasRooms = rooms.some(hasOwnWalls);
  return {
    ...STAGE,
    margin: hasPeople(view) || hasRooms ? STAGE.margin : 1,
    // A gap as wide as the picture stacks the panels.
    between: isNarrow && panels.length > 1 ? room.w / PIXEL : gap,
    groupGap: gap,
    heading: below + (hasRooms ? LENGTHS.room : 0),
    isTopClosed: below > 0 || rooms.some(({ kind }) => kind === 'room'),
  };
};

/** Disks get a row of their own where they can matter, unless people and sites already take the height. */
const hasDiskRow = ({ view, rooms }: StagePanel): boolean => {
  const isAsked = view.isLive || view.camera.detail === 'disks' || view.camera.detail === 'writes';
  return hasPeople(view) ? isAsked && !rooms.some(({ site }) => site) : isAsked || !view.camera.isPlain;
};

const layoutFor = (
  panels: readonly StagePanel[],
  places: Pick<Structure, 'zones' | 'outside'>,
  room: Box,
  measures: Measures,
): PictureLayout => {
  const [{ view }] = panels;
  const switches = panels.flatMap(({ parts }) => parts.switches.filter(({ carriesWork }) => carriesWork));
  const structure = {
    ...places,
    services: hasPeople(view) ? view.services!.length : null,
    switches:
      hasPeople(view) && view.isLive ? [...new Map(switches.map((one) => [one.id, one])).values()] : [],
    // The stage shortens names, and seats the machines of each host by their number.
    machines: { typical: 1, max: 1 },
    widest: { host: 0, machine: 0 },
    disks: { count: 1, shown: panels.every(hasDiskRow) },
  };
  const [box, { above }] = [toPixels(room), headingsOf(panels)];
  return pictureLayoutOf(structure, { ...box, y: box.y + above, h: box.h - above }, measures);
};

const shelvesIn = ({ arrays, groups }: ZoneLayout): DiskArea[] =>
  [...arrays, ...groups.flatMap(({ belt }) => belt ?? [])].map(({ id, label, disks, ...rect }) => ({
    id,
    rect: fromPixels(rect),
    label: fromPixels(label),
    disks: fromPixels({
      ...(disks ?? { x: label.x + 0.4 * label.w, w: 0.6 * label.w }),
      y: rect.y + 3,
      h: 26,
    }),
  }));

const planOf = (panel: StagePanel, zones: readonly ZoneLayout[], headingY: number): FloorPlan => {
  const groups = zones.flatMap((zone) => zone.groups.map((group) => ({ ...group, zone })));
  const { room, wall } = LENGTHS;
  const rooms = groups.map(({ box, zone }, i) => {
    if (!hasOwnWalls(panel.rooms[i])) return zone.label ? zone.box : box;
    return { x: box.x - wall, y: box.y - room, w: box.w + 2 * wall, h: box.h + room + wall - 1 };
  });
  const top = around(zones.map(({ box }) => box));
  return {
    heading: fromPixels({ ...top, y: headingY, h: LENGTHS.heading }),
    rooms: rooms.map(fromPixels),
    lanes: groups.map(({ box, line }) =>
      fromPixels({ ...box, y: bottomOf(box), h: line.y + TARGET / 2 - bottomOf(box) }),
    ),
    cells: groups.flatMap(({ hosts }) =>
      hosts.map(({ id, body, pool, isInLastRow, ...box }) => ({
        id,
        box: fromPixels(box),
        tank: fromPixels(body),
        pool: pool && fromPixels(pool),
        ramMB: panel.state.tables.hosts.get(id)!.ramMB,
        isBottom: isInLastRow,
      })),
    ),
    shelves: zones.flatMap(shelvesIn),
    rows: new Set(groups.flatMap(({ hosts }) => hosts.map(({ y }) => y))).size,
  };
};

/** Shortens tanks until a megabyte has the same area in all of them. */
const toOneScale = (plans: FloorPlan[]): FloorPlan[] => {
  const scale = Math.min(
    ...plans.flatMap(({ cells }) => cells.map(({ tank, ramMB }) => (tank.w * tank.h) / ramMB)),
  );
  const scaled = ({ tank, ...cell }: HostCell): HostCell => {
    const h = (scale * cell.ramMB) / tank.w;
    return { ...cell, tank: { ...tank, y: tank.y + tank.h - h, h } };
  };
  return plans.map((plan) => ({ ...plan, cells: plan.cells.map(scaled) }));
};

/**
 * Returns a layout for each group of panels, and a plan for each panel. The groups share the room equally: side by side, or
 * above each other on an upright screen. They are taller than `room` only if they must be.
 */
export const floorPlan = (
  groups: readonly (readonly StagePanel[])[],
  room: Size,
): { layouts: PictureLayout[]; plans: FloorPlan[] } => {
  const isPortrait = isUpright(room);
  const [{ state, view }] = groups[0];
  const { column, others, w } = storeColumnOf(shownStoresIn(state), room, isPortrait);
  const share = isPortrait ? { w, h: room.h / groups.length } : { ...room, w: w / groups.length };
  const layouts: PictureLayout[] = [];
  const plans = groups.flatMap((panels, place) => {
    const corner = isPortrait ? { x: 0, y: (layouts.at(-1)?.h ?? 0) * PIXEL } : { x: place * share.w, y: 0 };
    const measures = measuresOf(panels, share, isPortrait || groups.length > 1);
    const zones = panels.map(zonesOf);
    const stores = storePlacesOf(
      zones.flat(),
      place === 0 ? others : [],
      isBare(view) && !isPortrait && view.camera.detail === null,
    );
    const rows = layoutFor(panels, stores.structure, { ...corner, ...share }, measures);
    const layout = withStores(rows, stores.besideArrays, place === 0 ? column : []);
    layouts.push(layout);
    return panels.map((panel, i) => {
      const first = zones.slice(0, i).flat().length;
      const own = layout.zones.slice(first, first + zones[i].length);
      return planOf(panel, own, panels.length === 1 ? corner.y / PIXEL : own[0].box.y - measures.heading!);
    });
  });
  return { layouts, plans: view.camera.hasMemory ? toOneScale(plans) : plans };
};

/** Returns the route from a host down to `y`, at `x` or from its middle. It passes lower rows beside the host. */
export const wayDown = ({ box, isBottom }: HostCell, y: number, x = centerOf(box)): Point[] => {
  const [turn, beside] = [bottomOf(box) + 3 * PIXEL, rightOf(box) + 3 * PIXEL];
  const detour = isBottom ? [] : [x, beside].map((at) => ({ x: at, y: turn }));
  return [{ x, y: bottomOf(box) }, ...detour, { x: isBottom ? x : beside, y }];
};
