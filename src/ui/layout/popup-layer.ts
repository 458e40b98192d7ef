import { createContext } from 'react';

/** An open dialog hides everything outside of it from screen readers, the layer of popups included. */
export const InDialogContext = createContext(false);

/** The landmark of index.html for menus and tips, so that a screen reader finds nothing outside of all landmarks. */
export const popupLayer = (): HTMLElement | undefined => document.getElementById('popups') ?? undefined;
