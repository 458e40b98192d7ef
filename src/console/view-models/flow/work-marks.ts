/**
 * Routes the flow of work. Work that flows takes the gray work lane to a host. Work that waits takes the waiting lane and
 * a street, and ends in a pile in the bay of its cause.
 */
import { sumOf } from '../../../lib/format/numbers.ts';
import { bottomOf, rightOf, type Box, type Point } from '../layout/geometry.ts';
import { DOT, PILE, type Flow, type WorkPath } from './flow.ts';
import { spaced, type FlowMarks, type FlowWire, type WorkPile } from './marks.ts';
import type { FlowPlaces, Stop } from './places.ts';

/** The distance between the dots of a pile. */
const PITCH = 5.6;
const PILE_COLUMNS = 4;
/** The height of a wire's end above the bottom of its bay. */
const FLOOR = 4;

/** The places of a pile's dots, counted from the bottom right corner of its bay, in the order in which they fill. */
const HEAP = Array.from({ length: PILE_COLUMNS * 5 }, (_, i) => ({
  column: i % PILE_COLUMNS,
  row: Math.floor(i / PILE_COLUMNS),
})).toSorted((a, b) => a.column + a.row - b.column - b.row || a.row - b.row);

const heapIn = (bay: Box, count: number): Point[] =>
  HEAP.map(({ column, row }) => ({
    x: rightOf(bay) - FLOOR - column * PITCH,
    y: bottomOf(bay) - FLOOR - row * PITCH,
  }))
    .filter(({ x, y }) => x >= bay.x && y - PITCH / 2 >= bay.y - 1)
    .slice(0, count);

/** A pile under a tile has little height, and grows from the middle in two rows. */
const heapUnder = (port: Point, count: number): Point[] =>
  Array.from({ length: count }, (_, i) => {
    const step = Math.ceil(i / 2);
    return { x: port.x + ((i % 2 === 0 ? 1 : -1) * step * PITCH) / 2, y: port.y + (step % 2 === 0 ? 5 : 10) };
  });

/** `at` is the id of the stop. Both are undefined if the picture shows no place for the work to wait. */
type Routed = WorkPath & { port: Point; at: string | undefined; stop: Stop | undefined };

const routed = (way: WorkPath, port: Point, { stops }: FlowPlaces): Routed => {
  const at = way.tone === 'ok' ? undefined : [way.to, way.vm].find((id) => id !== null && stops.has(id));
  return { ...way, port, at: at ?? undefined, stop: at ? stops.get(at) : undefined };
};

/** A wire runs into its pile. Without one, it ends at the edge of its thing, which then keeps its icon. */
const throughStreet = ({ port, stop, piled }: Routed, { lanes }: FlowPlaces): Point[] => {
  const { bay, approach } = stop!;
  const end =
    piled > 0 ? { x: rightOf(bay) - FLOOR, y: bottomOf(bay) - FLOOR } : { x: bay.x, y: bay.y + bay.h / 2 };
  // The stop may belong to a layout below this one, whose waiting lane is another.
  const lane = [port.x, approach[0].x].map((x) => ({ x, y: lanes.waiting }));
  return [port, ...lane, ...approach.slice(1), { x: approach.at(-1)!.x, y: end.y }, end];
};

const alongLane = ({ port, vm }: Routed, { lanes, taps, hostOf }: FlowPlaces): Point[] => {
  const host = vm && hostOf.get(vm);
  const tap = taps.find(({ hosts }) => hosts.includes(host!));
  return [port, { x: port.x, y: lanes.working }, ...(tap?.points ?? [])];
};

const pilesOf = (ways: readonly Routed[]): WorkPile[] => {
  const piled = ways.filter((way) => way.piled > 0);
  // Two machines share a bay if one row stands for both.
  const groups = Map.groupBy(piled, ({ stop, tile }) => (stop ? `${stop.bay.x} ${stop.bay.y}` : tile));
  return Array.from(groups.values(), (all) => {
    const { at, tile, stop, port, tone } = all.find((way) => way.tone === 'error') ?? all[0];
    const count = Math.min(
      PILE.max,
      sumOf(all, (way) => way.piled),
    );
    return { of: at ?? tile, tone, dots: stop ? heapIn(stop.bay, count) : heapUnder(port, count) };
  });
};

/** Returns the work lane, its branch to each host, and the stem of each tile. */
const grayWires = ({ cut }: Flow, ways: readonly Routed[], places: FlowPlaces): FlowWire[] => {
  const { taps, ports, switches, lanes } = places;
  const wire = (points: Point[], isCut: boolean): FlowWire =>
    isCut ? { points, tone: 'error', look: 'cut' } : { points, tone: 'ok' };
  const branches = taps.map(({ hosts, points }) =>
    wire(
      points,
      hosts.every((id) => cut.includes(id)),
    ),
  );
  const ends = [...switches, ...ports.map(({ x }) => x), ...taps.map(({ points }) => points[0].x)];
  const lane = [Math.min(...ends), Math.max(...ends)].map((x) => ({ x, y: lanes.working }));
  const stems = ports.map((port): FlowWire => {
    const isUsed = ways.some((way) => way.port === port && way.tone !== 'error');
    return { points: [port, { x: port.x, y: lanes.working }], tone: 'ok', ...(!isUsed && { look: 'idle' }) };
  });
  return [
    ...stems,
    wire(
      lane,
      branches.every(({ look }) => look === 'cut'),
    ),
    ...branches,
  ];
};

/** Later tones are drawn over earlier ones. */
const ON_TOP: WorkPath['tone'][] = ['good', 'warning', 'error', 'chosen'];

/** The last tile stands for several services. Beside other red wires, it adds only piles, or its wires would tangle. */
const wiredAmong = (ways: readonly Routed[]): Routed[] => {
  const stopping = ways.filter(({ stop }) => stop !== undefined);
  const hasOthers = stopping.some(({ tile, tone }) => tile !== '' && tone === 'error');
  const isShared = ({ at }: Routed) => stopping.some((other) => other.tile !== '' && other.at === at);
  return stopping
    .filter((way) => way.tile !== '' || way.tone === 'chosen' || !hasOthers || isShared(way))
    .toSorted((a, b) => ON_TOP.indexOf(a.tone) - ON_TOP.indexOf(b.tone));
};

/** Shifting each route's dots by this fraction spreads them most evenly. */
const GOLDEN = 0.618;

/** `tiles` are the keys of the tiles, from left to right. */
export const workMarks = (flow: Flow, tiles: readonly string[], places: FlowPlaces): FlowMarks => {
  const ways = flow.ways.map((way) => routed(way, places.ports[tiles.indexOf(way.tile)], places));
  const piles = pilesOf(ways);
  if (places.taps.length === 0 || tiles.length === 0) return { wires: [], signs: [], piles };
  const wired = wiredAmong(ways);
  const signs = ways.flatMap((way, i) => {
    const isWired = wired.includes(way);
    if (!isWired && way.tone === 'error') return [];
    const points = isWired ? throughStreet(way, places) : alongLane(way, places);
    return spaced(way.dots, { kind: 'dot', tone: way.tone, points, periodMs: DOT.travelMs }, i * GOLDEN);
  });
  const colored = wired.map((way): FlowWire => ({
    points: throughStreet(way, places),
    tone: way.tone,
    tile: way.tile,
    to: way.at!,
  }));
  return { wires: [...grayWires(flow, ways, places), ...colored], signs: signs.slice(0, DOT.max), piles };
};
