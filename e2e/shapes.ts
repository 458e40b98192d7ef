/** Counts what the eye has to take in: labels, drawings, and boxes or lines with a border or a fill. */
import type { Locator } from '@playwright/test';

/** Runs in the page, so that it must not use anything from outside. */
const countIn = (root: Element): number => {
  const isClear = (color: string) => /rgba\(.*, 0\)|transparent/.test(color);
  const page = getComputedStyle(root.closest('.map, body')!).backgroundColor;
  const isPainted = (style: CSSStyleDeclaration): boolean =>
    (!isClear(style.backgroundColor) && style.backgroundColor !== page) ||
    (['Top', 'Right', 'Bottom', 'Left'] as const).some(
      (side) => parseFloat(style[`border${side}Width`]) > 0 && !isClear(style[`border${side}Color`]),
    );
  const shapesOf = (element: Element): number => {
    // An icon is one shape, but each line of a larger drawing is one.
    if (element instanceof SVGSVGElement)
      return element.hasAttribute('viewBox') ? 1 : element.querySelectorAll('path, polygon, rect').length;
    const pseudo = ['::before', '::after'].map((name) => getComputedStyle(element, name));
    const styles = [getComputedStyle(element), ...pseudo.filter(({ content }) => content !== 'none')];
    const hasText = [...element.childNodes].some((node) => node instanceof Text && node.data.trim() !== '');
    return Number(styles.some(isPainted)) + Number(hasText);
  };
  return [...root.querySelectorAll('*')]
    .filter(
      (element) =>
        element.checkVisibility() && !element.closest('.ui-visually-hidden, .flow-row, .flow-layer'),
    )
    .filter((element) => !element.parentElement!.closest('svg'))
    .reduce((sum, element) => sum + shapesOf(element), 0);
};

/** The shapes and labels of the picture, with the head that has its votes. The flow of work is a layer of its own. */
export const shapesOnMap = (map: Locator): Promise<number> => map.locator('.map-stage').evaluate(countIn);
