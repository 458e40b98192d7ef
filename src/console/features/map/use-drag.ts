/** Handles dragging a virtual machine's tile onto a host. The context menu is the keyboard equivalent. */
import { useEffect, useEffectEvent, useRef, useState, type MouseEvent, type PointerEvent } from 'react';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { useVerdicts, type ActionVerdicts } from '../../ui/menus/checked.ts';
import { scrollAtEdge } from '../../ui/input/edge-scroll.ts';
import { contains, distance, type Point } from '../../view-models/layout/geometry.ts';
import { boxOf, thingOf } from './thing.tsx';

/** How far, in pixels, a press may move and still be a click. */
const SLIP = { mouse: 6, finger: 12 };
/** A touch held this long picks up the tile, before the browser would open its context menu. */
const HOLD_MS = 350;

export type DraggedVm = {
  vm: VmId;
  name: string;
  order: 'liveMigrate' | 'quickMigrate';
  targets: readonly HostId[];
  /** The kinds of migration to try in turn. `asks` is the query for the targets that the engine would accept. */
  ways: readonly { order: DraggedVm['order']; asks: string }[];
};
export type Drag = DraggedVm & { over: HostId | null; start: Point; byFinger: boolean };

const hostAt = (stage: Element, hosts: readonly HostId[], point: Point): HostId | null =>
  hosts.find((id) => {
    const node = stage.querySelector(`[data-host="${id}"]`);
    return node !== null && contains(boxOf(node), point);
  }) ?? null;

const pointOf = (event: PointerEvent): Point => ({ x: event.clientX, y: event.clientY });

export type DragInput = {
  /** Returns the draggable virtual machine with this id and its targets, or null. */
  carriedOf: (id: string) => DraggedVm | null;
  onDrop: (carried: DraggedVm, host: HostId) => void;
};

type Press = { id: string; stage: Element; start: Point; at: Point; byFinger: boolean; isCarrying: boolean };

/** Whether a press has moved enough to be a drag. A touch must move mostly sideways, because a vertical move scrolls. */
const beginsDrag = ({ start, at, byFinger }: Press): boolean =>
  byFinger
    ? Math.abs(at.x - start.x) > Math.max(SLIP.finger, Math.abs(at.y - start.y))
    : distance(at, start) > SLIP.mouse;

/** Calls `onTick` 60 times a second during a drag, and `onEnd` for Escape and for a release anywhere in the window. */
const useWhileDragging = (isDragging: boolean, onTick: () => void, onEnd: () => void): void => {
  const tick = useEffectEvent(onTick);
  const end = useEffectEvent(onEnd);
  useEffect(() => {
    if (!isDragging) return;
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      end();
    };
    const onRelease = () => end();
    window.addEventListener('keydown', onKeyDown, true);
    window.addEventListener('pointerup', onRelease);
    const timer = setInterval(() => tick(), 16);
    return () => {
      window.removeEventListener('keydown', onKeyDown, true);
      window.removeEventListener('pointerup', onRelease);
      clearInterval(timer);
    };
  }, [isDragging]);
};

/**
 * Holds the current press, and blocks scrolling during a drag. Browsers allow that only to a listener that was added
 * before the touch began.
 */
const usePress = () => {
  const pressed = useRef<Press | null>(null);
  useEffect(() => {
    const holdStill = (event: TouchEvent) => {
      if (pressed.current?.isCarrying && event.cancelable) event.preventDefault();
    };
    window.addEventListener('touchmove', holdStill, { passive: false });
    return () => window.removeEventListener('touchmove', holdStill);
  }, []);
  return pressed;
};

/**
 * Narrows a drag to the first kind of migration with accepted targets, and to those targets. Returns null if there is
 * none, and undefined until the engine answers.
 */
export const narrowed = (carried: DraggedVm, verdicts: ActionVerdicts): DraggedVm | null | undefined => {
  for (const way of carried.ways) {
    const targets = verdicts.get(way.asks)?.targets as HostId[] | undefined;
    if (targets?.length !== 0) return targets && { ...carried, order: way.order, targets, ways: [way] };
  }
  return null;
};

export const useAccepted = (carried: DraggedVm | null) => {
  const verdicts = useVerdicts(carried?.ways.map(({ asks }) => asks) ?? []);
  return carried && narrowed(carried, verdicts);
};

/**
 * Limits a drag to the accepted targets. Until the engine answers, all targets count; if it accepts none, there is no
 * drag.
 */
const withTargets = (lifted: Drag | null, accepted: DraggedVm | null | undefined): Drag | null => {
  if (lifted === null || accepted === undefined) return lifted;
  return (
    accepted && {
      ...lifted,
      ...accepted,
      over: accepted.targets.find((host) => host === lifted.over) ?? null,
    }
  );
};

export const useDrag = ({ carriedOf, onDrop }: DragInput) => {
  const pressedRef = usePress();
  const endsWithClick = useRef(false);
  const [lifted, setDrag] = useState<Drag | null>(null);
  const drag = withTargets(lifted, useAccepted(lifted));
  const end = () => {
    pressedRef.current = null;
    setDrag(null);
  };
  const pickUp = (press: Press) => {
    const carried = carriedOf(press.id);
    if (carried === null) return end();
    press.isCarrying = true;
    endsWithClick.current = !press.byFinger;
    setDrag({ ...carried, over: null, start: press.at, byFinger: press.byFinger });
  };
  const pickUpIfHeld = (press: Press) => {
    const isResting = distance(press.at, press.start) <= SLIP.finger;
    if (pressedRef.current === press && !press.isCarrying && isResting) pickUp(press);
  };
  const targetOf = (press: Press | null) => drag && press && hostAt(press.stage, drag.targets, press.at);
  const aim = (press: Press) => {
    const over = targetOf(press);
    if (drag && over !== drag.over) setDrag({ ...lifted!, over });
  };
  const scroll = () => {
    const press = pressedRef.current;
    if (
      press &&
      scrollAtEdge(press.stage.querySelector('[role=grid]') ?? press.stage, press.start.y, press.at.y)
    )
      aim(press);
  };
  useWhileDragging(lifted !== null, scroll, end);

  const onPointerDown = (event: PointerEvent) => {
    const byFinger = event.pointerType === 'touch' || event.pointerType === 'pen';
    // A second finger zooms, and ends the drag of the first.
    const thing = event.button === 0 && (event.isPrimary || !byFinger) ? thingOf(event.target) : null;
    end();
    endsWithClick.current = false;
    if (thing === null) return;
    const at = pointOf(event);
    const press = { id: thing.id, stage: event.currentTarget, start: at, at, byFinger, isCarrying: false };
    pressedRef.current = press;
    // Waits one more frame, because a busy device delivers move events after the timer, and a swipe would count as a hold.
    if (byFinger) setTimeout(() => requestAnimationFrame(() => pickUpIfHeld(press)), HOLD_MS);
  };
  const onPointerMove = (event: PointerEvent) => {
    const press = pressedRef.current;
    if (press === null) return;
    press.at = pointOf(event);
    if (press.isCarrying || !beginsDrag(press)) return aim(press);
    pickUp(press);
    // The tile captures the pointer, so that the final click targets the tile and selects it.
    if (event.target instanceof Element) event.target.setPointerCapture(event.pointerId);
  };
  const onPointerUp = () => {
    // Recomputes the target, because after a quick drag the state does not have it yet.
    const host = targetOf(pressedRef.current);
    if (drag && host) onDrop(drag, host);
    end();
  };
  /** The click that ends a drag must not count as a tap and open a sheet. */
  const onClickCapture = (event: MouseEvent) => {
    if (endsWithClick.current && event.detail > 0) event.preventDefault();
  };
  /**
   * A long press picks up the tile instead of opening the context menu. On a busy device, this event fires before the
   * hold timer.
   */
  const onContextMenuCapture = (event: MouseEvent) => {
    if (pressedRef.current?.byFinger) pickUpIfHeld(pressedRef.current);
    if (!pressedRef.current?.isCarrying) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return {
    drag,
    onPointerDown,
    onPointerMove,
    onPointerUp,
    onPointerCancel: end,
    onClickCapture,
    onContextMenuCapture,
  };
};
