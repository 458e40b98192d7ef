/**
 * The popup card with the actions of an object. It is not modal, so that the free space of other hosts can be clicked
 * while it is open. Its parent element must also contain the picture: a toolbar with a `button[data-id]` for each
 * object. Both may be in a second window.
 */
import { useEffect, useEffectEvent, useLayoutEffect, useRef, type KeyboardEvent } from 'react';
import { clamp } from '../../../lib/format/numbers.ts';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import { ActionButton } from '../../ui/menus/action-list.tsx';
import type { Action } from '../../ui/menus/action.ts';
import { useChecked } from '../../ui/menus/checked.ts';
import type { ExtraGroup } from './object-extras.tsx';
import './card-view.css';

/** `at`: the pointer position, used as the anchor if the object is too large to place the card beside it. */
export type OpenCard = { id: string; name: string; about: string; at: { x: number; y: number } | null };

type CardProps = {
  card: OpenCard;
  /** The evidence and repairs of a drill. Such a card is high, and stands beside its object. */
  groups?: readonly ExtraGroup[];
  actions: readonly Action[];
  /** The card stands above its object, so that it covers nothing below it. */
  opensUp?: boolean;
  onClose: () => void;
};

type Side = 'below' | 'above' | 'beside';

const GAP = 4;

const buttonOf = (card: HTMLElement, id: string) =>
  card.parentElement?.querySelector<HTMLElement>(`[role=toolbar] button[data-id="${id}"]`);

/** Positions the card on one side of its object. Without room beside it, that is below, and then above. */
const positionCard = (element: HTMLElement, { id, at }: OpenCard, side: Side): void => {
  const { innerWidth, innerHeight } = element.ownerDocument.defaultView!;
  const { x, y } = at ?? { x: innerWidth / 2, y: innerHeight / 2 };
  const anchor = (at ? null : buttonOf(element, id)?.getBoundingClientRect()) ?? new DOMRect(x, y, 0, 0);
  const { width, height } = element.getBoundingClientRect();
  const beside = [anchor.right + 2 * GAP, anchor.left - width - 2 * GAP].find(
    (start) => side === 'beside' && start >= GAP && start + width + GAP <= innerWidth,
  );
  const isBelow = side !== 'above' && anchor.bottom + height + 2 * GAP <= innerHeight;
  const outside = isBelow ? anchor.bottom + GAP : anchor.top - height - GAP;
  const top = Math.max(
    GAP,
    beside === undefined ? outside : Math.min(anchor.top, innerHeight - height - GAP),
  );
  const left = beside ?? clamp(anchor.left, GAP, Math.max(GAP, innerWidth - width - GAP));
  element.style.setProperty('--left', `${left}px`);
  element.style.setProperty('--top', `${top}px`);
};

export function Card({ card, groups, actions, opensUp, onClose }: CardProps) {
  const side = groups ? 'beside' : opensUp ? 'above' : 'below';
  const checked = useChecked(actions);
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = ref.current!;
    const screen = element.ownerDocument.defaultView!;
    const follow = () => positionCard(element, card, side);
    follow();
    element.querySelector('button')?.focus({ preventScroll: true });
    // The object moves when the picture scrolls or is resized.
    const observer = new screen.ResizeObserver(follow);
    observer.observe(element.parentElement?.querySelector('[role=toolbar]') ?? element);
    screen.addEventListener('scroll', follow, true);
    return () => {
      observer.disconnect();
      screen.removeEventListener('scroll', follow, true);
      const { activeElement } = screen.document;
      if (element.contains(activeElement) || activeElement?.closest('[role=menu]'))
        buttonOf(element, card.id)?.focus({ preventScroll: true });
    };
  }, [card, side]);

  const close = useEffectEvent(onClose);
  useEffect(() => {
    const screen = ref.current!.ownerDocument.defaultView!;
    const leave = ({ target }: Event) => {
      const kept = '.picture-card, .map-move, [role=menu], [data-base-ui-portal]';
      if ((target as Partial<Element>).closest?.(kept) === null) close();
    };
    screen.addEventListener('pointerdown', leave, true);
    return () => screen.removeEventListener('pointerdown', leave, true);
  }, []);

  const onKeyDown = (event: KeyboardEvent) => {
    const buttons = [...event.currentTarget.querySelectorAll('button')];
    const at = buttons.findIndex((button) => button === event.target);
    const step = { ArrowDown: 1, ArrowUp: -1, Escape: 0, Tab: 0 }[event.key];
    // Key events from a submenu also bubble through here, and are ignored.
    if (at < 0 || step === undefined) return;
    event.preventDefault();
    if (step === 0) onClose();
    else buttons.at((at + step) % buttons.length)?.focus();
  };
  return (
    <div
      ref={ref}
      className="picture-card"
      data-floating
      data-side={side}
      role="toolbar"
      tabIndex={-1}
      aria-orientation="vertical"
      aria-label={`Card of ${card.name}`}
      onKeyDown={onKeyDown}
      // Ignore the second click of a double-click: the card may have opened under the pointer.
      onClickCapture={(event) => event.detail > 1 && event.stopPropagation()}
    >
      <p>
        <b translate="no">{card.name}</b> {card.about}
      </p>
      {groups?.map(({ id, label, items, price }) => (
        <div key={id} className="picture-card-group" role="group" aria-label={label}>
          <p aria-hidden="true">{label}</p>
          {items.map((item) => (
            <ActionButton key={item.id} action={item}>
              <small>{item.note}</small>
            </ActionButton>
          ))}
          {price && <StatusBadge status="warning" text={price} />}
        </div>
      ))}
      {checked.map((action) => (
        <ActionButton key={action.id} action={action} meaning={action.label} />
      ))}
    </div>
  );
}
