import { useEffect, useEffectEvent, useLayoutEffect, useState, type RefObject } from 'react';
import { flushSync } from 'react-dom';

const OVERSCAN = 8;
/** The value of `--row-height` at the font size for which column widths are specified. */
const BASE_ROW_HEIGHT = 26;
/** The height assumed for a frame that is not laid out, so that lines are still rendered for screen readers. */
const UNMEASURED_HEIGHT = 400;

/**
 * Measures the frame before the first paint, so that columns do not jump. The width is 0 while the frame is not laid
 * out.
 */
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

/**
 * Returns the indexes of the lines to render. `top` is the first visible line, and `room` the number of lines that fit
 * below the header.
 */
const linesAround = (top: number, room: number, count: number): number[] => {
  // Clamp `top`: when a list shrinks, the browser corrects the scroll position only afterward.
  const first = Math.max(0, Math.min(top, count - room));
  const from = Math.max(0, first - OVERSCAN);
  return Array.from({ length: Math.min(count, first + room + OVERSCAN) - from }, (_, i) => from + i);
};

/**
 * Virtualizes a grid: returns the lines to render and a way to scroll to one. The current line is always rendered,
 * because `aria-activedescendant` refers to it. All lines have the same height, so rendering needs no measurement,
 * which would force a synchronous layout.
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
    // Render before the next paint, or fast scrolling would show empty lines.
    const onScroll = () => flushSync(follow);
    follow();
    element.addEventListener('scroll', onScroll, { passive: true });
    return () => element.removeEventListener('scroll', onScroll);
  }, [frame, rowHeight]);

  /** Scrolls no further than needed, and returns the first line in sight. */
  const reveal = (index: number): number => {
    const element = frame.current;
    if (!element?.clientHeight) return top;
    const [minTop, maxTop] = [
      headerHeight + (index + 1) * rowHeight - element.clientHeight,
      index * rowHeight,
    ];
    const wanted = Math.min(maxTop, Math.max(minTop, element.scrollTop));
    if (wanted !== element.scrollTop) element.scrollTo({ top: wanted });
    return Math.floor(wanted / rowHeight);
  };
  // An expanding details pane must not cover the row that it describes.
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
    /** The font size scales with the row height. */
    scale: headerHeight / BASE_ROW_HEIGHT,
    pageSize: () => Math.max(1, Math.floor(fitting) - 2),
    /** Sets `top` right away, so that the lines render together with the selection and not again after the scroll event. */
    scrollTo: (index: number) => setTop(reveal(index)),
  };
}
