/** Draws the Map without a browser, and checks the rules of geometry of console/view-models/layout/README.md. */
import type { HostId } from '../../../../simulation/domain/ids.ts';
import type { UsedService } from '../../../../simulation/domain/services/work.ts';
import type { DatacenterState } from '../../../store/datacenter-store.ts';
import { flowOf, atDeadHosts } from '../../../view-models/flow/flow.ts';
import type { FlowMarks } from '../../../view-models/flow/marks.ts';
import { memoryMarks } from '../../../view-models/flow/memory-marks.ts';
import { awaitedIn } from '../../../view-models/flow/places.ts';
import { serviceTilesOf } from '../../../view-models/flow/service-tiles.ts';
import {
  bottomOf,
  contains,
  overlaps,
  rightOf,
  type Box,
  type MeasureText,
  type Point,
  type Size,
} from '../../../view-models/layout/geometry.ts';
import {
  groupsIn,
  hostBoxesIn,
  pictureLayoutOf,
  type PictureLayout,
} from '../../../view-models/layout/layout.ts';
import { ROW_GAP } from '../../../view-models/layout/seats.ts';
import { BAY, FULL, TARGET } from '../../../view-models/layout/structure.ts';
import { picturePartsOf } from '../../../view-models/picture/parts.ts';
import { flowsBetween } from '../../../view-models/picture/replica-flows.ts';
import { topologyOf } from '../../../view-models/picture/topology.ts';
import { diskRowOf } from '../disk-rows.ts';
import { drawnOf, type Drawn } from '../drawing/drawn.ts';
import { flowMarksOf } from '../drawing/flow.ts';
import { crossingsOf, hostsOfZone } from '../drawing/gaps.ts';
import { bodyOf, type DrawnHost, type MachineSeat } from '../drawing/hosts.ts';
import { memoryLabels, transfersIn } from '../drawing/memory.ts';
import { WIDTHS } from '../drawing/row-texts.ts';
import { spareLanesOf } from '../drawing/spare-lanes.ts';
import { nodeRowsOf, type NodeRow, onDeadHosts } from '../node-rows.ts';
import { placesOf } from '../places.ts';
import { partsIn, type MapScene } from '../scene.ts';
import { structureOf } from '../structure.ts';
import { placedStoresOf, type PlacedStore, storeItemOf, storeWidthOf } from '../drawing/stores.ts';
import { widthOf } from '../drawing/labels.ts';
import { rowPlacesIn } from '../use-equipment.ts';

export const measure: MeasureText = (text, isBold) => text.length * (isBold ? 7.2 : 6.6);

/** A box of the picture. `within` lists the things that contain it, the innermost first. */
type Thing = Box & { name: string; within: string[] };

const thingsIn = (
  drawn: Drawn,
  scene: MapScene,
  tiles: readonly string[],
  state: DatacenterState,
): Thing[] => {
  const { layout } = drawn;
  const thing = (name: string, { x, y, w, h }: Box, ...within: string[]): Thing => ({
    x,
    y,
    w,
    h,
    name,
    within,
  });
  const flowsIn = (gap: number) =>
    flowsBetween(state.tables, hostsOfZone(layout.zones[gap]), hostsOfZone(layout.zones[gap + 1]));
  return [
    ...layout.tiles.map((box, i) => thing(`tile ${tiles[i]}`, box)),
    ...placedStoresOf(layout, state, measure).map((store) => thing(store.id, store)),
    ...layout.switches.map((box) => thing(box.id, box)),
    ...(layout.witness ? [thing('witness', layout.witness)] : []),
    ...layout.zones.flatMap(({ zone, label }) => (label ? thing(zone.site!.id, label) : [])),
    ...layout.gaps.flatMap((_, i) =>
      crossingsOf(i, flowsIn(i), layout, scene).map(({ label }) => thing(`label of ${label.part.id}`, label)),
    ),
    ...groupsIn(layout).flatMap((group) => [
      ...(group.label ? [thing(`room ${group.group.room}`, group.label)] : []),
      ...[group.line.title, group.line.networks, group.line.witness].flatMap((label) =>
        label ? thing(`label "${label.text}"`, label) : [],
      ),
      ...spareLanesOf({ group, layout, scene }, [])
        .flatMap(({ labels, ends }) => [...labels, ...ends])
        .map((label) => thing(`label of ${label.part.id}`, label)),
    ]),
    ...drawn.hosts.flatMap(({ box, seats }) => [
      thing(box.id, box),
      ...seats.map((seat) =>
        thing(seat.occupant.tile.kind === 'tile' ? seat.occupant.tile.id : 'outline', seat, box.id),
      ),
    ]),
    ...drawn.arrays.flatMap(({ box, labels, disks }) => {
      // The belt of a pool lies across its servers.
      const servers = groupsIn(layout).flatMap(({ belt, group }) => (belt === box ? group.hosts : []));
      return [
        thing(box.id, box, ...servers),
        ...labels.map((label) => thing(`label of ${label.part.id}`, label, box.id, ...servers)),
        ...disks.map((disk) => thing(disk.disk.id, disk, box.id)),
      ];
    }),
  ];
};

const isInside = (inner: Box, outer: Box): boolean =>
  inner.x >= outer.x - 0.5 &&
  inner.y >= outer.y - 0.5 &&
  rightOf(inner) <= rightOf(outer) + 0.5 &&
  bottomOf(inner) <= bottomOf(outer) + 0.5;

const overlapsAmong = (things: readonly Thing[], size: Size): string[] =>
  things.flatMap((a, i) => [
    ...(a.w > 0 && isInside(a, { x: 0, y: 0, ...size }) ? [] : [`${a.name} is outside of the picture`]),
    ...things
      .slice(i + 1)
      .filter((b) => overlaps(a, b) && !a.within.includes(b.name) && !b.within.includes(a.name))
      .map((b) => `${a.name} overlaps ${b.name}`),
  ]);

const holesIn = ({ box, seats, row }: DrawnHost): string[] => {
  const body = bodyOf(row, box);
  const bottoms = [body.y, ...seats.map((seat) => bottomOf(seat) + (seat.isSquare ? 0 : ROW_GAP))];
  return seats.flatMap((seat) => {
    if (!isInside(seat, body)) return `${seat.occupant.tile.name} is outside of ${row.name}`;
    return bottoms.some((y) => Math.abs(y - seat.y) < 0.5) ? [] : `${row.name} has a hole`;
  });
};

/** Returns the names of the things that a wire or pile at `id` may touch: the row that stands for it, and its host. */
const ownersOf = (id: string, { hosts }: Drawn, things: readonly Thing[]): string[] => {
  const seat = hosts
    .flatMap(({ seats }) => seats)
    .find(({ sharers }) => sharers.some(({ tile }) => tile.id === id));
  const name = seat?.occupant.tile.id ?? id;
  return [
    name,
    `label of ${name}`,
    ...things.filter((it) => it.name === name).flatMap(({ within }) => within),
  ];
};

const legsOf = (points: readonly Point[]): Box[] =>
  points.slice(1).map((b, i) => {
    const a = points[i];
    return {
      x: Math.min(a.x, b.x) - 1,
      y: Math.min(a.y, b.y) - 1,
      w: Math.abs(a.x - b.x) + 2,
      h: Math.abs(a.y - b.y) + 2,
    };
  });

const strayWires = ({ wires }: FlowMarks, drawn: Drawn, things: readonly Thing[]): string[] =>
  wires.flatMap(({ points, tile, to }) => {
    if (to === undefined) return [];
    const allowed = [`tile ${tile}`, ...ownersOf(to, drawn, things)];
    const legs = legsOf(points);
    return things
      .filter((it) => !allowed.includes(it.name) && legs.some((leg) => overlaps(leg, it)))
      .map(({ name }) => `the wire to ${to} touches ${name}`);
  });

const strayPiles = (
  { piles }: FlowMarks,
  drawn: Drawn,
  things: readonly Thing[],
  isKnown: (tile: string) => boolean,
): string[] =>
  piles.flatMap(({ of, dots }) => {
    if (things.some(({ name }) => name === `tile ${of}`))
      return isKnown(of) ? `the pile of "${of}" has no bay` : [];
    const [name] = ownersOf(of, drawn, things);
    const seat = drawn.hosts
      .flatMap(({ seats }) => seats)
      .find(({ occupant: { tile } }) => tile.kind === 'tile' && tile.id === name);
    const named =
      drawn.arrays.find(({ box }) => box.id === of)?.box.label ?? things.find((it) => it.name === name)!;
    const isInBay = dots.length > 0 && dots.every((dot) => contains({ ...named, w: BAY + 3 }, dot));
    return isInBay && !seat?.isSquare && drawn.piled.includes(of) ? [] : `the pile at ${of} is not in a bay`;
  });

/** In a narrower picture, a host has room for a name, but not always for the count beside it. */
const PHONE = 390;

/** An awaited machine has a row with its name, its state and its countdown, or it is counted in the "+2" of such a row. */
const lostDetails = ({ hosts, layout }: Drawn, awaited: readonly string[]): string[] =>
  hosts.flatMap(({ seats }) =>
    seats.flatMap(({ occupant: { tile }, texts, sharers, w }) => {
      const isCounted = seats.some((seat) => seat.sharers.some((one) => one.tile === tile));
      if (tile.kind !== 'tile' || !awaited.includes(tile.id) || isCounted) return [];
      if (!texts) return `${tile.name} is awaited, but has no name`;
      const { name, look } = tile;
      const title = sharers.length > 0 ? `${name} +${sharers.length}` : name;
      const isCut = layout.w >= PHONE && measure(texts.title, true) > w - texts.bay - WIDTHS.padding;
      const lacks = [
        (!title.endsWith(texts.title) || isCut) && 'name',
        look.tone !== 'ok' && texts.word !== look.word && 'state',
        look.left && ![look.left, look.briefLeft].includes(texts.left) && 'countdown',
      ];
      return lacks.flatMap((lack) => (lack ? `${name} is awaited, but loses its ${lack}` : []));
    }),
  );

/** No red pile lies at a healthy part, and no machine of a lost site stands in another one before it has started there. */
const redOnHealthy = (
  { piles }: FlowMarks,
  { hosts }: Drawn,
  scene: MapScene,
  { tables }: DatacenterState,
): string[] => {
  const healthy = scene.frames.flatMap(partsIn).filter(({ state }) => state === 'fine');
  const isLost = (host: HostId) => tables.sites.get(tables.hosts.get(host)!.site!)?.down === true;
  return [
    ...piles.flatMap(({ of, tone }) =>
      tone === 'error' && healthy.some(({ id }) => id === of) ? `the healthy ${of} has a red pile` : [],
    ),
    ...hosts.flatMap(({ row }) =>
      row.tiles
        .filter((tile) => tile.kind === 'tile' && tile.look.tone === 'error')
        .filter(({ id }) => isLost(tables.vms.get(id)!.lastHost) && !isLost(row.id))
        .map(({ name }) => `${name} is red in the healthy ${row.name}`),
    ),
  ];
};

/** Memory flows between its machine and its array, past all other machines, and each step of a quick migration has a label. */
const strayMemory = (drawn: Drawn): string[] =>
  transfersIn(drawn).flatMap((placed) => {
    const { vm, step, way, array, lun } = placed.transfer;
    const wires = memoryMarks(placed, drawn.layout).wires!;
    const own = wires.find((wire) => wire.step === step)?.points;
    if (!own) return `the step "${step}" of ${vm} has no wire`;
    const seats = drawn.hosts.flatMap((host) => host.seats);
    const touches = (box: Box, { x, y }: Point) => overlaps(box, { x: x - 1, y: y - 1, w: 2, h: 2 });
    const { seat, host } = (step === 'down' ? placed.from : placed.to)!;
    const isOwn = (one: MachineSeat) => [one.occupant, ...one.sharers].some(({ tile }) => tile.id === vm);
    const isAtMachine = touches(seat ?? host, step === 'down' ? own[0] : own.at(-1)!);
    const stores = drawn.arrays.filter(({ box }) => box.id === array);
    const isAtArray = stores.some(({ box }) =>
      touches({ ...box, y: box.y - TARGET, h: box.h + TARGET }, step === 'down' ? own.at(-1)! : own[0]),
    );
    // Labels are left out only from a row that is full of icons.
    const hasLabel = stores.some(
      ({ labels: [, ...notes] }) =>
        notes.some(({ part }) => part.id === lun || part.id.includes(`.${step}`)) ||
        (notes.length > 1 && notes.every(({ text }) => text === '')),
    );
    const crossed = seats.filter(
      (one) => !isOwn(one) && wires.some(({ points }) => legsOf(points).some((leg) => overlaps(leg, one))),
    );
    return [
      ...(isAtMachine || step === 'handover' ? [] : [`the memory of ${vm} misses its machine`]),
      ...(way === 'live' || isAtArray ? [] : [`the memory of ${vm} misses its array`]),
      ...(way === 'live' || hasLabel ? [] : [`the step "${step}" of ${vm} has no label`]),
      ...crossed.map(({ occupant }) => `the memory of ${vm} crosses ${occupant.tile.name}`),
    ];
  });

/** No label is narrower than its text. Only a name that is longer than a computer's may end in an ellipsis. */
const cutLabels = (drawn: Drawn, scene: MapScene, state: DatacenterState): string[] => {
  const { layout, arrays } = drawn;
  const labels = [
    ...arrays.flatMap((array) => array.labels),
    ...groupsIn(layout).flatMap((group) =>
      spareLanesOf({ group, layout, scene }, []).flatMap((lane) => lane.labels),
    ),
  ];
  const stores = placedStoresOf(layout, state, measure);
  const unplaced = (scene.stores ?? []).filter(({ id }) => !stores.some(({ ids }) => ids.includes(id)));
  const isMixed = ({ ids }: PlacedStore) => new Set(ids.map((id) => storeItemOf(id, state)!.fate)).size > 1;
  return [
    ...labels.flatMap(({ text, part, w }) =>
      text.length <= 15 && widthOf(text, part, scene) > w + 0.5 ? `"${text}" is cut` : [],
    ),
    ...stores.flatMap((it) =>
      storeWidthOf(it, it.caption, measure) > it.w + 0.5 ? `${it.label} is cut` : [],
    ),
    ...stores.filter(isMixed).map(({ label }) => `different fates are merged: ${label}`),
    ...unplaced.map(({ id }) => `${id} is not drawn`),
  ];
};

/** An audience never sees half a name. */
const cutNames = ({ hosts }: Drawn): string[] =>
  hosts.flatMap(({ seats }) =>
    seats.flatMap(({ texts, w }) =>
      texts && measure(texts.title, true) > w - texts.bay - WIDTHS.padding ? `"${texts.title}" is cut` : [],
    ),
  );

/** Every machine has a seat, or its host counts its machines. */
const unseated = ({ hosts }: Drawn): string[] =>
  hosts.flatMap(({ row, seats, notes }) =>
    seats.length < row.tiles.length && !notes.some(({ text }) => /^\d+ (machine|replica|VM)/.test(text))
      ? `${row.name} lacks machines`
      : [],
  );

/** `overlay` has the labels that lie over the picture. */
type Instant = {
  state: DatacenterState;
  services: readonly UsedService[];
  scene: MapScene;
  rows: readonly NodeRow[];
  layout: PictureLayout;
  overlay?: readonly (Box & { text: string })[];
};

/** Draws an instant, and returns the rules that it breaks. */
export const geometryFaultsOf = ({
  state,
  services,
  scene,
  rows,
  layout,
  overlay = [],
}: Instant): string[] => {
  const disks = [
    ...new Map(scene.frames.flatMap(({ places }) => places.disks).map((it) => [it.id, it])).values(),
  ].flatMap((disk) => diskRowOf(disk, state));
  const tiles = serviceTilesOf(services, state, {
    count: layout.tiles.length,
    isPlain: scene.detail !== undefined,
  });
  const shown = hostBoxesIn(layout).map(({ id }) => id);
  const flow = atDeadHosts(flowOf(state, tiles, shown), new Map(scene.detail ? onDeadHosts(rows) : []));
  const work = { flow, tiles: tiles.map(({ key }) => key), awaited: awaitedIn(flow, layout) };
  const drawn = drawnOf({ scene, layout, rows, disks, clock: String, notesIn: memoryLabels, work });
  const marks = flowMarksOf(drawn, work, placedStoresOf(layout, state, measure));
  const things = [
    ...thingsIn(drawn, scene, work.tiles, state),
    ...overlay.map(({ text, x, y, w, h }) => ({
      x,
      y,
      w,
      h,
      name: `"${text}"`,
      within: text.includes('writers') ? drawn.arrays.map(({ box }) => box.id) : [],
    })),
  ];
  // The stage may leave out the host at which work waits.
  const isKnown = (key: string) =>
    flow.ways.every(
      ({ tile, piled, vm, to }) =>
        tile !== key ||
        piled === 0 ||
        (to !== null &&
          rows.some(({ tiles: all }) => all.some(({ id, kind }) => id === vm && kind === 'tile'))),
    );
  return [
    ...overlapsAmong(things, { w: layout.w, h: layout.h }),
    ...drawn.hosts.flatMap(holesIn),
    ...unseated(drawn),
    ...cutLabels(drawn, scene, state),
    ...(scene.detail ? cutNames(drawn) : lostDetails(drawn, work.awaited)),
    ...redOnHealthy(marks, drawn, scene, state),
    ...strayMemory(drawn),
    ...strayWires(marks, drawn, things),
    ...strayPiles(marks, drawn, things, isKnown),
  ];
};

/** Returns a function that draws an instant at any size, or null if the datacenter is a heat map. */
export const mapOf = (state: DatacenterState, services: readonly UsedService[]) => {
  const { frames: all, heat } = topologyOf(state.tables, null);
  if (heat || all.length === 0) return null;
  const frames = all
    .map((frame, i) => placesOf(state, frame, i === 0))
    .map((places) => ({ places, parts: picturePartsOf(state, places) }));
  const scene: MapScene = {
    frames,
    selected: null,
    shown: [],
    pinned: [],
    measure,
    stores: rowPlacesIn(state),
  };
  const structure = structureOf(scene, { services: services.length || null, disks: 'ifRoom' });
  const rows = frames.flatMap(({ places }) => nodeRowsOf(state, places));
  const faultsAt = (size: Size): string[] =>
    geometryFaultsOf({ state, services, scene, rows, layout: pictureLayoutOf(structure, size, FULL) });
  return { structure, faultsAt };
};
