/** Routes a violet wire from each backup store to the machine that it is restoring. */
import { spaced, type FlowMarks } from '../../../view-models/flow/marks.ts';
import { bottomOf, rightOf, type Box, type Point } from '../../../view-models/layout/geometry.ts';
import { type HostBox, type PictureLayout } from '../../../view-models/layout/layout.ts';
import type { Drawn } from './drawn.ts';
import type { PlacedStore } from './stores.ts';

const SQUARES = { count: 8, periodMs: 4_000 };
/** The distance that the wire keeps from the boxes that it passes, and from the right end of its store. */
const OFFSET = { box: 4, store: 24 };

/** The wire runs along the bottom of the picture and up the right wall of the machine's zone, where nothing else stands. */
const routeOf = (store: PlacedStore, host: HostBox, seat: Box, layout: PictureLayout): Point[] => {
  const { zone, box } = layout.zones.find(({ groups }) => groups.some(({ hosts }) => hosts.includes(host)))!;
  const isOutside = store.place === 'outside';
  const start = { x: rightOf(store) - OFFSET.store, y: isOutside ? store.y : bottomOf(store) };
  const lane = start.y + (isOutside ? -OFFSET.box : OFFSET.box);
  const wall = rightOf(box) + (zone.site ? -OFFSET.box : OFFSET.box);
  const [beside, below] = [rightOf(host) + OFFSET.box, bottomOf(host) + OFFSET.box];
  const y = seat.y + seat.h / 2;
  return [
    start,
    { x: start.x, y: lane },
    { x: wall, y: lane },
    ...(wall - beside > OFFSET.box
      ? [
          { x: wall, y: below },
          { x: beside, y: below },
          { x: beside, y },
        ]
      : [{ x: wall, y }]),
    { x: rightOf(seat), y },
  ];
};

export const restoreMarksOf = (
  { hosts, layout }: Drawn,
  stores: readonly PlacedStore[],
): Partial<FlowMarks>[] =>
  hosts.flatMap(({ box, seats }) =>
    seats.flatMap((seat) => {
      const { tile } = seat.occupant;
      const store = tile.kind === 'tile' && stores.find(({ ids }) => ids.includes(tile.look.store!));
      if (!store) return [];
      const points = routeOf(store, box, seat, layout);
      return {
        wires: [{ points, tone: 'busy', step: 'restore' }],
        signs: spaced(SQUARES.count, { kind: 'square', tone: 'busy', points, periodMs: SQUARES.periodMs }),
      };
    }),
  );
