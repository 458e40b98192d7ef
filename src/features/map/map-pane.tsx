/** The Map below its band: the votes and tools, the picture, and the layers below it. */
import { useState } from 'react';
import { WhereTimeGoes } from '../../explain/where-time-goes.tsx';
import { formatQuantity } from '../../format/format.ts';
import type { Action } from '../../ui/action.ts';
import { MenuButton } from '../../ui/menu.tsx';
import { ToolButton } from '../../ui/tool-button.tsx';
import { DetailsLine } from './details-line.tsx';
import { FrameHead } from './frame-head.tsx';
import { HeatMap } from './heat-map.tsx';
import { layersWithRoom } from './layout.ts';
import { Picture } from './picture.tsx';
import type { Places } from './places.ts';
import { partsIn, sceneOf } from './scene.ts';
import { Stage, type StageHandlers } from './stage.tsx';
import { PointingContext } from './thing.tsx';
import { countHosts, isShared } from '../../explain/picture/topology.ts';
import { useFullScreen } from './use-full-screen.ts';
import { useLayers } from './use-layers.ts';
import { usePane } from './use-pane.ts';
import { usePlaces } from './use-places.ts';
import './map.css';

const vmsIn = ({ vms }: Places): string[] => vms.flat().map(({ id }) => id);
const storageIn = ({ arrays, unowned, disks }: Places): string[] => [
  ...arrays,
  ...unowned,
  ...disks.flat().map(({ id }) => id),
];

type MapPaneProps = StageHandlers & {
  selected: string | null;
  partActions: readonly Action[];
  /** It shows a copy of the datacenter in a dialog, where nothing can be done to it. */
  isWatched?: boolean;
};

export function MapPane({
  isWatched = false,
  selected,
  onSelect,
  onMenu,
  partActions,
  ...handlers
}: MapPaneProps) {
  const [anchor, setAnchor] = useState<string | null>(null);
  if (selected !== anchor && (selected === null || !isShared(selected))) setAnchor(selected);
  const { topology, framed } = usePlaces(selected, anchor);
  const places = framed.map((one) => one.places);
  const { frames, heat, zoomed } = topology;
  const { ref, pane } = usePane();
  const [isFull, setFull] = useFullScreen();
  const storage = places.flatMap(storageIn);
  const part = framed.flatMap(partsIn).find(({ id }) => id === selected);
  const { layers, actions } = useLayers({
    heat,
    withRoom: pane === null || heat ? {} : layersWithRoom(framed, pane),
    needsDisks: selected !== null && storage.includes(selected) && part?.isForward !== true,
  });
  // Without an object, the line of details explains actions.
  const isHint = selected === null || selected.startsWith('cluster:');
  const scenes = framed.map((frame) => sceneOf(frame, layers, selected));
  return (
    <div className="map">
      {isFull && (
        <div className="ui-visually-hidden">
          <h1>Map in full screen</h1>
          <h2>Hosts and virtual machines</h2>
        </div>
      )}
      <div className="map-head">
        <PointingContext value={{ selected, stop: null, drag: null }}>
          {frames.length === 1 ? (
            <FrameHead frame={frames[0]} />
          ) : (
            <p className="map-frame-head ui-muted">{formatQuantity(countHosts(frames), 'host')}</p>
          )}
        </PointingContext>
        {zoomed && (
          <ToolButton
            action={{ id: 'all', label: 'Show all hosts', icon: 'map', run: () => onSelect(null) }}
          />
        )}
        <MenuButton label="Layers" icon="eye" actions={actions} />
        {!isWatched && (
          <ToolButton
            action={{
              id: 'full',
              label: isFull ? 'Exit full screen' : 'Full screen',
              icon: 'screen',
              run: () => setFull(!isFull),
            }}
          />
        )}
        <a className="ui-manual" href="manual/?view=Map" target="_blank" aria-label="Manual" title="Manual" />
      </div>
      <div className="map-pane" ref={ref}>
        {pane && (
          <Stage
            {...handlers}
            ids={[
              ...frames.flatMap(({ hosts }) => hosts),
              ...places.flatMap(vmsIn),
              ...(layers.disks ? storage : []),
              ...scenes.flatMap(partsIn).map(({ id }) => id),
            ]}
            selected={selected}
            // In one cluster of many, clearing the selection stays in that cluster.
            onSelect={(id) => onSelect(id ?? (zoomed ? frames[0].cluster : null))}
            onMenu={(id, at) => {
              if (!heat) onSelect(id);
              onMenu(id, at);
            }}
          >
            {heat && <HeatMap frames={frames} pane={pane} small={false} />}
            <Picture scenes={scenes} pane={pane} small={false} />
          </Stage>
        )}
      </div>
      {layers.details && !(isWatched && isHint) && (
        <DetailsLine selected={selected} heat={heat} part={part} actions={partActions} />
      )}
      {layers.times && (
        <div className="map-times">
          <WhereTimeGoes />
        </div>
      )}
    </div>
  );
}
