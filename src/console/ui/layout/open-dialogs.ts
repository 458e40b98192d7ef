import { createStore } from 'zustand';

/** How many dialogs cover the window. */
export const openDialogs = createStore(() => 0);

/** Counts a dialog, and returns the function to call when it closes. */
export const countDialog = (): (() => void) => {
  openDialogs.setState((count) => count + 1);
  return () => openDialogs.setState((count) => count - 1);
};
