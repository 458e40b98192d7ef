/** Finds the rows of a long sheet that are near the window. The others are not drawn. */
import { useEffect, useRef, useState } from 'react';
import { same } from '../../../../lib/same.ts';

/** So many rows are drawn until the window is measured, and in any case. */
const MIN_ROWS = 45;
const STEP = 8;

export const useRowWindow = (count: number) => {
  const body = useRef<HTMLTableSectionElement>(null);
  const [{ first, rows, rowPx }, setWindow] = useState({ first: 0, rows: MIN_ROWS, rowPx: 27 });
  const isLong = count > MIN_ROWS;
  useEffect(() => {
    if (!isLong) return undefined;
    const measure = () => {
      const px = body.current!.querySelector('[aria-rowindex]')!.getBoundingClientRect().height || 27;
      const above = -body.current!.getBoundingClientRect().top / px;
      const next = {
        first: Math.max(0, (Math.floor(above / STEP) - 1) * STEP),
        rows: Math.max(MIN_ROWS, Math.ceil(innerHeight / px) + 2 * STEP),
        rowPx: px,
      };
      setWindow((last) => (same(last, next) ? last : next));
    };
    measure();
    // In a low window the whole dialog scrolls, and not the pane.
    const closed = new AbortController();
    for (const type of ['scroll', 'resize'])
      addEventListener(type, measure, { capture: true, passive: true, signal: closed.signal });
    return () => closed.abort();
  }, [isLong]);
  const from = Math.max(0, Math.min(first, count - rows));
  return { body, from, to: Math.min(count, from + rows), rowPx };
};
