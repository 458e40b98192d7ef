/** Below 700 px the window is one column. The style sheets use the same width. */
import { createContext } from 'react';
import type { Action } from '../menus/action.ts';
import { useMedia } from './use-media.ts';

export const useIsColumn = (): boolean => useMedia('(max-width: 699.98px)');

/** Whether the main pointer is a finger, which cannot point at an icon to read its tip. */
export const useIsTouch = (): boolean => useMedia('(pointer: coarse)');

/** Whether sheets take the place of the side panes: in one column, and on a tablet that would show them as icons. */
export const useHasSheets = (): boolean =>
  useMedia('(max-width: 699.98px), (pointer: coarse) and (max-width: 1099.98px)');

/** Whether the sheet with the actions is open. The window keeps this, since a tap in the tree also changes the view. */
export const ActionsSheetContext = createContext<{ isOpen: boolean; setOpen: (isOpen: boolean) => void }>({
  isOpen: false,
  setOpen: () => {},
});

/** Whether a panel beside the console takes room from the views, and the function with which the panel says so. */
export const CrowdedContext = createContext<[boolean, (isCrowded: boolean) => void]>([false, () => {}]);

/** The function with which a view gives the window its entries of the View menu. */
export const PaneEntriesContext = createContext<(entries: readonly Action[]) => void>(() => {});

/** While another pane has the place of the Actions pane: the element in it that takes the actions, or null if they are folded. */
export const ActionsDockContext = createContext<HTMLElement | null | undefined>(undefined);
