/** One tab stop for the whole picture; arrow keys go from object to object as they are placed. */
import { useLayoutEffect, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react';
import { boxOf } from './geometry.ts';
import { towards, type Direction } from './spatial.ts';
import { thingOf } from './thing.tsx';

const DIRECTIONS: readonly Direction[] = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'];

const buttonsIn = (stage: Element | null): HTMLElement[] => [
  ...(stage?.querySelectorAll<HTMLElement>('button[data-id]') ?? []),
];

/** Returns the button that a key leads to, null at the edge, and undefined for any other key. */
const nextButton = (
  buttons: HTMLElement[],
  from: HTMLElement,
  key: string,
): HTMLElement | null | undefined => {
  if (key === 'Home' || key === 'End') return buttons.at(key === 'Home' ? 0 : -1);
  const direction = DIRECTIONS.find((one) => one === key);
  if (!direction) return undefined;
  // By position, because an array that serves two clusters has two buttons.
  const items = buttons.map((button, i) => ({ id: String(i), box: boxOf(button) }));
  const next = towards(items, String(buttons.indexOf(from)), direction);
  return next === null ? null : buttons[Number(next)];
};

/** `ids`: the objects that the picture shows, a new list whenever their places change. */
export const useRoving = (ids: readonly string[], selected: string | null) => {
  const ref = useRef<HTMLDivElement>(null);
  const [focused, setFocused] = useState<string | null>(null);
  const lastButton = useRef<HTMLElement | null>(null);
  const stop = [focused, selected].find((id) => id !== null && ids.includes(id)) ?? ids.at(0) ?? null;

  // An object that changes to another node gets a new button, and the focus goes with it.
  useLayoutEffect(() => {
    if (lastButton.current?.isConnected !== false) return;
    lastButton.current = null;
    if (document.activeElement === document.body)
      buttonsIn(ref.current)
        .find(({ dataset }) => dataset.id === stop)
        ?.focus({ preventScroll: true });
  });

  useLayoutEffect(() => {
    if (selected !== null)
      ref.current?.querySelector('.map-selected, .map-chosen')?.scrollIntoView({ block: 'nearest' });
  }, [selected]);

  const onKeyDown = (event: KeyboardEvent) => {
    const from = thingOf(event.target);
    if (from === null || event.ctrlKey || event.altKey || event.metaKey) return;
    // The free room of a host is no object, and its head stands in for it.
    const buttons = buttonsIn(event.currentTarget);
    const own = buttons.includes(from.element)
      ? from.element
      : buttons.find(({ dataset }) => dataset.id === from.id);
    const next = own && nextButton(buttons, own, event.key);
    if (next !== undefined) event.preventDefault();
    next?.focus();
  };
  const onFocus = (event: FocusEvent) => {
    const thing = thingOf(event.target);
    lastButton.current = thing?.element ?? null;
    if (thing) setFocused(thing.id);
  };
  return { ref, stop, onKeyDown, onFocus };
};
