/** For tests: the entries of the Actions pane and of menus, with those of their submenus. */
import { fireEvent, screen, within } from '@testing-library/react';
import type { Action } from '../menus/action.ts';

/** Opens a submenu of the Actions pane, and returns one of its entries. */
export const entryIn = (submenu: string, name: string | RegExp): HTMLElement => {
  const pane = within(screen.getByRole('complementary', { name: 'Actions', hidden: true }));
  if (!screen.queryByRole('menu', { name: submenu }))
    fireEvent.click(pane.getByRole('button', { name: submenu, hidden: true }));
  return within(screen.getByRole('menu', { name: submenu })).getByRole('menuitem', { name });
};

/** Returns why an entry is unavailable, as a screen reader announces it; null if it is available. */
export const reasonAt = (entry: HTMLElement): string | null =>
  document.getElementById(entry.getAttribute('aria-describedby') ?? '')?.textContent ?? null;

export const allEntries = (actions: readonly Action[]): Action[] =>
  actions.flatMap((action) => [action, ...allEntries(action.items ?? [])]);

/** Lists violations of the menu rules: at most 12 entries, each with an icon and a unique id. */
export const menuFaults = (actions: readonly Action[]): string[] => [
  ...(actions.length > 12 || actions.length === 0 ? [`${actions.length} entries`] : []),
  ...(new Set(actions.map(({ id }) => id)).size < actions.length ? ['an id is used twice'] : []),
  ...actions.flatMap(({ label, icon }) => (icon ? [] : [`${label} has no icon`])),
  ...actions.flatMap(({ items }) => (items ? menuFaults(items) : [])),
];
