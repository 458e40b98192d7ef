/** Plays the console at Film speed while that is chosen, and for the first failover until the services are back. */
import { useEffect } from 'react';
import { useStore as useValue } from 'zustand';
import { useServiceProblems } from '../../api/client/impact.ts';
import { useSetSpeed } from '../../api/client/speed.ts';
import { downIn, isStuck } from '../../view-models/outages/down.ts';
import { currentOutage } from '../../view-models/outages/outage.ts';
import { useFilm } from '../../view-models/film/use-film.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { film } from '../../store/window/film.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { useDerived } from '../../store/selectors/rows.ts';

const end = () => film.setState({ mode: 'off' });

/**
 * Returns the speed for idle time. A cluster can wait minutes for a host to return, and services recover after their
 * virtual machines.
 */
const waiting = (state: DatacenterState) => {
  if (isStuck(state.diagnosis)) return 1;
  return downIn(state).length > 0 || state.impact?.business.worksAgainAt ? 20 : 1;
};

export function ConsoleFilm() {
  const store = useStore();
  const mode = useValue(film, (state) => state.mode);
  useFilm({ isOn: mode !== 'off', clock: useSetSpeed(), onOverruled: end, waiting });
  useEffect(
    () =>
      store.subscribe((now, before) => {
        if (before.datacenter === null) return;
        // A newly opened lesson or question sets its own speed, and Undo cancels the first failover.
        if (now.datacenter?.run !== before.datacenter.run) film.setState({ mode: 'off', isChosen: false });
        else if (now.epoch !== before.epoch && film.getState().mode === 'first') end();
      }),
    [store],
  );
  return mode === 'first' && <UntilOver />;
}

function UntilOver() {
  const state = useDatacenter((all) => all);
  const isBack = typeof useDerived(currentOutage)?.overAt === 'number';
  const services = useServiceProblems();
  const isOver =
    isStuck(state.diagnosis) || (isBack && services?.troubled.every((one) => one.state !== 'Unavailable'));
  useEffect(() => void (isOver && end()), [isOver]);
  return null;
}
