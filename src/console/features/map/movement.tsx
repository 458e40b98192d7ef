/** Everything that moves over the Map: work, heartbeats, memory, and machines on their way to another host. */
import { FlowLayer } from '../../components/work-flow/flow-layer.tsx';
import { flowMarksOf, wayBackIn } from './drawing/flow.ts';
import type { Drawn, PictureWork } from './drawing/drawn.ts';
import { MovingDisks } from './moving-disks.tsx';
import type { MapScene } from './scene.ts';
import { Travel } from './travel.tsx';
import { travelersIn } from './trips.ts';

export function Movement({
  drawn,
  scene,
  work,
}: {
  drawn: Drawn;
  scene: MapScene;
  work: PictureWork | null;
}) {
  const marks = flowMarksOf(drawn, work?.flow ?? null, work?.tiles ?? []);
  return (
    <>
      {(work || marks.wires.length > 0) && <FlowLayer marks={marks} />}
      <MovingDisks drawn={drawn} />
      <Travel
        travelers={scene.frames.flatMap(({ places }) => travelersIn(places))}
        wayBack={(trip) => wayBackIn(drawn, trip)}
      />
    </>
  );
}
