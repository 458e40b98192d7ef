/** The context menu of the Map. An object that has a view gets the menu of that view. */
import { useState } from 'react';
import { routeOf } from '../../ui/layout/route-of.ts';
import { DialogPart } from '../../ui/loading/part.tsx';
import type { Action, RenderActions } from '../../ui/menus/action.ts';
import { ContextMenu, type MenuPoint } from '../../ui/menus/menu.tsx';

/** Supplies the actions that an object has in its own view: in its context menu, or else in the Actions pane. */
export type MenuOf = (id: string, isMenu: boolean) => RenderActions;

/** A part of an object, such as a cable of a host, has a dot in its id and no view. */
export const hasView = (id: string): boolean => routeOf(id)[1] !== null && !id.includes('.');

/** Returns undefined if there are no actions. */
export const listing = (actions: readonly Action[] = []): RenderActions | undefined =>
  actions.length > 0 ? (show) => show(actions) : undefined;

export const NO_ACTIONS: RenderActions = (show) => show([]);

export function useMapMenu() {
  // A closed menu stays mounted without a place, so that it can restore the focus.
  const [menu, setMenu] = useState<{ at: MenuPoint | null; render: RenderActions } | null>(null);
  const close = () => setMenu(menu && { ...menu, at: null });
  const element = menu && (
    <DialogPart title="Menu" open={menu.at !== null} onClose={close}>
      {menu.render((actions) => (
        <ContextMenu label="Actions" at={menu.at} actions={actions} onClose={close} />
      ))}
    </DialogPart>
  );
  return { open: (at: MenuPoint, render = NO_ACTIONS) => setMenu({ at, render }), element };
}
