/** Where the focus goes when its element is gone: the list of the view, or else the view, from which Tab leads into it. */
export const viewFocus = (): HTMLElement | null => {
  const main = document.querySelector<HTMLElement>('main');
  const list = main?.querySelector<HTMLElement>('.ui-view-main [role=grid]');
  if (list || !main) return list ?? null;
  // Only for now, or a click into the view would take the arrow keys from the pane that scrolls.
  main.tabIndex = -1;
  main.addEventListener('blur', () => main.removeAttribute('tabindex'), { once: true });
  return main;
};
