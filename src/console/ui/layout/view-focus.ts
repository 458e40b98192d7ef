/**
 * Returns the element to focus when the focused one is gone: the view's list, or else the view itself, from which Tab
 * leads inside.
 */
export const viewFocus = (): HTMLElement | null => {
  const main = document.querySelector<HTMLElement>('main');
  const list = main?.querySelector<HTMLElement>('.ui-view-main [role=grid]');
  if (list || !main) return list ?? null;
  // Focusable only temporarily, or a click in the view would take the arrow keys away from the scrolling pane.
  main.tabIndex = -1;
  main.addEventListener('blur', () => main.removeAttribute('tabindex'), { once: true });
  return main;
};
