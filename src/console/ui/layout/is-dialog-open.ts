/** Whether a dialog is open. It queries the DOM, since any part may have opened one. */
export const isDialogOpen = (): boolean => document.querySelector('[role=dialog], dialog[open]') !== null;
