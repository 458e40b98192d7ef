/** Measures the room that a picture has. This and the widths of texts are all that the Map reads from the page. */
import { useLayoutEffect, useRef, useState } from 'react';
import { same } from '../../../lib/same.ts';
import type { MeasureText, Size } from '../../view-models/layout/geometry.ts';

/** The size of the smallest font in the layout's pixels. */
const FONT_SIZE = 12;

/** The size is in the layout's pixels, which the page enlarges by `zoom`. */
export type PaneSize = Size & { zoom: number };
/** `isUpright`: the pane is in a window that is taller than wide. */
export type Pane = Size & { em: number; measure: MeasureText; isUpright: boolean };

/** A picture zooms in a few steps, once its pane would still have the room of a window of 1280 by 720. */
const ZOOMS = [4 / 3, 7 / 6];
const DEFAULT_SIZE: Size = { w: 840, h: 490 };

/** A narrower pane, such as a hidden one, cuts the picture off. */
const NARROWEST = 260;

/** No picture has smaller text than the theme. With `mayZoom`, a large pane has larger text. */
export const sizeIn = ({ w, h, em }: Pane, mayZoom = false): PaneSize => {
  const fitting = mayZoom
    ? ZOOMS.find((zoom) => w / zoom >= DEFAULT_SIZE.w && h / zoom >= DEFAULT_SIZE.h)
    : undefined;
  const zoom = Math.max(em / FONT_SIZE, fitting ?? 1);
  return { w: Math.max(NARROWEST, w / zoom), h: h / zoom, zoom };
};

const measurers = new Map<string, MeasureText>();

/**
 * Returns a function that measures text and caches the widths, because system fonts differ in width by a quarter.
 * Without a canvas it estimates.
 */
const measurerOf = (family: string): MeasureText => {
  const known = measurers.get(family);
  if (known) return known;
  const pen = typeof OffscreenCanvas === 'undefined' ? null : new OffscreenCanvas(1, 1).getContext('2d');
  const widths = new Map<string, number>();
  const measure: MeasureText = (text, isBold = false) => {
    if (pen === null) return text.length * FONT_SIZE * 0.65;
    // The page uses tabular figures, which are all as wide as a zero.
    const plain = text.replaceAll(/\d/g, '0');
    const key = `${isBold} ${plain}`;
    if (!widths.has(key)) {
      pen.font = `${isBold ? 600 : 400} ${FONT_SIZE}px ${family}`;
      widths.set(key, Math.ceil(pen.measureText(plain).width));
    }
    return widths.get(key)!;
  };
  measurers.set(family, measure);
  return measure;
};

/**
 * A pane that opens below the picture, inside an ancestor with `data-picture-room`, takes no room from the layout. The
 * picture keeps its size, and scrolls.
 */
const heightOf = (element: HTMLElement): number => {
  const room = element.closest('[data-picture-room]');
  const covered = room ? room.getBoundingClientRect().bottom - element.getBoundingClientRect().bottom : 0;
  return element.clientHeight + (element.closest('.map-full-screen') ? 0 : Math.max(0, Math.round(covered)));
};

const paneOf = (element: HTMLElement): Pane => {
  const screen = element.ownerDocument.defaultView!;
  const { fontSize, fontFamily } = screen.getComputedStyle(element);
  const em = Number.parseFloat(fontSize) || FONT_SIZE;
  // A slide for the printer has its own shape.
  const isUpright = screen.innerWidth < screen.innerHeight && !element.closest('.ui-printed');
  return { w: element.clientWidth, h: heightOf(element), em, measure: measurerOf(fontFamily), isUpright };
};

/** Measures the element that gets `ref`. `pane` is null until the first measurement. */
export const usePane = () => {
  const ref = useRef<HTMLDivElement>(null);
  const [pane, setPane] = useState<Pane | null>(null);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      const next = paneOf(element);
      setPane((last) => (same(last, next) ? last : next));
    };
    measure();
    // A ResizeObserver reports only on elements of its own window.
    const observer = new element.ownerDocument.defaultView!.ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return { ref, pane };
};
