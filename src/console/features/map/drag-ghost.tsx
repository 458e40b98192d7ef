import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { Icon } from '../../ui/controls/icons.tsx';
import { DropDowntime } from './drop-downtime.tsx';
import type { Point } from '../../view-models/layout/geometry.ts';
import type { Drag } from './use-drag.ts';
import './drag-ghost.css';

const WIDEST_PX = 360;
const ABOVE_FINGER_PX = 36;

/**
 * Places the label above a finger, which would hide it, or beside a mouse pointer, and keeps it within the window's
 * width.
 */
const positionOf = ({ x, y }: Point, byFinger: boolean): string => {
  if (byFinger) return `clamp(0px, ${x}px - 50%, 100vw - 100%), calc(${y - ABOVE_FINGER_PX}px - 100%)`;
  return `${x + WIDEST_PX > innerWidth ? `max(0px, ${x - 10}px - 100%)` : `${x + 10}px`}, ${y + 8}px`;
};

/**
 * The label that follows the pointer during a drag. It holds the position itself, so that nothing else re-renders on a
 * move.
 */
export function DragGhost({ drag }: { drag: Drag }) {
  const [at, setAt] = useState(drag.start);
  useEffect(() => {
    const follow = (event: globalThis.PointerEvent) => setAt({ x: event.clientX, y: event.clientY });
    window.addEventListener('pointermove', follow);
    return () => window.removeEventListener('pointermove', follow);
  }, []);
  return createPortal(
    <div className="map-ghost" style={{ transform: `translate(${positionOf(at, drag.byFinger)})` }}>
      <Icon name="migrate" size={12} />
      <span>
        {drag.name}
        {drag.over === null
          ? ': drop it on a highlighted node'
          : `: ${drag.order === 'liveMigrate' ? 'live' : 'quick'} migration`}
        {drag.over !== null && <DropDowntime carried={drag} to={drag.over} />}
      </span>
    </div>,
    document.body,
  );
}
