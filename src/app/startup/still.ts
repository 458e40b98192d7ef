/** The live window takes the place of the still in index.html, which `scripts/still` draws. */

/** All that answers a click in the first picture. Menus are stand-ins there. */
export const CONTROLS =
  'button, a, [data-id], [role=treeitem], .ui-menu-bar-item, .ui-tool-button[data-stand-in]';

/** What a control of the still has in common with its live twin. */
export const nameOfControl = (control: Element): string =>
  control.getAttribute('data-id') ?? control.getAttribute('aria-label') ?? control.textContent;

export const mayShowStill = (): boolean => document.documentElement.dataset.still !== undefined;

/** A hidden tab paints nothing, and programs may wait for its API. */
const UNPAINTED_MS = 500;

const painted = (): Promise<void> =>
  new Promise((goOn) => {
    requestAnimationFrame(() => setTimeout(goOn));
    setTimeout(goOn, UNPAINTED_MS);
  });

/** Resolves before the first paint of the window, or of the reason why there is none. */
const started = (root: HTMLElement): Promise<void> =>
  new Promise((goOn) => {
    const observer = new MutationObserver(() => {
      if (root.querySelector(':scope > [aria-busy], :scope > .app-not-started')) return;
      observer.disconnect();
      goOn();
    });
    observer.observe(root, { childList: true, attributeFilter: ['aria-busy'], subtree: true });
  });

const twinOf = (control: Element, root: HTMLElement): HTMLElement | undefined =>
  [...root.querySelectorAll<HTMLElement>(CONTROLS)].find(
    (live) => nameOfControl(live) === control.getAttribute('data-control'),
  );

/** With its place, by which a stand-in finds what replaces it. */
const click = (control: HTMLElement): void => {
  const { x, y, width, height } = control.getBoundingClientRect();
  const place = { clientX: x + width / 2, clientY: y + height / 2 };
  control.dispatchEvent(new MouseEvent('click', { ...place, bubbles: true, cancelable: true }));
};

/**
 * Removes the still as soon as `root` has something to show, and resolves when that is painted. The focus moves to the live
 * window, and each control that was pressed is pressed there once.
 */
export async function replaceStill(root: HTMLElement): Promise<void> {
  await started(root);
  const still = document.getElementById('still');
  const focused = still?.contains(document.activeElement) && document.activeElement;
  const pressed = [...(still?.querySelectorAll<HTMLElement>('[data-pressed]') ?? [])]
    .toSorted((a, b) => Number(a.dataset.pressed) - Number(b.dataset.pressed))
    .flatMap((control) => twinOf(control, root) ?? []);
  still?.remove();
  delete document.documentElement.dataset.still;
  if (focused) twinOf(focused, root)?.focus();
  await painted();
  for (const control of new Set(pressed)) click(control);
}
