/** Shows a notice when the URL names a view or an object that does not exist. Views with a details pane report it there. */
import { useEffect, useEffectEvent } from 'react';
import type { Tables } from '../../console/store/datacenter-store.ts';
import { useStore } from '../../console/store/hooks.tsx';
import { kindOfId, wasRemoved } from '../../console/store/name-of.ts';
import { useNotify } from '../../console/ui/layout/notices.tsx';
import { isUnknownView, useRoute, type Route } from '../../console/routing/routing.ts';

/**
 * Whether an id names no record. A part of the Overview's picture, such as a cable, has the id of its record and a
 * suffix after a period.
 */
const isMissing = (tables: Tables, id: string | null): boolean => {
  if (id === null) return false;
  const kind = kindOfId(id.split(':', 1)[0]);
  return typeof kind !== 'string' || !(tables[kind] as ReadonlyMap<string, unknown>).has(id.split('.', 1)[0]);
};

/** Events and outages can still be filtered by an object that was deleted. */
const hasHistory = (tables: Tables, view: Route['view'], id: string | null): boolean =>
  (view === 'events' || view === 'outages') && id !== null && wasRemoved(tables, id);

/** Returns the parts of the route to clear, because the view would silently show something else for them. */
const unknownIn = (tables: Tables, { view, selected, within }: Route): Partial<Route> => ({
  ...(view !== 'hosts' && isMissing(tables, within) && !hasHistory(tables, view, within) && { within: null }),
  ...(view === 'overview' && isMissing(tables, selected) && { selected: null }),
});

const NO_VIEW = {
  kind: 'error',
  title: 'No view found',
  text: 'The address names a view that does not exist. The Overview is shown instead.',
} as const;
const NO_OBJECT = {
  kind: 'error',
  title: 'No object found',
  text: 'The address names an object that is not in this datacenter. The view is shown without it.',
} as const;

export const useUnknownRoute = (route: Route, go: (next: Partial<Route>) => void): void => {
  const store = useStore();
  const notify = useNotify();
  const { hash } = useRoute();
  const check = useEffectEvent((address: string) => {
    // Learn is a dialog, which replaces this URL when it opens.
    if (address.startsWith('/learn')) return;
    const unknown = unknownIn(store.getState().tables, route);
    if (isUnknownView(address)) notify(NO_VIEW);
    else if (Object.keys(unknown).length > 0) notify(NO_OBJECT);
    else return;
    go(unknown);
  });
  useEffect(() => check(hash), [hash]);
};
