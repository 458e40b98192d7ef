const EDGE_PX = 40;
const STEP_PX = 8;

const scrollableAncestors = (element: Element | null): Element[] => {
  if (element === null) return [];
  const scrolls =
    element.scrollHeight > element.clientHeight && /auto|scroll/.test(getComputedStyle(element).overflowY);
  return [...(scrolls ? [element] : []), ...scrollableAncestors(element.parentElement)];
};

/**
 * Scrolls an element a little if a drag has moved from `startY` to its top or bottom edge, because on a phone the drop
 * target may be off screen. Returns whether anything scrolled.
 */
export const scrollAtEdge = (element: Element, startY: number, y: number): boolean => {
  const scrollers = scrollableAncestors(element);
  const boxes = scrollers.map((one) => one.getBoundingClientRect());
  const isAtTop = y < startY - STEP_PX && boxes.some(({ top }) => y < top + EDGE_PX);
  const isAtBottom = y > startY + STEP_PX && boxes.some(({ bottom }) => y > bottom - EDGE_PX);
  if (!isAtTop && !isAtBottom) return false;
  return scrollers.some((one) => {
    const before = one.scrollTop;
    one.scrollTop += isAtTop ? -STEP_PX : STEP_PX;
    return one.scrollTop !== before;
  });
};
