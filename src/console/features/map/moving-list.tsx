/**
 * Makes the virtual machines in a list of hosts behave like tiles on the Map: their moves are animated, and they can be
 * dragged to another host.
 */
import { useEffect, useRef, type MouseEvent, type ReactNode } from 'react';
import { useClient } from '../../api-hooks/client.tsx';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { doneMoves, moverOf } from '../../view-models/picture/moves.ts';
import { useStore } from '../../store/hooks.tsx';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { carriedOf, migrationKindFor } from './carried.ts';
import { DragGhost } from './lazy-parts.tsx';
import { boxOf, thingOf } from './thing.tsx';
import { Travel, type WayBack } from './travel.tsx';
import type { MovingObject } from './trips.ts';
import { useDrag } from './use-drag.ts';
import './moving-list.css';

/** With more hosts, most animations would end out of sight. */
const MAX_HOSTS = 16;

const travelers = stableValue((state): MovingObject[] =>
  state.tables.hosts.size > MAX_HOSTS
    ? []
    : [...state.tables.vms.values()].flatMap((vm) => {
        const move = doneMoves(moverOf(vm), state).at(-1);
        return move ? { id: vm.id, move } : [];
      }),
);

/** The browser lays out a list, so the way is measured. */
const wayBack: WayBack = ({ from }, element) => {
  const origin = element.closest('.map-list')!.querySelector(`[data-host="${from}"]`);
  if (!origin) return undefined;
  const [start, end] = [boxOf(origin), boxOf(element)];
  return { x: start.x - end.x, y: start.y - end.y };
};

function Trips() {
  return <Travel travelers={useDerived(travelers)} wayBack={wayBack} />;
}

/** The wrapped list must mark each host with `data-host`, and each virtual machine with `data-id`. */
export function MovingList({ children }: { children: ReactNode }) {
  const store = useStore();
  const client = useClient();
  const runAction = useRunAction();
  const readOnly = useReadOnly();
  const list = useRef<HTMLDivElement>(null);
  const { drag, ...pointer } = useDrag({
    carriedOf: (id) => (readOnly === undefined ? carriedOf(store.getState().tables, id) : null),
    onDrop: (carried, to) =>
      void migrationKindFor(client, carried).then((way) => runAction(way, { vm: carried.vm, to })),
  });
  useEffect(() => {
    for (const row of list.current!.querySelectorAll<HTMLElement>('[data-host]')) {
      row.toggleAttribute('data-takes', drag?.targets.some((id) => id === row.dataset.host) ?? false);
      row.toggleAttribute('data-aimed', drag?.over === row.dataset.host);
    }
  }, [drag]);
  /** Prevents the browser's native drag of the whole row, which moves a host to another host group. */
  const keepRow = (event: MouseEvent) =>
    thingOf(event.target)?.element.closest('[draggable=true]') && event.preventDefault();
  return (
    <div ref={list} role="presentation" className="map-list" {...pointer} onMouseDown={keepRow}>
      {children}
      <Trips />
      {drag && <DragGhost drag={drag} />}
    </div>
  );
}
