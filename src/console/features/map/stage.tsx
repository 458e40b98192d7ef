/** Makes a picture respond to pointer and keyboard: selection, cards, menus, opening and dragging. */
import { useRef, type KeyboardEvent, type MouseEvent, type ReactNode, useContext } from 'react';
import { menuPointOf, type MenuPoint } from '../../ui/menus/menu.tsx';
import { DragGhost } from './lazy-parts.tsx';
import type { Point } from '../../view-models/layout/geometry.ts';
import { PointingContext, thingOf, type ObjectTag } from './thing.tsx';
import { useDrag, type DraggedVm, type DragInput } from './use-drag.ts';
import { useRoving } from './use-roving.ts';

export type StageHandlers = DragInput & {
  onSelect: (id: string | null) => void;
  onOpen: (id: string) => void;
  /** `at` is the pointer's position if it is on an object's free room. `button` is the place for a menu at the object. */
  onCard: (id: string, at: Point | null, button: MenuPoint) => void;
  /** `id` is null for the background. */
  onMenu: (id: string | null, at: MenuPoint) => void;
};
type StageProps = StageHandlers & {
  ids: readonly string[];
  selected: string | null;
  offer: DraggedVm | null;
  /** Set during a drill, in which a cluster has a card, too. */
  Tag?: ObjectTag | undefined;
  /** Only the `ids` are buttons, and the arrow keys are left to the page. */
  isLimited?: boolean;
  label?: string;
  children: ReactNode;
};

export function MapStage(props: StageProps) {
  const { ids, selected, offer, Tag, onSelect, onCard, onOpen, onMenu, carriedOf, onDrop, children } = props;
  const { ref, stop, onKeyDown, onFocus } = useRoving(ids, selected);
  const { drag, ...pointer } = useDrag({ carriedOf, onDrop });
  const { added } = useContext(PointingContext);
  const clicked = useRef<string | null>(null);

  const keys = (event: KeyboardEvent) => {
    const thing = thingOf(event.target);
    const asksForMenu = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey);
    if (event.key === 'Escape') onSelect(null);
    if (props.isLimited) return;
    if (thing === null || !asksForMenu) return onKeyDown(event);
    event.preventDefault();
    onMenu(thing.id, menuPointOf(thing.element));
  };
  const menu = (event: MouseEvent) => {
    event.preventDefault();
    onMenu(thingOf(event.target)?.id ?? null, { x: event.clientX, y: event.clientY });
  };
  // The first click of a double click decides what opens, because on a heat map it puts another object under the pointer.
  const click = (event: MouseEvent) => {
    const endsDrag = event.defaultPrevented;
    // Suppresses the sheet that a tap opens in other views, because the card replaces it.
    event.preventDefault();
    if (event.detail > 1 || endsDrag) return;
    const thing = thingOf(event.target);
    const to = offer?.targets.find((host) => (event.target as Element).closest(`[data-move="${host}"]`));
    clicked.current = to ? null : (thing?.id ?? null);
    if (offer && to) {
      // The Move here button disappears after the click, so its host takes the focus.
      event.currentTarget.querySelector<HTMLElement>(`button[data-id="${to}"]`)?.focus();
      return onDrop(offer, to);
    }
    if (!Tag && thing?.element.matches('.map-cluster')) return onOpen(thing.id);
    onSelect(clicked.current);
    if (thing)
      onCard(
        thing.id,
        thing.element.matches('button') ? null : { x: event.clientX, y: event.clientY },
        menuPointOf(thing.element),
      );
  };
  return (
    <div
      ref={ref}
      className="map-stage"
      role="toolbar"
      tabIndex={-1}
      aria-label={props.label ?? 'Map of the datacenter'}
      onKeyDown={keys}
      onFocus={onFocus}
      onContextMenu={menu}
      onClick={click}
      onDoubleClick={() => clicked.current !== null && onOpen(clicked.current)}
      {...pointer}
    >
      <PointingContext
        value={{ added, selected, stop, drag, offer, Tag, only: props.isLimited ? ids : undefined }}
      >
        {children}
      </PointingContext>
      {drag && <DragGhost drag={drag} />}
    </div>
  );
}
