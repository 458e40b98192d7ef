/** Below 700 px the window is one column. The style sheets use the same width. */
import { createContext } from 'react';
import type { Action } from '../menus/action.ts';
import { useMedia } from './use-media.ts';

export const useIsColumn = (): boolean => useMedia('(max-width: 699.98px)');

/** Whether the primary pointer is a finger, which cannot hover over an icon to see its tooltip. */
export const useIsTouch = (): boolean => useMedia('(pointer: coarse)');

/**
 * Whether sheets replace the side panes: in the single-column layout, and on a tablet that would show the panes as
 * icons.
 */
export const useHasSheets = (): boolean =>
  useMedia('(max-width: 699.98px), (pointer: coarse) and (max-width: 1099.98px)');

/** Whether the actions sheet is open. The window owns this state, since a tap in the tree also changes the view. */
export const ActionsSheetContext = createContext<{ isOpen: boolean; setOpen: (isOpen: boolean) => void }>({
  isOpen: false,
  setOpen: () => {},
});

/** Whether a panel beside the console takes space from the views, and the setter that the panel calls. */
export const CrowdedContext = createContext<[boolean, (isCrowded: boolean) => void]>([false, () => {}]);

/** The callback through which a view adds its entries to the window's View menu. */
export const PaneEntriesContext = createContext<(entries: readonly Action[]) => void>(() => {});

/**
 * While another pane replaces the Actions pane: the element in it that the actions render into, or null if they are
 * collapsed.
 */
export const ActionsDockContext = createContext<HTMLElement | null | undefined>(undefined);

/** The element under the tree that a view renders its filters into, or null while the tree is not shown. */
export const FiltersDockContext = createContext<HTMLElement | null>(null);
