/** Renders the Map as it opens, with no layer selected, and reads the parts that it draws. */
import { cleanup, render } from '@testing-library/react';
import { beforeAll } from 'vitest';
import type { PartState } from '../../../view-models/picture/part-state.ts';
import type { DatacenterStore } from '../../../store/datacenter-store.ts';
import { DatacenterProvider } from '../../../store/hooks.tsx';
import { MapPane } from '../map-pane.tsx';
import { SmallMap } from '../small-map.tsx';

const nothing = () => null;
const HANDLERS = {
  onSelect: nothing,
  onOpen: nothing,
  onCard: nothing,
  onMenu: nothing,
  onDrop: nothing,
  carriedOf: nothing,
};

/**
 * Each map with its size in a window of 1280 by 720, or on a phone. Without a canvas, text measures a fifth wider, and
 * so do the pictures.
 */
const MAPS = {
  full: { w: 1_000, h: 490, view: <MapPane selected={null} {...HANDLERS} /> },
  phone: { w: 430, h: 520, view: <MapPane selected={null} {...HANDLERS} /> },
  compared: { w: 600, h: 240, view: <SmallMap /> },
};
export type MapName = keyof typeof MAPS;

let room = MAPS.full;

/** Stubs the pane's size, since happy-dom does no layout. A spy would retain every page that read the size. */
export const withPanes = (): void =>
  beforeAll(() => {
    const before = Object.getOwnPropertyDescriptors(HTMLElement.prototype);
    Object.defineProperties(HTMLElement.prototype, {
      clientWidth: { get: () => room.w },
      clientHeight: { get: () => room.h },
    });
    const { clientWidth, clientHeight } = before;
    return () => void Object.defineProperties(HTMLElement.prototype, { clientWidth, clientHeight });
  });

/** A drawn part. `text` is its visible text, without the label for screen readers. */
export type Drawn = { id: string; kind: string; state: PartState; text: string };

const textOf = (element: Element): string => {
  const copy = element.cloneNode(true) as Element;
  for (const hidden of copy.querySelectorAll('.ui-visually-hidden, style')) hidden.remove();
  return copy.textContent;
};

/** Renders a map and leaves it mounted, for tests of how its elements nest. */
export const pageOf = (name: MapName, store: DatacenterStore, view = MAPS[name].view): HTMLElement => {
  room = MAPS[name];
  return render(
    <DatacenterProvider store={store}>
      <style>{'.map-pane { font-size: 12px }'}</style>
      {view}
    </DatacenterProvider>,
  ).container;
};

export const drawnOn = (name: MapName, store: DatacenterStore) => {
  const container = pageOf(name, store);
  const all = (selector: string) => [...container.querySelectorAll<HTMLElement>(selector)];
  const drawn = {
    parts: all('[data-part]').map((element): Drawn => {
      const { part, kind, state } = element.dataset;
      return { id: part!, kind: kind!, state: state as PartState, text: textOf(element) };
    }),
    /** The steps shown by the arrows of memory transfers. */
    steps: all('[data-step]').map(({ dataset }) => dataset.step!),
    text: textOf(container),
  };
  cleanup();
  return drawn;
};
