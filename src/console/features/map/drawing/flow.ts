/** Lays the flow of work, the heartbeats and moving memory over the drawn hosts and arrays. */
import { heartbeatSigns } from '../../../view-models/flow/cluster-marks.ts';
import { joinMarks, type FlowMarks } from '../../../view-models/flow/marks.ts';
import { memoryMarks } from '../../../view-models/flow/memory-marks.ts';
import { flowPlacesOf, type PlacedMachine } from '../../../view-models/flow/places.ts';
import { workMarks } from '../../../view-models/flow/work-marks.ts';
import { centerOf, type Point } from '../../../view-models/layout/geometry.ts';
import type { MoveAnimation } from '../trips.ts';
import type { Drawn, PictureWork } from './drawn.ts';
import type { DrawnHost } from './hosts.ts';
import { transfersIn } from './memory.ts';
import { restoreMarksOf } from './restores.ts';
import type { PlacedStore } from './stores.ts';

const machinesIn = ({ box, seats }: DrawnHost): PlacedMachine[] =>
  [...seats.filter(({ isSquare }) => isSquare), ...seats.filter(({ isSquare }) => !isSquare)].flatMap(
    (seat) =>
      [seat.occupant, ...seat.sharers]
        .filter(({ tile }) => tile.kind === 'tile')
        .map(({ tile }) => ({
          id: tile.id,
          host: box.id,
          row: seat.isSquare ? null : seat,
          bay: seat.texts?.bay,
        })),
  );

/** `work` is null for a picture without services. */
export const flowMarksOf = (
  drawn: Drawn,
  work: PictureWork | null,
  stores: readonly PlacedStore[],
): FlowMarks => {
  const { layout, hosts } = drawn;
  return joinMarks([
    ...(work ? [workMarks(work.flow, work.tiles, flowPlacesOf(layout, hosts.flatMap(machinesIn)))] : []),
    ...(work ? [{ signs: heartbeatSigns(work.flow.beats, layout) }] : []),
    ...transfersIn(drawn).map((placed) => memoryMarks(placed, layout)),
    ...restoreMarksOf(drawn, stores),
  ]);
};

/** Returns the offset from a machine or disk back to the place that it has left. */
export const wayBackIn = ({ hosts, arrays }: Drawn, { id, from }: MoveAnimation): Point | undefined => {
  const origin = hosts.find(({ box }) => box.id === from);
  if (!origin) return undefined;
  const disk = arrays.flatMap(({ disks }) => disks).find((one) => one.disk.id === id);
  // The disk of a quick migration takes its own way.
  if (disk) return disk.disk.transfer ? undefined : { x: centerOf(origin.box) - centerOf(disk), y: 0 };
  const seat = hosts
    .flatMap(({ seats }) => seats)
    .find(({ occupant: { tile } }) => tile.id === id && tile.kind === 'tile');
  const start = origin.seats.find(({ occupant }) => occupant.tile.id === id) ?? origin.box.body;
  return seat && { x: start.x - seat.x, y: start.y - seat.y };
};
