import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { Icon } from '../../ui/icons.tsx';
import { DropDowntime } from './drop-downtime.tsx';
import type { Drag } from './use-drag.ts';

const WIDEST_PX = 360;

/** What is carried, beside the pointer. It alone is drawn again as the pointer moves. */
export function DragGhost({ drag }: { drag: Drag }) {
  const [at, setAt] = useState(drag.start);
  useEffect(() => {
    const follow = (event: globalThis.PointerEvent) => setAt({ x: event.clientX, y: event.clientY });
    window.addEventListener('pointermove', follow);
    return () => window.removeEventListener('pointermove', follow);
  }, []);
  // Near the right edge, the label is on the left of the pointer, so that it is not cut off.
  const x = at.x + WIDEST_PX > innerWidth ? `calc(${at.x - 10}px - 100%)` : `${at.x + 10}px`;
  return createPortal(
    <div className="map-ghost" style={{ transform: `translate(${x}, ${at.y + 8}px)` }}>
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
