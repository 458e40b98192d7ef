import { createContext } from 'react';

/**
 * Whether a component is inside a dialog. An open dialog hides everything outside of it from screen readers, including
 * the popup layer.
 */
export const InDialogContext = createContext(false);

/**
 * Returns the landmark in index.html that holds menus and tooltips, so that screen readers find no content outside of a
 * landmark.
 */
export const popupLayer = (): HTMLElement | undefined => document.getElementById('popups') ?? undefined;
