/**
 * The slot for what a part adds to the objects of the datacenter: further actions in their menus and cards, and a tag in
 * the picture. It is empty, unless a running drill fills it with its evidence and repairs.
 */
import { createContext, useContext, useLayoutEffect, useState, type ReactNode } from 'react';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import type { Action } from '../../ui/menus/action.ts';

/** The entries under one heading. `price` is the rule that concerns all of them. */
export type ExtraGroup = Action & { items: readonly Action[]; price?: string };

export type ExtraTag = { text: string; kind: 'pending' | 'yes' | 'no' };

export type ObjectExtras = {
  /** Returns the submenus that come first in the menu of an object. */
  menusOn: (id: string) => ExtraGroup[];
  cardGroupsOn: (id: string) => ExtraGroup[];
  /** Returns the actions on all objects, each with its whole text, for the search. */
  all: () => ExtraGroup[];
  tagOn: (state: DatacenterState, id: string) => ExtraTag | null;
};

const ExtrasContext = createContext<ObjectExtras | null>(null);
const FillContext = createContext<(extras: ObjectExtras | null) => void>(() => {});

export function ObjectExtrasProvider({ children }: { children: ReactNode }) {
  const [extras, fill] = useState<ObjectExtras | null>(null);
  return (
    <FillContext value={fill}>
      <ExtrasContext value={extras}>{children}</ExtrasContext>
    </FillContext>
  );
}

export const useObjectExtras = (): ObjectExtras | null => useContext(ExtrasContext);

/** Fills the slot while the calling component is mounted. `extras` must be stable between renders. */
export const useFilledExtras = (extras: ObjectExtras | null): void => {
  const fill = useContext(FillContext);
  useLayoutEffect(() => {
    fill(extras);
    return () => fill(null);
  }, [fill, extras]);
};
