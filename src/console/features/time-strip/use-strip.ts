/** The state of the strip, and the functions that seek and zoom. */
import { useState } from 'react';
import { useGoToTime, type Destination } from '../../api-hooks/timeline.ts';
import { outlineEnd } from '../../../simulation/domain/replay/timeline.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { clamp } from '../../../lib/format/numbers.ts';
import { useLanes } from './lanes.ts';
import { periodOf, zoomAround, type Period, type Zoom } from './scale.ts';
import { useOutline } from './use-outline.ts';

export type Strip = ReturnType<typeof useStrip>;

export const useStrip = (isOpen: boolean) => {
  const goToTime = useGoToTime();
  const pastAt = useDatacenter(({ past, at }) => past && at);
  const isPast = pastAt !== null;
  const epoch = useDatacenter((state) => state.epoch);
  /** The target of a seek in progress. The knob moves there immediately, before the window has caught up. */
  const [aim, setAim] = useState<SimMs | null>(null);
  const [zoom, setZoom] = useState<Zoom>(null);
  const outline = useOutline(zoom);
  const all = useLanes(outline, isOpen);
  const current = all.find(({ isCurrent }) => isCurrent)!;

  // There is room for one other lane: the branch that was left last, or else the newest.
  const [visited, setVisited] = useState([current.id]);
  if (visited[0] !== current.id) setVisited([current.id, visited[0]]);
  const other = all.find(({ id }) => id === visited[1]) ?? all.findLast(({ isCurrent }) => !isCurrent);
  const lanes = all.filter((lane) => lane === current || lane === other);

  const end = outlineEnd(current.end, [other?.end ?? 0]);
  const period = periodOf(zoom, end);
  const span = period.to - period.from;
  const at = aim ?? pastAt ?? current.end;

  // The period follows a knob that jumps or plays out of view, but not the running present.
  const movement = isPast ? `${at}` : `now ${epoch}`;
  const [followed, follow] = useState(movement);
  if (zoom !== null && !isOpen) setZoom(null);
  else if (followed !== movement) {
    follow(movement);
    if (at < period.from || at > period.to) setZoom(zoomAround({ at, fraction: 0.5 }, span, end));
  }

  const go = (to: Destination): void => {
    const target = typeof to === 'number' ? clamp(to, 0, current.end) : null;
    setAim(target);
    void goToTime(target === current.end ? 'live' : (target ?? to)).then(() =>
      setAim((newest) => (newest === target ? null : newest)),
    );
  };

  return {
    at,
    isPast,
    period,
    lanes,
    current,
    other,
    marks: outline?.marks.filter((mark) => mark.at <= current.end) ?? [],
    isSeeking: aim !== null,
    isZoomed: zoom !== null,
    go,
    zoomBy: (factor: number, anchor = at) =>
      setZoom(
        zoomAround({ at: anchor, fraction: clamp((anchor - period.from) / span, 0, 1) }, span / factor, end),
      ),
    zoomTo: ({ from, to }: Period) =>
      setZoom(zoomAround({ at: from, fraction: 0.2 }, (to - from) / 0.6, end)),
    showAll: () => setZoom(null),
  };
};
