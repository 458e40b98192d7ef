/** Hash routing. A route holds the view, the selection, the tab and the search text. */
import { useEffect, useState } from 'react';
import { LONGEST_FILTER } from '../ui/layout/view-props.ts';
import { VIEWS, viewRowOf, type ViewName } from '../ui/layout/views.ts';

const ENTRIES = Map.groupBy(VIEWS, ({ entry, title }) => entry ?? title);

/** The assessment is a page of File, Import, and has no entry. */
export const VIEW_BAR = [...ENTRIES]
  .map(([title, views]) => ({ ...views[0], title, views: views.map(({ name }) => name) }))
  .filter(({ name }) => name !== 'assessment');

const TABS = new Map(
  [...ENTRIES].map(([entry, views]) => [
    entry,
    views.flatMap(({ name, title, hasNoTab }) => (hasNoTab ? [] : { name, title, href: `#/${name}` })),
  ]),
);

export const tabsOf = (view: ViewName) => TABS.get(viewRowOf(view).entry ?? '') ?? null;

export type Route = {
  view: ViewName;
  selected: string | null;
  tab: string | null;
  query: string;
  within: string | null;
};

const nameIn = (hash: string): string =>
  hash
    .split('?', 1)[0]
    .replaceAll(/^\/|\/$/g, '')
    .toLowerCase();
const viewNamed = (wanted: string): ViewName | undefined => VIEWS.find(({ name }) => name === wanted)?.name;

/** Links to a datacenter or a question have the form `name=value`, and name no view. */
export const isUnknownView = (hash: string): boolean =>
  /^[^=]+$/.test(nameIn(hash)) && !viewNamed(nameIn(hash));

export const isStoryAddress = (address = location.hash): boolean => /[?&]story=/.test(address);

/** Parses any hash: an unknown view becomes the overview, and overlong values are truncated. */
export const parseRoute = (hash: string): Route => {
  const [, search = ''] = hash.split('?', 2);
  const values = new URLSearchParams(search);
  const value = (key: string): string | null => values.get(key)?.slice(0, LONGEST_FILTER) || null;
  return {
    view: viewNamed(nameIn(hash)) ?? 'overview',
    selected: value('selected'),
    tab: value('tab'),
    query: value('q') ?? '',
    within: value('in'),
  };
};

/** The tab Validation of Hosts, which selects the first cluster. */
export const VALIDATION: Route = {
  view: 'hosts',
  selected: null,
  tab: 'validation',
  query: '',
  within: null,
};

export const formatRoute = ({ view, selected, tab, query, within }: Route): string => {
  const values = new URLSearchParams();
  if (within !== null) values.set('in', within);
  if (selected !== null) values.set('selected', selected);
  if (tab !== null) values.set('tab', tab);
  if (query !== '') values.set('q', query);
  const search = values.toString().replaceAll('%3A', ':');
  return `/${view}${search === '' ? '' : `?${search}`}`;
};

const navigate = (to: string, replace: boolean): void => {
  history[replace ? 'replaceState' : 'pushState'](null, '', `#${to}`);
  dispatchEvent(new HashChangeEvent('hashchange'));
};

/**
 * Navigates. A change of view adds a history entry for Back; a selection or a typed letter does not. The function is
 * stable, so that menus and panes that hold it do not re-render with each selection.
 */
const go = (next: Partial<Route>): void => {
  const route = parseRoute(location.hash.slice(1));
  const to = { ...route, ...next };
  navigate(formatRoute(to), to.view === route.view);
};

const hashNow = (): string => `/${location.hash.replace(/^#?\/?/, '')}`;

/**
 * Returns the current route. It is held in state because React renders a change of an external store before the next
 * paint, even if a list has asked to defer it (`ui/input/use-shown-first.ts`).
 */
export const useRoute = () => {
  // A new object for each event: the stage changes its part of the URL without an event, so an equal hash can still be
  // a change.
  const [{ hash }, setAddress] = useState(() => ({ hash: hashNow() }));
  useEffect(() => {
    const follow = () => setAddress({ hash: hashNow() });
    // The effects of children run first, and may already have navigated.
    follow();
    addEventListener('hashchange', follow);
    return () => removeEventListener('hashchange', follow);
  }, []);
  return { route: parseRoute(hash), hash, go };
};
