/** Gives any truncated text a tooltip with the full text. One global listener replaces a `title` on each element. */
import { useEffect } from 'react';

/** Marks the titles that this module set, so that it can update them and leave others alone. */
const OWN = 'data-cut-text';

const cutBox = (from: Element): HTMLElement | null => {
  for (
    let box: Element | null = from, i = 0;
    box instanceof HTMLElement && i < 4;
    box = box.parentElement, i += 1
  )
    if (getComputedStyle(box).textOverflow === 'ellipsis') return box;
  return null;
};

const showCutTextTip = (target: EventTarget | null): void => {
  const box = target instanceof Element ? cutBox(target) : null;
  if (box === null || (box.title !== '' && !box.hasAttribute(OWN))) return;
  const isCut = box.scrollWidth > box.clientWidth;
  box.toggleAttribute(OWN, isCut);
  if (isCut) box.title = box.textContent;
  else box.removeAttribute('title');
};

/** Returns the full text of each element in `element` that is truncated with an ellipsis. */
export const cutTextsIn = (element: Element): string[] =>
  [element, ...element.querySelectorAll('*')]
    .filter((box) => box.scrollWidth > box.clientWidth && getComputedStyle(box).textOverflow === 'ellipsis')
    .map((box) => box.textContent);

export const useCutText = (): void =>
  useEffect(() => {
    const onOver = (event: Event) => showCutTextTip(event.target);
    document.addEventListener('pointerover', onOver);
    return () => document.removeEventListener('pointerover', onOver);
  }, []);
