/** The strip as a slider, for pointer, keyboard and screen reader. */
import { useEffect, useRef, useState, type KeyboardEvent, type MouseEvent, type PointerEvent } from 'react';
import { useSwitchBranch } from '../../api-hooks/timeline.ts';
import { momentText } from '../../store/clock.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { availableCountIn } from '../../store/selectors/vms/never-started.ts';
import { availableText } from '../../store/selectors/vms/vm-rows.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { ClosedDrawing, LANES_HEIGHT, LANES_TOP, OpenDrawing } from './drawing.tsx';
import { narrowOutageAt, roundStep, timeAt, xOf, type TimeScale } from './scale.ts';
import type { Strip } from './use-strip.ts';

export const ZOOM_STEP = 4;
const SNAP_PX = 5;
const KEYS =
  'Arrow keys move through time. Page Up and Page Down go to the previous and next mark, plus and minus zoom, End goes back to now, and Enter continues from here.';

/**
 * Returns the slider's `aria-valuetext`. It stays the same while time runs, because a screen reader announces every
 * change.
 */
const useValueText = ({ marks }: Strip): string =>
  useDatacenter((state) => {
    const { past, at, transport, datacenter } = state;
    if (!past) return 'Now';
    if (transport.mode === 'playing') return 'Replaying';
    const time = `${momentText(datacenter!.startsAt, at, past.now)}, ${formatDuration(past.now - at)} ago`;
    return [
      time,
      marks.find((mark) => mark.at === at)?.text,
      availableText(availableCountIn(state), ' virtual machines'),
    ]
      .filter(Boolean)
      .join('. ');
  });

const onKey = (event: KeyboardEvent, strip: Strip, onContinue: () => void): void => {
  const { at, period, go, zoomBy } = strip;
  const step = roundStep((period.to - period.from) / 200) * (event.shiftKey ? 10 : 1);
  const acts: Partial<Record<string, () => void>> = {
    ArrowLeft: () => go(at - step),
    ArrowDown: () => go(at - step),
    ArrowRight: () => go(at + step),
    ArrowUp: () => go(at + step),
    PageUp: () => go('previous'),
    PageDown: () => go('next'),
    Home: () => go(0),
    End: () => go('live'),
    '+': () => zoomBy(ZOOM_STEP),
    '=': () => zoomBy(ZOOM_STEP),
    '-': () => zoomBy(1 / ZOOM_STEP),
    '0': strip.showAll,
    Enter: onContinue,
  };
  const act = acts[event.key];
  if (!act || event.ctrlKey || event.altKey || event.metaKey) return;
  event.preventDefault();
  act();
};

const pointerPositionOf = ({ currentTarget, clientX, clientY }: MouseEvent) => {
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: clientX - left, y: clientY - top };
};

const usePointer = (strip: Strip, scale: TimeScale, isOpen: boolean) => {
  const switchTo = useSwitchBranch();
  const { marks, lanes, current, go } = strip;
  /** `click` runs if the pointer is released where it was pressed. */
  const pressed = useRef<{ clientX: number; click: (() => void) | null } | null>(null);
  const markAt = (x: number) => {
    const away = ({ at }: { at: number }) => Math.abs(xOf(scale, at) - x);
    return marks.filter((mark) => away(mark) <= SNAP_PX).sort((a, b) => away(a) - away(b))[0];
  };
  return {
    onPointerDown: (event: PointerEvent) => {
      if (event.button !== 0) return;
      event.currentTarget.setPointerCapture(event.pointerId);
      const { x, y } = pointerPositionOf(event);
      const lane = (isOpen && lanes[Math.floor(((y - LANES_TOP) / LANES_HEIGHT) * lanes.length)]) || current;
      const isOther = !lane.isCurrent && Math.abs(x - xOf(scale, strip.at)) > SNAP_PX;
      const outage = narrowOutageAt(scale, [...current.failures, ...current.planned], x);
      pressed.current = {
        clientX: event.clientX,
        click: () => (isOther ? switchTo(lane.id) : outage && strip.zoomTo(outage)),
      };
      if (!isOther) go(outage?.from ?? markAt(x)?.at ?? timeAt(scale, x));
    },
    onPointerMove: (event: PointerEvent<HTMLElement>) => {
      const { x } = pointerPositionOf(event);
      const press = pressed.current;
      event.currentTarget.setAttribute('title', markAt(x)?.text ?? '');
      if (!press || (press.click && Math.abs(event.clientX - press.clientX) < 3)) return;
      press.click = null;
      go(timeAt(scale, x));
    },
    onPointerUp: () => pressed.current?.click?.(),
    onLostPointerCapture: () => {
      pressed.current = null;
    },
  };
};

type SliderProps = { strip: Strip; isOpen: boolean; onContinue: () => void };

export function Slider({ strip, isOpen, onContinue }: SliderProps) {
  const box = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => {
    const observer = new ResizeObserver(([{ contentRect }]) => setWidth(contentRect.width));
    observer.observe(box.current!);
    return () => observer.disconnect();
  }, []);
  const { at, current, marks, lanes, period, isPast } = strip;
  const scale = { ...period, width };
  const drawn = { scale, current, marks, at };
  return (
    <div
      ref={box}
      className="time-slider"
      data-seeking={strip.isSeeking || undefined}
      role="slider"
      tabIndex={0}
      aria-label="History"
      aria-describedby="time-keys"
      aria-valuemin={0}
      aria-valuemax={100}
      aria-valuenow={isPast ? Math.floor((100 * at) / Math.max(1, current.end)) : 100}
      aria-valuetext={useValueText(strip)}
      onKeyDown={(event) => onKey(event, strip, onContinue)}
      onWheel={(event) =>
        !event.ctrlKey && strip.zoomBy(2 ** (-event.deltaY / 120), timeAt(scale, pointerPositionOf(event).x))
      }
      {...usePointer(strip, scale, isOpen)}
    >
      <span id="time-keys" hidden>
        {KEYS}
      </span>
      {isOpen ? <OpenDrawing {...drawn} lanes={lanes} /> : <ClosedDrawing {...drawn} />}
    </div>
  );
}
