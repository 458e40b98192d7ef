import { useLayoutEffect, useState, type RefObject } from 'react';
import { WIDE } from './drawing.ts';
import type { Size } from '../../../console/view-models/layout/geometry.ts';
import { FONT_SIZE, PIXEL } from './geometry.ts';

/** Returns the size of an element in whole stage units (`--u`), and the zoom at which a pixel of the layout fits them. */
export const useSize = (ref: RefObject<HTMLElement | null>): Size & { zoom: number } => {
  const [size, setSize] = useState({ ...WIDE, zoom: 1 });
  useLayoutEffect(() => {
    const element = ref.current!;
    // A ResizeObserver reports only on elements of its own window.
    const screen = element.ownerDocument.defaultView!;
    const measure = () => {
      const unit = parseFloat(screen.getComputedStyle(element).fontSize) / FONT_SIZE;
      const [w, h] = [Math.floor(element.clientWidth / unit), Math.floor(element.clientHeight / unit)];
      const zoom = unit * PIXEL;
      if (w > 0 && h > 0)
        setSize((old) => (old.w === w && old.h === h && old.zoom === zoom ? old : { w, h, zoom }));
    };
    measure();
    const observer = new screen.ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [ref]);
  return size;
};
