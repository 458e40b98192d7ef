/** Animates objects from their old slot to their new one. Only this animation re-renders on every screen refresh. */
import { useLayoutEffect, useRef, useState } from 'react';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { useAnimationTime, useDatacenter, useNow, usePrefersReducedMotion } from '../../store/hooks.tsx';
import type { Point } from '../../view-models/layout/geometry.ts';
import {
  screenTimeOf,
  tripsOf,
  wayLeft,
  withPace,
  type MovingObject,
  type MoveAnimation,
  type Pace,
} from './trips.ts';

/** Returns the offset from an object's place back to its origin, or undefined if either is not drawn. */
export type WayBack = (trip: MoveAnimation, element: HTMLElement) => Point | undefined;

/** Returns the speeds at which this run has played. Steps and full speed count as 1×, so that they leave nothing in midair. */
const usePaces = (at: SimMs): readonly Pace[] => {
  const speed = useDatacenter(({ transport }) =>
    transport.mode === 'playing' && transport.speed !== 'max' ? (transport.filmSpeed ?? transport.speed) : 1,
  );
  const epoch = useDatacenter((state) => state.epoch);
  const first = [{ at, shownAt: 0, speed: 1 }];
  const [known, setKnown] = useState({ epoch, paces: first });
  if (known.epoch !== epoch) setKnown({ epoch, paces: first });
  else if (known.paces.at(-1)!.speed !== speed) setKnown({ epoch, paces: withPace(known.paces, at, speed) });
  return known.paces;
};

/** Animates the objects inside the picture or list element in which it is rendered. */
export function Travel({ travelers, wayBack }: { travelers: readonly MovingObject[]; wayBack: WayBack }) {
  const at = useNow();
  const paces = usePaces(at);
  const trips = tripsOf(travelers, paces);
  const isStill = usePrefersReducedMotion();
  const due = isStill ? [] : trips.filter(({ until }) => screenTimeOf(at, paces) < until);
  // `data-at` is the simulated time that is drawn, which the film strips wait for.
  return (
    <span hidden data-at={at}>
      {due.length > 0 && <Traveling trips={due} paces={paces} wayBack={wayBack} />}
    </span>
  );
}

/** `way` is the offset from the element's position back to its origin. */
type Route = { trip: MoveAnimation; element: HTMLElement; way: Point };

const routesOf = (frame: Element, trip: MoveAnimation, wayBack: WayBack): Route[] => {
  const element = frame.querySelector<HTMLElement>(`[data-id="${trip.id}"]`);
  const way = element && wayBack(trip, element);
  return way ? [{ trip, element, way }] : [];
};

const shift = (element: HTMLElement, translate: string): void => {
  element.style.translate = translate;
  element.toggleAttribute('data-floating', translate !== '');
};

type TravelingProps = { trips: readonly MoveAnimation[]; paces: readonly Pace[]; wayBack: WayBack };

function Traveling({ trips, paces, wayBack }: TravelingProps) {
  const anchor = useRef<HTMLSpanElement>(null);
  const routes = useRef<Route[]>([]);
  const now = screenTimeOf(useAnimationTime(), paces);
  // A list measures its ways, which forces a layout. So they are found once per simulation frame, not on every screen refresh.
  useLayoutEffect(() => {
    const frame = anchor.current?.closest('.map-frame, .map-list');
    const measured = frame ? trips.flatMap((trip) => routesOf(frame, trip, wayBack)) : [];
    routes.current = measured;
    return () => {
      for (const { element } of measured) shift(element, '');
    };
  }, [trips, wayBack]);
  useLayoutEffect(() => {
    for (const { trip, element, way } of routes.current) {
      const left = wayLeft(trip, now);
      shift(element, `${way.x * left}px ${way.y * left}px`);
    }
  });
  return <span ref={anchor} hidden />;
}
