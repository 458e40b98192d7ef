/** The parts of the Map that can be shown or hidden. Until the user chooses, each is shown where there is room for it. */
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { Action } from '../../ui/action.ts';
import { useStored } from '../../ui/stored.ts';
import { useMedia } from '../../ui/use-media.ts';

const LAYERS = [
  { id: 'disks', label: 'Disks' },
  { id: 'networks', label: 'Heartbeat networks' },
  { id: 'times', label: 'Where the time goes' },
  { id: 'details', label: 'Details of the selection' },
] as const;

type Layers = Record<(typeof LAYERS)[number]['id'], boolean>;

const isChoice = (value: unknown): value is Partial<Layers> =>
  typeof value === 'object' &&
  value !== null &&
  Object.values(value).every((one) => typeof one === 'boolean');

/** A cluster that has stopped no longer keeps track of its networks, so those that are down count by themselves. */
export const hasNetworkTrouble = ({ tables: { clusters, networks } }: DatacenterState): boolean =>
  [...clusters.values()].some(
    (cluster) =>
      cluster.networkTroubles.length > 0 ||
      cluster.networks.some((id) => networks.get(id)?.down && networks.get(id)?.role !== 0),
  );

type LayersInput = {
  heat: boolean;
  hasRoomForDisks: boolean;
  /** A disk or an array is selected, which would otherwise not be seen. */
  needsDisks: boolean;
  /** A cluster network is down or cut, which is what the user wants to see. */
  needsNetworks: boolean;
};

export const useLayers = ({ heat, hasRoomForDisks, needsDisks, needsNetworks }: LayersInput) => {
  const [chosen, choose] = useStored<Partial<Layers>>('map.layers', {}, isChoice);
  const isLow = useMedia('(max-height: 559px)');
  const isHigh = useMedia('(min-height: 900px)');
  const layers: Layers = {
    networks: needsNetworks,
    times: isHigh,
    details: !isLow,
    ...chosen,
    disks: needsDisks || (chosen.disks ?? hasRoomForDisks),
  };
  const whyFixed = (id: keyof Layers) => {
    if (heat && (id === 'disks' || id === 'networks')) return 'Select a cluster to see this layer.';
    return id === 'disks' && needsDisks ? 'Disks are shown while a disk or an array is selected.' : undefined;
  };
  const actions = LAYERS.map(({ id, label }): Action => ({
    id,
    label,
    checked: layers[id],
    disabled: whyFixed(id),
    run: () => choose({ ...chosen, [id]: !layers[id] }),
  }));
  return { layers, actions };
};
