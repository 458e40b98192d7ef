/** Finds text that a person cannot read: cut, covered, too small, written over other text, or outside the window. */
import type { Page } from '@playwright/test';

/** Runs in the page, so that it must not use anything from outside. */
const faultsOnPage = (): string[] => {
  type Line = { text: string; element: Element; rect: DOMRect };
  const TOLERANCE = 2;
  const isShown = (element: Element): boolean =>
    element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true }) &&
    element.closest('.ui-visually-hidden, #recharts_measurement_span') === null;

  /** Each line of each text, by the boxes that the browser has drawn. */
  const lines = (): Line[] => {
    const found: Line[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement!;
      const text = node.textContent!.trim();
      if (text === '' || element.closest('script, style, option') || !isShown(element)) continue;
      const range = document.createRange();
      range.selectNodeContents(node);
      for (const rect of range.getClientRects())
        if (rect.width > 1 && rect.height > 1) found.push({ text, element, rect });
    }
    return found;
  };

  /** The part of a line that its boxes let through, and whether scrolling brings the rest. */
  const throughBoxes = ({ element, rect }: Line) => {
    let { left, top, right, bottom } = rect;
    let scrolls = false;
    let cutX = false;
    let cutY = false;
    let isFixed = false;
    for (let box: Element | null = element; box && !isFixed; box = box.parentElement) {
      const style = getComputedStyle(box);
      isFixed = style.position === 'fixed';
      if (style.overflowX === 'visible' && style.overflowY === 'visible') continue;
      const frame = box.getBoundingClientRect();
      // Left out as a whole, for lack of room.
      if (box.matches('.ui-if-room') && top >= frame.bottom - TOLERANCE)
        return { left, top, right: left, bottom, cut: false };
      // An ellipsis appears as soon as the text reaches into the padding.
      const end = frame.right - parseFloat(style.paddingRight) - parseFloat(style.borderRightWidth);
      if (style.textOverflow === 'ellipsis' && right > end + 0.1) cutX = true;
      const isScrolled = /auto|scroll/.test(style.overflowX + style.overflowY);
      if (right > frame.right + 1 || left < frame.left - 1) {
        if (/auto|scroll/.test(style.overflowX)) scrolls = true;
        else if (!scrolls) cutX = true;
      }
      if (bottom > frame.bottom + TOLERANCE || top < frame.top - TOLERANCE) {
        if (isScrolled) scrolls = true;
        else if (!scrolls) cutY = true;
      }
      left = Math.max(left, frame.left);
      top = Math.max(top, frame.top);
      right = Math.min(right, frame.right);
      bottom = Math.min(bottom, frame.bottom);
    }
    return { left, top, right, bottom, cut: cutX || cutY };
  };

  /**
   * Two kinds of text may end in an ellipsis, and are shown whole on focus: a name of more than 15 letters, and a sentence
   * in a list of single lines, which says so with `data-may-cut`.
   */
  const mayBeCut = ({ element }: Line): boolean => {
    for (let box: Element | null = element; box; box = box.parentElement)
      if (getComputedStyle(box).textOverflow === 'ellipsis')
        return /[\w-]{16}/.test((box as HTMLElement).innerText) || element.closest('[data-may-cut]') !== null;
    return false;
  };

  const whereIs = (element: Element): string => {
    const names: string[] = [];
    for (let box: Element | null = element; box && names.length < 3; box = box.parentElement) {
      const name = box.getAttribute('class')?.split(' ')[0];
      if (name) names.unshift(`.${name}`);
    }
    return names.join(' ');
  };

  const isOpaque = (from: Element, to: Element): boolean => {
    for (let box: Element | null = from; box && !box.contains(to); box = box.parentElement)
      if (!/rgba\(.*, 0\)|transparent/.test(getComputedStyle(box).backgroundColor)) return true;
    return false;
  };

  const faults = new Set<string>();
  const shown = lines().map((line) => ({ ...line, ...throughBoxes(line) }));
  for (const line of shown)
    if (line.cut && !mayBeCut(line)) faults.add(`cut: "${line.text}" in ${whereIs(line.element)}`);
  const visible = shown
    .filter(({ left, right, top, bottom }) => right - left > 1 && bottom - top > 1)
    .toSorted((a, b) => a.top - b.top);
  const FLOATING =
    '[role=menu], [role=dialog], [role=tooltip], dialog, .ui-backdrop, .ui-notices, [data-floating]';
  const isSticky = (box: Element | null): boolean =>
    box !== null && (getComputedStyle(box).position === 'sticky' || isSticky(box.parentElement));
  for (const { text, element, left, top, right, bottom } of visible) {
    if (parseFloat(getComputedStyle(element).fontSize) < 12)
      faults.add(`small: "${text}" in ${whereIs(element)}`);
    for (const x of [left + 1, (left + right) / 2, right - 1]) {
      const above = document.elementFromPoint(x, (top + bottom) / 2);
      if (!above || getComputedStyle(element).pointerEvents === 'none') continue;
      if (
        above.closest(FLOATING) === element.closest(FLOATING) &&
        isOpaque(above, element) &&
        !isSticky(above)
      )
        faults.add(`covered: "${text}" by ${whereIs(above)}`);
    }
  }
  visible.forEach((one, i) => {
    for (let j = i + 1; j < visible.length && visible[j]!.top < one.bottom - TOLERANCE; j += 1) {
      const other = visible[j]!;
      const x = [Math.max(one.left, other.left), Math.min(one.right, other.right)] as const;
      const y = [Math.max(one.top, other.top), Math.min(one.bottom, other.bottom)] as const;
      if (x[1] - x[0] <= TOLERANCE || y[1] - y[0] <= 2 * TOLERANCE) continue;
      if (
        one.element === other.element ||
        isOpaque(one.element, other.element) ||
        isOpaque(other.element, one.element)
      )
        continue;
      faults.add(`overlap: "${one.text}" and "${other.text}" in ${whereIs(other.element)}`);
    }
  });
  for (const box of document.querySelectorAll('[role=menu], [role=dialog], [role=alertdialog]')) {
    const { left, top, right, bottom } = box.getBoundingClientRect();
    const isInside = left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
    if (!isInside) faults.add(`outside: ${whereIs(box)}`);
    if (box.role === 'menu' && box.scrollHeight > box.clientHeight + 1)
      faults.add(`too long: ${whereIs(box)}`);
  }
  if (document.documentElement.scrollWidth > innerWidth) faults.add('the page is wider than the window');
  return [...faults];
};

/** Waits until everything is loaded and in its place. Transitions are taken to their end. */
export const settled = async (page: Page): Promise<void> => {
  await page.getByText('Loading…', { exact: true }).first().waitFor({ state: 'hidden' });
  await page.evaluate(async () => {
    for (let frame = 0; frame < 4; frame += 1) {
      await new Promise(requestAnimationFrame);
      for (const animation of document.getAnimations())
        if (animation instanceof CSSTransition) animation.finish();
    }
  });
};

export const layoutFaults = async (page: Page): Promise<string[]> => {
  await settled(page);
  return page.evaluate(faultsOnPage);
};
