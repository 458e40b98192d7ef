/** The line above the Map, where one is needed. It also offers Layers and Full screen to the menus of the window. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { ToolButton } from '../../ui/controls/tool-button.tsx';
import type { Action } from '../../ui/menus/action.ts';
import { MenuButton } from '../../ui/menus/menu.tsx';
import { countHosts, type Topology } from '../../view-models/picture/topology.ts';
import { useFullScreen } from './use-full-screen.ts';
import { FULL_SCREEN, LAYERS, useViewActions } from './view-actions.ts';

type HeadProps = { topology: Topology; isWatched: boolean; layers: readonly Action[]; onShowAll: () => void };

export function MapHead({ topology: { frames, heat, zoomed }, isWatched, layers, onShowAll }: HeadProps) {
  const [isFull, setFull] = useFullScreen();
  const fullScreen = {
    ...FULL_SCREEN,
    ...(isFull && { label: 'Exit full screen' }),
    run: () => setFull(!isFull),
  };
  useViewActions(isWatched, [{ ...LAYERS, items: layers }, fullScreen]);
  // Full screen and dialogs hide the menus, so the pane shows its own buttons.
  const hasTools = isFull || isWatched;
  const hasClusters = heat && frames.length > 1;
  return (
    <>
      {isFull && (
        <div className="ui-visually-hidden">
          <h1>Overview in full screen</h1>
          <h2>Hosts and virtual machines</h2>
        </div>
      )}
      {(hasClusters || zoomed || hasTools) && (
        <div className="map-head">
          <p className="ui-muted">
            {hasClusters && `${formatQuantity(countHosts(frames), 'host')}. Select one to see its cluster.`}
          </p>
          {zoomed && (
            <ToolButton action={{ id: 'all', label: 'Show all hosts', icon: 'map', run: onShowAll }} />
          )}
          {hasTools && <MenuButton label={LAYERS.label} icon={LAYERS.icon} actions={layers} />}
          {isFull && <ToolButton action={fullScreen} />}
        </div>
      )}
    </>
  );
}
