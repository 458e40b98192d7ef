/** The layers of the Map, which the user can show or hide. Parts that are broken or selected are always drawn. */
import type { Action } from '../../ui/menus/action.ts';
import { useStored } from '../../ui/stored.ts';
import type { MapFrame, MapScene } from './scene.ts';

const LAYERS = [
  { id: 'work', label: 'Flow of work' },
  { id: 'disks', label: 'Disks' },
  { id: 'networks', label: 'Networks' },
  { id: 'otherNetworks', label: 'Storage networks' },
  { id: 'servers', label: 'Domain controllers' },
  { id: 'backups', label: 'Backups' },
] as const;

/**
 * A layer is undefined until the user chooses. Then the flow of work is on, the disks are if they fit, the backups are
 * unless they are only assumed, and the rest is off.
 */
export type Layers = Partial<Record<(typeof LAYERS)[number]['id'], boolean>>;

const isChoice = (value: unknown): value is Layers =>
  typeof value === 'object' &&
  value !== null &&
  Object.values(value).every((one) => typeof one === 'boolean');

export const useLayers = () => useStored<Layers>('map.layers', {}, isChoice);

/** `drawn` says which of the layers that the user has not chosen are drawn. */
export const layerActions = (
  [chosen, choose]: ReturnType<typeof useLayers>,
  drawn: Layers,
  heat: boolean,
): Action[] =>
  LAYERS.map(({ id, label }) => {
    const checked = chosen[id] ?? drawn[id] ?? false;
    return {
      id,
      label,
      checked,
      disabled: heat && id !== 'work' ? 'Select a cluster to see this layer.' : undefined,
      run: () => choose({ ...chosen, [id]: !checked }),
    };
  });

/** Returns the healthy parts that the layers ask for. */
export const partsOfLayers = (
  layers: Layers,
  frames: readonly MapFrame[],
): Pick<MapScene, 'shown' | 'pinned'> => ({
  shown: layers.servers ? frames.flatMap(({ parts }) => parts.servers.map(({ id }) => id)) : [],
  pinned: frames
    .flatMap(({ parts }) => parts.switches)
    .flatMap(({ id, isPath }) => ((isPath ? layers.otherNetworks : layers.networks) ? id : [])),
});
