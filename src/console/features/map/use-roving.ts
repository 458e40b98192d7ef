/** A roving tab index: one tab stop for the whole picture, with arrow keys moving between objects by position. */
import { useLayoutEffect, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react';
import { nextButton } from '../../view-models/picture/spatial.ts';
import { thingOf } from './thing.tsx';

const buttonsIn = (stage: Element | null): HTMLElement[] => [
  ...(stage?.querySelectorAll<HTMLElement>('button[data-id]') ?? []),
];

/** Tab reaches the object that last had the focus while it is drawn, else the selected one if it is among `ids`, else the first. `ids` must be a new array whenever objects may have moved. */
export const useRoving = (ids: readonly string[], selected: string | null) => {
  const ref = useRef<HTMLDivElement>(null);
  const [focused, setFocused] = useState<string | null>(null);
  const lastButton = useRef<HTMLElement | null>(null);
  const fallback = ids.find((id) => id === selected) ?? ids.at(0) ?? null;
  const stop = focused ?? fallback;

  // An object that moves to another node gets a new button, so the focus is restored to it.
  useLayoutEffect(() => {
    if (lastButton.current?.isConnected !== false) return;
    const buttonOf = (id: string | null) => buttonsIn(ref.current).find(({ dataset }) => dataset.id === id);
    const again = buttonOf(focused);
    lastButton.current = again ?? null;
    if (!again) setFocused(null);
    const { activeElement, body } = ref.current!.ownerDocument;
    if (activeElement === body) (again ?? buttonOf(fallback))?.focus({ preventScroll: true });
  }, [ids, focused, fallback]);

  useLayoutEffect(() => {
    if (selected !== null) ref.current?.querySelector('.map-selected')?.scrollIntoView({ block: 'nearest' });
  }, [selected]);

  const onKeyDown = (event: KeyboardEvent) => {
    const from = thingOf(event.target);
    if (from === null || event.ctrlKey || event.altKey || event.metaKey) return;
    // From a host's free space, which is not one of the buttons, navigation starts at the host's header.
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
