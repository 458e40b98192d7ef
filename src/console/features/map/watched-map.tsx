/** A read-only Map of the enclosing store. Objects can be selected, but have no actions. */
import { useState } from 'react';
import { topologyOf } from '../../view-models/picture/topology.ts';
import { useOpeningState } from '../../store/hooks.tsx';
import { MapPane } from './map-pane.tsx';

const nothing = () => null;

/** `cluster` names the cluster to show first if there are too many hosts for one picture. */
export function WatchedMap({ cluster }: { cluster: string | null }) {
  const { tables } = useOpeningState();
  const [selected, select] = useState<string | null>(() => {
    const id = [...tables.clusters.values()].find(({ name }) => name === cluster)?.id ?? null;
    return topologyOf(tables, id).zoomed ? id : null;
  });
  return (
    <MapPane
      isWatched
      selected={selected}
      onSelect={select}
      onCard={nothing}
      onOpen={nothing}
      onMenu={nothing}
      carriedOf={nothing}
      onDrop={nothing}
    />
  );
}
