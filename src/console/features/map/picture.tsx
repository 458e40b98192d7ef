/** Draws up to 16 hosts in the places that the layout gives them. It handles no input. */
import { useEffect, useMemo, useRef, type ReactNode } from 'react';
import { useClockText } from '../../store/clock.ts';
import { useStableValue } from '../../store/hooks.tsx';
import { stableRows } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { Part } from '../../ui/loading/part.tsx';
import { arraysIn, hostBoxesIn, type PictureLayout } from '../../view-models/layout/layout.ts';
import { diskRowOf } from './disk-rows.ts';
import { drawnOf, type PictureWork } from './drawing/drawn.ts';
import { MoreMissing, useMore } from './lazy-parts.tsx';
import { nodeRowsOf, type NodeRow } from './node-rows.ts';
import { WitnessMark } from './quiet-line.tsx';
import { frameOf, inAllFrames, type MapScene } from './scene.ts';
import { variables } from './thing.tsx';
import { Switches, Zone } from './zone.tsx';
import { Zoomed } from './zoomed.tsx';
import './picture.css';
import './node.css';
import './tile.css';
import './parts.css';
import './ruins.css';

export const useNodeRows = ({ frames }: MapScene): readonly NodeRow[] => {
  const places = useStableValue(frames.map((frame) => frame.places));
  return useDerived(
    useMemo(() => stableRows((state) => places.flatMap((one) => nodeRowsOf(state, one))), [places]),
  );
};

/** Returns the disks that the picture draws: all of them if the layout has room, and otherwise those with a label. */
const useDiskRows = (layout: PictureLayout, { frames, selected }: MapScene) => {
  const hasAll = arraysIn(layout).some(({ disks }) => disks !== null);
  const named = [selected, ...inAllFrames(frames, ({ luns }) => luns).map(({ id }) => id)];
  const all = new Map(frames.flatMap(({ places }) => places.disks).map((disk) => [disk.id, disk]));
  const places = useStableValue([...all.values()].filter(({ id }) => hasAll || named.includes(id)));
  return useDerived(
    useMemo(() => stableRows((state) => places.flatMap((one) => diskRowOf(one, state))), [places]),
  );
};

const isBusy = ({ tiles }: NodeRow): boolean =>
  tiles.some((tile) => tile.kind === 'tile' && tile.look.tone === 'busy');

const hasIncident = ({ tiles }: NodeRow): boolean =>
  tiles.some((tile) => tile.kind === 'tile' && ['error', 'busy', 'good'].includes(tile.look.tone));

type PictureProps = {
  scene: MapScene;
  layout: PictureLayout;
  rows: readonly NodeRow[];
  zoom: number;
  work?: PictureWork | null;
  /** The picture is that of Risks, in which nothing moves. */
  isMarked?: boolean;
  /** The speed at which a story plays. */
  speed?: number | undefined;
  /** The row of services, and whatever else lies over the picture. */
  children?: ReactNode;
};

export function Picture({
  scene,
  layout,
  rows,
  zoom,
  work = null,
  isMarked = false,
  speed,
  children,
}: PictureProps) {
  const more = useMore();
  const clock = useClockText();
  const disks = useDiskRows(layout, scene);
  const drawn = drawnOf({ scene, layout, rows, disks, work, clock, notesIn: more?.memoryLabels });

  // A picture that is taller than its pane scrolls to the first host with a busy virtual machine.
  const ref = useRef<HTMLDivElement>(null);
  const busy = rows.find(isBusy)?.id;
  useEffect(() => {
    const stage = ref.current!.closest('.map-stage');
    if (busy && stage && stage.scrollHeight > stage.parentElement!.clientHeight)
      stage.querySelector(`[data-host="${busy}"]`)?.scrollIntoView({ block: 'nearest' });
  }, [busy]);

  const witness = layout.witness && frameOf(layout.witness.of, scene).parts.witness;
  const needsMore =
    layout.gaps.length > 0 || Boolean(scene.stores?.length) || hostBoxesIn(layout).some(({ pool }) => pool);
  return (
    <div ref={ref} style={variables({ '--street': `${layout.measures.street}px` })}>
      <Zoomed size={layout} zoom={zoom} className={rows.some(hasIncident) && 'map-incident'}>
        {children}
        <Switches layout={layout} scene={scene} piled={drawn.piled} />
        {layout.zones.map((zone) => (
          <Zone key={zone.zone.groups[0].hosts[0]} zone={zone} drawn={drawn} scene={scene} />
        ))}
        {more &&
          layout.gaps.map((_, gap) => <more.Between key={gap} gap={gap} layout={layout} scene={scene} />)}
        {more && <more.Stores layout={layout} measure={scene.measure} />}
        {layout.witness && witness && <WitnessMark label={layout.witness} part={witness} isUpright />}
        {more && !isMarked && <more.Movement drawn={drawn} scene={scene} work={work} speed={speed} />}
      </Zoomed>
      {!more && needsMore && (
        <Part name="The picture" look="line" loading={null}>
          <MoreMissing />
        </Part>
      )}
    </div>
  );
}
