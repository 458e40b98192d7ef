/** The card of an object of the Map. In a drill, it has the object's evidence and repairs, and leads to all its actions. */
import { Card, type OpenCard } from '../../components/picture/card-view.tsx';
import type { ActionName } from '../../../simulation/domain/actions.ts';
import { useEntity } from '../../store/hooks.tsx';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { Part } from '../../ui/loading/part.tsx';
import type { Action, RenderActions } from '../../ui/menus/action.ts';
import { cardActions, type CardTools } from '../../view-models/picture/card-actions.ts';
import type { Card as Entries } from '../../view-models/picture/card.ts';
import { useObjectExtras } from '../../components/picture/object-extras.tsx';

type MapCardProps = {
  card: OpenCard;
  /** null for an object that has a card only in a drill. */
  entries: Entries | null;
  tools: CardTools;
  /** The context menu of the object. */
  menu: RenderActions | undefined;
  onCommand: (name: ActionName, on: string) => void;
  onDetails: () => void;
  /** Called after an action. */
  onDone: () => void;
  onClose: () => void;
};

const followedBy = (action: Action, after: () => void): Action => ({
  ...action,
  items: action.items?.map((item) => followedBy(item, after)),
  otherwise: action.otherwise && followedBy(action.otherwise, after),
  run: () => {
    action.run?.();
    after();
  },
});

/** A card without actions of its own shows this many of its menu. */
const MAX_FROM_MENU = 3;

/** Puts Power on the card, and the rest of the object's menu into one submenu. */
const withMenu = (own: readonly Action[], menu: readonly Action[]): Action[] => {
  const all = menu.filter(({ id }) => id !== 'connect' && id !== 'details');
  const power = all.filter(({ id }) => id === 'power');
  const shown = own.length + power.length > 0 ? power : all.slice(0, MAX_FROM_MENU);
  const items = all
    .filter((one) => !shown.includes(one))
    .flatMap((one) => (one.id === 'more' ? one.items! : one));
  const more: Action = { id: 'more', label: 'More actions', icon: 'menu', items };
  return [...own, ...shown, ...(items.length > 0 ? [more] : [])];
};

export function MapCard({ card, entries, tools, menu, onCommand, onDetails, onDone, onClose }: MapCardProps) {
  const extras = useObjectExtras();
  const host = useEntity('hosts', card.id as HostId);
  const details = followedBy({ id: 'details', label: 'Show details', icon: 'info', run: onDetails }, onClose);
  const closing = (actions: readonly Action[]) => actions.map((action) => followedBy(action, onDone));
  if (!extras)
    return (
      entries && (
        <Card card={card} actions={[...closing(cardActions(entries, tools)), details]} onClose={onClose} />
      )
    );

  // A drill hides the guests, so Connect would only be refused.
  const own = entries
    ? cardActions({ ...entries, entries: entries.entries.filter(({ kind }) => kind !== 'connect') }, tools)
    : [];
  const form = (name: ActionName, label: string): Action => ({
    id: name,
    label,
    icon: 'add',
    disabled: tools.readOnly,
    run: () => onCommand(name, card.id),
  });
  // The views offer these in their toolbars, which the picture does not have.
  const creating = host
    ? [
        form('createVm', 'New virtual machine…'),
        ...(host.cluster ? [] : [form('createCluster', 'Create cluster…')]),
      ]
    : [];
  const groups = extras.cardGroupsOn(card.id).map((group) => ({
    ...group,
    items: closing(group.items),
  }));
  const others = (actions: readonly Action[]) =>
    actions.filter(({ id }) => !groups.some((group) => group.id === id));
  const show = (actions: readonly Action[]) => (
    <Card
      card={card}
      groups={groups}
      actions={[...closing(withMenu(own, [...others(actions), ...creating])), details]}
      onClose={onClose}
    />
  );
  return (
    <Part name="The card" look="line" loading={null}>
      {menu ? menu(show) : show([])}
    </Part>
  );
}
