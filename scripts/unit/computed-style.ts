/**
 * A query by role asks for `display` and `visibility` of every element that it passes, and happy-dom answers by calculating
 * the whole style of the element and all around it. No style sheet of a test sets these two, so the tag and the `style`
 * attribute decide.
 */
import { afterAll } from 'vitest';

const calculated = getComputedStyle;
const displayByTag = new Map<string, string>();

const inline = (element: Element, property: string): string =>
  element.hasAttribute('style') ? (element as HTMLElement).style.getPropertyValue(property) : '';

const displayOf = (element: Element): string => {
  const own = inline(element, 'display');
  if (own !== '') return own;
  const tag = element.hasAttribute('open') ? `${element.tagName} open` : element.tagName;
  if (!displayByTag.has(tag)) displayByTag.set(tag, calculated(element).display);
  return displayByTag.get(tag)!;
};

const visibilityOf = (element: Element | null): string =>
  element === null ? '' : inline(element, 'visibility') || visibilityOf(element.parentElement);

const propertyOf = (element: Element, name: string | symbol): unknown => {
  if (name === 'display') return displayOf(element);
  if (name === 'visibility') return visibilityOf(element);
  if (name !== 'getPropertyValue') return Reflect.get(calculated(element), name);
  return (property: string) =>
    property === 'display' || property === 'visibility'
      ? propertyOf(element, property)
      : calculated(element).getPropertyValue(property);
};

globalThis.getComputedStyle = (element) =>
  element.isConnected
    ? new Proxy({} as CSSStyleDeclaration, { get: (_, name) => propertyOf(element, name) })
    : calculated(element);

afterAll(() => {
  globalThis.getComputedStyle = calculated;
});
