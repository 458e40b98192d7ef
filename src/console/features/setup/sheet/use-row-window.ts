/** Finds the rows of a long sheet that are near the visible part of its pane. The others are not drawn. */
import { useEffect, useRef, useState } from 'react';

/** A sheet of up to this many rows is drawn whole. It is also more than any screen shows. */
const WINDOW = 90;
const STEP = 15;

export const useRowWindow = (count: number) => {
  const body = useRef<HTMLTableSectionElement>(null);
  const [{ first, rowPx }, setWindow] = useState({ first: 0, rowPx: 27 });
  const isLong = count > WINDOW;
  useEffect(() => {
    const pane = body.current?.closest('.setup-pane');
    if (!isLong || !pane) return undefined;
    const measure = () => {
      const px = body.current!.querySelector('[aria-rowindex]')!.getBoundingClientRect().height || 27;
      const above = (pane.getBoundingClientRect().top - body.current!.getBoundingClientRect().top) / px;
      const next = Math.max(0, (Math.floor(above / STEP) - 1) * STEP);
      setWindow((last) => (last.first === next && last.rowPx === px ? last : { first: next, rowPx: px }));
    };
    measure();
    pane.addEventListener('scroll', measure, { passive: true });
    return () => pane.removeEventListener('scroll', measure);
  }, [isLong]);
  const from = Math.max(0, Math.min(first, count - WINDOW));
  return { body, from, to: Math.min(count, from + WINDOW), rowPx };
};
