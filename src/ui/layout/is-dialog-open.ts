/** Whether a dialog has the window to itself. Asked of the document, since any part may have opened it. */
export const isDialogOpen = (): boolean => document.querySelector('[role=dialog], dialog[open]') !== null;
