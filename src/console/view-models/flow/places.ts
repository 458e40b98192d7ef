/** Derives from a layout where wires begin and end. The Map and the stage pass the result to `workMarks`. */
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { bottomOf, centerOf, rightOf, type Box, type Point } from '../layout/geometry.ts';
import { arraysIn, hostBoxesIn, type PictureLayout, type Reachable } from '../layout/layout.ts';
import type { ServiceRowLayout } from '../layout/service-row.ts';
import { BAY } from '../layout/structure.ts';
import type { Flow } from './flow.ts';

/** A thing at which a wire can end. Its pile lies in the `bay`. */
export type Stop = { bay: Box; approach: Point[] };

/** A branch from the work lane to a host, or to the frame around several. */
export type Tap = { hosts: HostId[]; points: Point[] };

export type FlowPlaces = Pick<ServiceRowLayout, 'lanes'> & {
  /** The point at which the wires of each tile begin, in the order of the tiles. */
  ports: Point[];
  taps: Tap[];
  /** The x of the switches on the work lane. */
  switches: number[];
  stops: ReadonlyMap<string, Stop>;
  hostOf: ReadonlyMap<string, HostId>;
};

/** A drawn virtual machine. `row` is the named row that takes its wire, if it has one, and `bay` the width of its pile. */
export type PlacedMachine = { id: VmId; host: HostId; row: Box | null; bay?: number | undefined };

const stopAt = ({ x, y, h }: Box, { approach }: Reachable, w = BAY): Stop => ({
  bay: { x, y, w, h },
  approach,
});

/** The distance that a gray wire keeps from a street, so that it is not taken for the red wire in that street. */
const CLEARANCE = 11;

const portsOf = (tiles: readonly Box[], streets: readonly number[]): Point[] =>
  tiles.map((tile) => {
    const choices = [0, -12, 12, -24, 24].map((offset) => centerOf(tile) + offset);
    const free = choices.find((x) => streets.every((street) => Math.abs(street - x) >= CLEARANCE));
    return { x: free ?? choices[0], y: bottomOf(tile) };
  });

const tapsOf = (layout: PictureLayout): Tap[] => {
  const { zones, lanes, w, measures } = layout;
  const tap = (hosts: readonly { id: HostId }[], box: Box): Tap => {
    const ids = hosts.map(({ id }) => id);
    const isAtTop = box.y <= zones[0].box.y;
    // Whatever stands below something else is reached along the right margin.
    const x = isAtTop ? box.x + 0.55 * box.w : w - measures.margin / 2;
    const y = isAtTop ? box.y : box.y + 14;
    return {
      hosts: ids,
      points: [{ x, y: lanes.working }, { x, y }, ...(isAtTop ? [] : [{ x: rightOf(box), y }])],
    };
  };
  return zones.flatMap(({ zone, box, groups }) => {
    if (zone.site)
      return tap(
        groups.flatMap(({ hosts }) => hosts),
        box,
      );
    return groups.flatMap((group) =>
      group.isFramed || group.box.y > box.y
        ? tap(group.hosts, group.box)
        : group.hosts.map((host) => tap([host], host)),
    );
  });
};

export const flowPlacesOf = (layout: PictureLayout, machines: readonly PlacedMachine[]): FlowPlaces => {
  const hosts = new Map(hostBoxesIn(layout).map((host) => [host.id, host]));
  const streets = Array.from(hosts.values(), ({ approach }) => approach[0].x);
  return {
    lanes: layout.lanes,
    ports: portsOf(layout.tiles, streets),
    taps: tapsOf(layout),
    switches: layout.switches.map(({ x }) => x + BAY),
    stops: new Map<string, Stop>([
      ...layout.switches.map((box) => [box.id, stopAt(box, box)] as const),
      ...layout.zones.flatMap(({ zone, label }) =>
        label ? [[zone.site!.id, stopAt(label, label)] as const] : [],
      ),
      ...Array.from(
        hosts,
        ([id, box]) =>
          [id, stopAt({ x: box.x + 3, y: box.y + 2, w: BAY, h: box.body.y - box.y - 6 }, box)] as const,
      ),
      // Of the two belts of a pool in two sites, the first takes the wires.
      ...arraysIn(layout)
        .toReversed()
        .map((box) => [box.id, stopAt(box.label, box)] as const),
      ...machines.flatMap(({ id, host, row, bay }) =>
        row ? [[id, stopAt(row, hosts.get(host)!, bay)] as const] : [],
      ),
    ]),
    hostOf: new Map(machines.map(({ id, host }) => [id, host])),
  };
};

/** Returns the machines at which wires end, because the layout has no other place for their cause. They need a named row. */
export const awaitedIn = ({ ways }: Flow, layout: PictureLayout): string[] => {
  const { stops } = flowPlacesOf(layout, []);
  return ways.flatMap(({ tone, to, vm }) =>
    tone === 'ok' || to === null || stops.has(to) ? [] : (vm ?? to),
  );
};

/** The places of a picture that shows no single hosts, such as a heat map. Its piles stay under their tiles. */
export const tilePlacesOf = ({ tiles, lanes }: ServiceRowLayout): FlowPlaces => ({
  lanes,
  ports: portsOf(tiles, []),
  taps: [],
  switches: [],
  stops: new Map(),
  hostOf: new Map(),
});
