/** Adjusts the selection and the focus when the window jumps in time. */
import { useEffect, useEffectEvent } from 'react';
import { useDatacenter, useStore } from '../../console/store/hooks.tsx';
import type { Route } from '../../console/routing/routing.ts';

export const useJumped = ({ view }: Route, go: (next: Partial<Route>) => void): void => {
  const store = useStore();
  // Clears a log's selection, or the log would scroll back to it, away from the new instant. A jump from the details
  // pane is about that selection, and keeps it.
  const onJump = useEffectEvent(() => {
    const isFromDetails = document.querySelector('.ui-view-details:is(:hover, :focus-within)') !== null;
    if ((view === 'events' || view === 'outages') && !isFromDetails) go({ selected: null });
  });
  useEffect(
    () =>
      store.subscribe((now, before) => {
        if (now.epoch !== before.epoch && now.datacenter?.run === before.datacenter?.run) onJump();
      }),
    [store],
  );

  // The link that led into the past may not exist there, so the lost focus goes to the time slider.
  const visit = useDatacenter(({ past, epoch }) => past && epoch);
  useEffect(() => {
    if (visit !== null && document.activeElement === document.body)
      document.querySelector<HTMLElement>('.app-bottom [role=slider]')?.focus();
  }, [visit]);
};
