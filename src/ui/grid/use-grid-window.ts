import { useEffect, useEffectEvent, useLayoutEffect, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';

const OVERSCAN = 8;
/** `--row-height` at the type size for which the widths of columns are given. */
const BASE_ROW_HEIGHT = 26;
/** A frame without a height is not laid out (yet): lines are drawn all the same, for whoever reads instead of looks. */
const UNMEASURED_HEIGHT = 400;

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

/** The lines to draw. `top` is the first line in sight, and `room` the number of lines that fit below the header. */
const linesAround = (top: number, room: number, count: number): number[] => {
  // The browser scrolls back only after a list has become shorter.
  const first = Math.max(0, Math.min(top, count - room));
  const from = Math.max(0, first - OVERSCAN);
  return Array.from({ length: Math.min(count, first + room + OVERSCAN) - from }, (_, i) => from + i);
};

/**
 * Which lines are in sight, and how to bring one into sight. The current line is always drawn: focus points at it. All
 * lines have one height, so drawing needs no measurement, which would make the browser lay out the page at once.
 */
export function useGridWindow(
  frame: RefObject<HTMLDivElement | null>,
  { count, current, rowLines }: Record<'count' | 'current' | 'rowLines', number>,
) {
  const { width, height, rowHeight: headerHeight } = useMeasures(frame);
  const rowHeight = headerHeight * rowLines;
  const [top, setTop] = useState(0);
  useLayoutEffect(() => {
    const element = frame.current!;
    const follow = () => setTop(Math.floor(element.scrollTop / rowHeight));
    // Before the next paint, or fast scrolling would show empty lines.
    const onScroll = () => flushSync(follow);
    follow();
    element.addEventListener('scroll', onScroll, { passive: true });
    return () => element.removeEventListener('scroll', onScroll);
  }, [frame, rowHeight]);

  /** Scrolls no further than needed, and returns the first line in sight. */
  const reveal = (index: number): number => {
    const element = frame.current;
    if (!element?.clientHeight) return top;
    const [least, most] = [headerHeight + (index + 1) * rowHeight - element.clientHeight, index * rowHeight];
    const wanted = Math.min(most, Math.max(least, element.scrollTop));
    if (wanted !== element.scrollTop) element.scrollTo({ top: wanted });
    return Math.floor(wanted / rowHeight);
  };
  // Details that expand must not cover the row that they are about.
  const keepInSight = useEffectEvent(() => current >= 0 && reveal(current));
  useEffect(() => {
    if (height > 0) keepInSight();
  }, [height]);

  const fitting = (height || UNMEASURED_HEIGHT) / rowHeight;
  const indexes = linesAround(top, Math.ceil(fitting) - 1, count);
  const isElsewhere = current >= 0 && current < count && !indexes.includes(current);
  return {
    indexes: isElsewhere ? [...indexes, current].toSorted((a, b) => a - b) : indexes,
    isMeasured: width !== null,
    width: width ?? 0,
    /** Type grows in step with the rows. */
    scale: headerHeight / BASE_ROW_HEIGHT,
    pageSize: () => Math.max(1, Math.floor(fitting) - 2),
    /** The lines are drawn with the selection, not once more after the scroll event. */
    scrollTo: (index: number) => setTop(reveal(index)),
  };
}
