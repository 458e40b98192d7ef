/**
 * The Map view: a picture of hosts, virtual machines and disks, with ownership, votes and movements. It is a function of
 * the store and the room that it has, so every window shows the same. It shares `explain/picture` with the stage. Only
 * `travel.tsx` runs between frames, from simulated time.
 */
import { useMemo } from 'react';
import { HeadlineBand } from '../../explain/headline-band.tsx';
import { useOrder } from '../../client/order.tsx';
import { recordOf } from '../../explain/picture/part-state.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { useDerived, useReadOnly } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import { useContextMenu } from '../../ui/menu.tsx';
import { placeOf } from '../../ui/place-of.ts';
import { ViewLayout } from '../../ui/view-layout.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { actionsOf, datacenterActions, type Tools } from './actions.ts';
import { carriedOf } from './carried.ts';
import { choicesOf } from './choices.ts';
import { MapPane } from './map-pane.tsx';

type MapViewProps = Pick<ViewProps, 'selected' | 'onSelect'> & Omit<Tools, 'order' | 'readOnly' | 'veiled'>;

export function MapView({ selected, onSelect, ...doors }: MapViewProps) {
  const store = useStore();
  const order = useOrder();
  const readOnly = useReadOnly();
  const menu = useContextMenu('Actions');
  const veiled = useDatacenter((state) => state.veiled);
  const tools: Tools = { ...doors, order, readOnly, veiled };
  const choices = useDerived(
    useMemo(() => stableValue(({ tables }) => choicesOf(tables, selected)), [selected]),
  );
  return (
    <ViewLayout
      title="Map"
      band={<HeadlineBand clock onPlan={() => doors.goTo('overview')} />}
      foldActions
      sections={[
        { title: 'Datacenter', actions: datacenterActions(tools) },
        ...(choices.kind === 'none' ? [] : [{ title: choices.name, actions: actionsOf(choices, tools) }]),
      ]}
      main={
        <>
          <MapPane
            selected={selected}
            onSelect={onSelect}
            onOpen={(id) => doors.goTo(...placeOf(recordOf(id)))}
            partActions={choices.kind === 'part' ? actionsOf(choices, tools) : []}
            onMenu={(id, at) => menu.open(at, actionsOf(choicesOf(store.getState().tables, id), tools))}
            carriedOf={(id) => (readOnly === undefined ? carriedOf(store.getState().tables, id) : null)}
            onDrop={({ vm, order: way }, to) => void order(way, { vm, to })}
          />
          {menu.element}
        </>
      }
    />
  );
}
