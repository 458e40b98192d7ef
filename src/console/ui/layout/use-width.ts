import { useCallback, useState } from 'react';

/**
 * Returns the width of an element, and the ref to attach to it. The width is `assumed` until the browser reports it, so
 * no layout is forced.
 */
export const useWidth = (assumed: number) => {
  const [width, setWidth] = useState(assumed);
  const ref = useCallback((element: HTMLElement | null) => {
    if (!element) return undefined;
    const observer = new ResizeObserver(
      ([entry]) => entry?.contentRect.width > 0 && setWidth(entry.contentRect.width),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [width, ref] as const;
};
