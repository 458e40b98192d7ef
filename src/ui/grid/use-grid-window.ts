import { observeElementRect, useVirtualizer, type Virtualizer } from '@tanstack/react-virtual';
import { useEffect, useEffectEvent, useLayoutEffect, useState, type RefObject } from 'react';

const OVERSCAN = 8;
/** `--row-height` at the type size for which the widths of columns are given. */
const BASE_ROW_HEIGHT = 26;
const UNMEASURED = { width: 800, height: 400 };

/** A frame without a height is not laid out (yet): lines are drawn all the same, for whoever reads instead of looks. */
const observeFrame = (
  virtual: Virtualizer<HTMLDivElement, Element>,
  tell: (rect: { width: number; height: number }) => void,
) => observeElementRect(virtual, (rect) => tell(rect.height > 0 ? rect : UNMEASURED));

/** Measured before the first paint, so that columns do not jump. The width is 0 while the frame is not laid out. */
function useMeasures(frame: RefObject<HTMLDivElement | null>) {
  const [width, setWidth] = useState<number | null>(null);
  const [height, setHeight] = useState(0);
  const [rowHeight, setRowHeight] = useState(BASE_ROW_HEIGHT);
  useLayoutEffect(() => {
    const element = frame.current!;
    const measure = () => {
      setWidth(element.clientWidth);
      setHeight(element.clientHeight);
      setRowHeight(parseFloat(getComputedStyle(element).getPropertyValue('--row-height')) || BASE_ROW_HEIGHT);
    };
    const observer = new ResizeObserver(measure);
    measure();
    observer.observe(element);
    return () => observer.disconnect();
  }, [frame]);
  return { width, height, rowHeight };
}

/** Which lines are in sight, and how to bring one into sight. The current line is always drawn: focus points at it. */
export function useGridWindow(frame: RefObject<HTMLDivElement | null>, count: number, current: number) {
  'use no memo'; // The virtualizer is one object that changes inside; the compiler would not see it.
  const { width, height, rowHeight } = useMeasures(frame);
  // oxlint-disable-next-line react/incompatible-library -- left out of the compiler above
  const virtual = useVirtualizer({
    count,
    getScrollElement: () => frame.current,
    estimateSize: () => rowHeight,
    // The header is as high as a row. A new padding also makes the virtualizer place its lines again.
    paddingStart: rowHeight,
    scrollPaddingStart: rowHeight,
    overscan: OVERSCAN,
    initialRect: UNMEASURED,
    observeElementRect: observeFrame,
  });
  // Details that expand must not cover the row that they are about.
  const keepInSight = useEffectEvent(() => current >= 0 && virtual.scrollToIndex(current, { align: 'auto' }));
  useEffect(() => {
    if (height > 0) keepInSight();
  }, [height]);
  const indexes = virtual.getVirtualItems().map((item) => item.index);
  if (current >= 0 && current < count && !indexes.includes(current)) indexes.push(current);
  return {
    indexes: indexes.filter((index) => index < count).toSorted((a, b) => a - b),
    isMeasured: width !== null,
    width: width ?? 0,
    /** Type grows in step with the rows. */
    scale: rowHeight / BASE_ROW_HEIGHT,
    pageSize: () => Math.max(1, Math.floor((height || UNMEASURED.height) / rowHeight) - 2),
    scrollTo: (index: number) => virtual.scrollToIndex(index, { align: 'auto' }),
  };
}
