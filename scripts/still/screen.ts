/** A window without a browser, whose screen and picture have the sizes that they are given. Import it before the console. */
import { Window } from 'happy-dom';

export type Screen = { width: number; isTouch: boolean };
/** The room for the picture, and the size of its smallest text. */
export type Room = { w: number; h: number; em: number };

/** The mean width of a letter in em, in the fonts of common systems. Only where the picture changes its form depends on it. */
const LETTER = 0.6;

let screen: Screen = { width: 1440, isTouch: false };
let room: Room = { w: 968, h: 660, em: 12 };
const observers = new Set<() => void>();

/** The media queries about the screen that the console has asked since `setScreen`, with their answers. */
export const asked = new Map<string, boolean>();

const holds = (feature: string): boolean => {
  const [, name, value] = /\(([\w-]+): (.+)\)/.exec(feature)!;
  if (name === 'max-width') return screen.width <= Number.parseFloat(value);
  if (name === 'min-width') return screen.width >= Number.parseFloat(value);
  return name === 'pointer' && value === (screen.isTouch ? 'coarse' : 'fine');
};

const matchMedia = (query: string) => {
  const matches = query.split(',').some((all) => all.split(' and ').every(holds));
  if (/width|pointer/.test(query)) asked.set(query, matches);
  return { matches, addEventListener() {}, removeEventListener() {} };
};

class ResizeObserver {
  readonly changed: () => void;
  constructor(changed: () => void) {
    this.changed = changed;
  }
  observe = () => observers.add(this.changed);
  disconnect = () => observers.delete(this.changed);
}

const pen = { measureText: (text: string) => ({ width: text.length * room.em * LETTER }) };

const window = new Window({ url: 'http://localhost/' });
Object.defineProperties(window.HTMLElement.prototype, {
  clientWidth: { get: () => room.w },
  clientHeight: { get: () => room.h },
});
const getComputedStyle = () => ({ fontSize: `${room.em}px` });
const globals = {
  // A picture measures itself through its own window, which may be a second one.
  window: Object.assign(window, { matchMedia, getComputedStyle, ResizeObserver }),
  document: window.document,
  Element: window.Element,
  HTMLElement: window.HTMLElement,
  Node: window.Node,
  MutationObserver: window.MutationObserver,
  location: window.location,
  navigator: window.navigator,
  localStorage: window.localStorage,
  addEventListener: window.addEventListener.bind(window),
  removeEventListener: window.removeEventListener.bind(window),
  requestAnimationFrame: () => 0,
  cancelAnimationFrame() {},
  getComputedStyle,
  OffscreenCanvas: class {
    getContext = () => pen;
  },
  matchMedia,
  ResizeObserver,
};
for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value });

export const setScreen = (next: Screen): void => {
  screen = next;
  asked.clear();
};

export const setRoom = (next: Room): void => {
  room = next;
  for (const changed of observers) changed();
};
