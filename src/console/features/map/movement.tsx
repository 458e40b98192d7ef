/** Everything that moves over the Map: work, heartbeats, memory, and machines on their way to another host. */
import { FlowLayer } from '../../components/work-flow/flow-layer.tsx';
import { flowMarksOf, wayBackIn } from './drawing/flow.ts';
import type { Drawn, PictureWork } from './drawing/drawn.ts';
import { MovingDisks } from './moving-disks.tsx';
import type { MapScene } from './scene.ts';
import { Travel } from './travel.tsx';
import { travelersIn } from './trips.ts';
import { usePlacedStores } from './stores.tsx';

/** `speed` is that of a story. Its store has no clock, by which a machine could travel. */
type MovementProps = { drawn: Drawn; scene: MapScene; work: PictureWork | null; speed: number | undefined };

export function Movement({ drawn, scene, work, speed }: MovementProps) {
  const marks = flowMarksOf(drawn, work, usePlacedStores(drawn.layout, scene.measure));
  return (
    <>
      {(work || marks.wires.length > 0) && <FlowLayer marks={marks} speed={speed} />}
      <MovingDisks drawn={drawn} />
      {speed === undefined && (
        <Travel
          travelers={scene.frames.flatMap(({ places }) => travelersIn(places))}
          wayBack={(trip) => wayBackIn(drawn, trip)}
        />
      )}
    </>
  );
}
