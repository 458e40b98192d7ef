import { Suspense, useId, useState, type ReactNode } from 'react';
import { runAction, type Action, type RenderActions } from './action.ts';
import { useChecked } from './checked.ts';
import { Icon, type IconName } from '../controls/icons.tsx';
import { Part } from '../loading/part.tsx';
import { ContextMenu, menuPointOf, type MenuPoint } from './menu.tsx';
import './action-list.css';

export type ActionListProps = {
  title: string;
  /** null while they are loading. */
  actions: readonly Action[] | null;
  /** Supplies the actions in place of `actions`, if they belong to another view. */
  renderActions?: RenderActions;
  /** The placeholder while the actions are loading. */
  missing?: ReactNode;
  /** Shown when there is nothing to do here. */
  emptyText?: string;
  /** The block has no title, because it is the only one. */
  isBare?: boolean;
  /** The section concerns the container of the selection, and is shown as one submenu entry with this icon. */
  asSubmenu?: IconName;
};

/** Returns the blocks to render. All sections that are submenus share the last block. */
export const blocksOf = (sections: readonly ActionListProps[]): ActionListProps[] => {
  const actions = sections.flatMap(({ title, actions: items, asSubmenu: icon }) =>
    icon && items ? { id: `${icon} ${title}`, label: title, icon, items } : [],
  );
  return [
    ...sections.filter(({ asSubmenu }) => !asSubmenu),
    ...(actions.length > 0 ? [{ title: '', actions, isBare: true }] : []),
  ];
};

/** A collapsible block of the Actions pane, with the same entries as the context menu. */
export function ActionList({
  title,
  actions,
  renderActions,
  missing,
  emptyText = 'Nothing selected.',
  isBare,
}: ActionListProps) {
  const [open, setOpen] = useState(true);
  const id = useId();
  const show = (all: readonly Action[]) => <Entries actions={all} emptyText={emptyText} />;
  if (isBare && actions) return <div className="ui-action-list">{show(actions)}</div>;
  const pending = renderActions ? (
    <Part name="The actions" look="line" loading={null}>
      {renderActions(show)}
    </Part>
  ) : (
    <Suspense>{missing}</Suspense>
  );
  return (
    <section className="ui-action-list" aria-labelledby={id}>
      <h3>
        <button
          type="button"
          id={id}
          className="ui-action-title"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          <span>{title}</span>
          <Icon name={open ? 'chevron-down' : 'chevron-right'} size={12} />
        </button>
      </h3>
      {open && (actions ? show(actions) : pending)}
    </section>
  );
}

/** A ref callback that moves the focus to a neighbor when the focused entry is removed, as Start is after use. */
const keepingFocus = (entry: HTMLLIElement) => () => {
  if (entry.contains(document.activeElement))
    (entry.nextElementSibling ?? entry.previousElementSibling)?.querySelector('button')?.focus();
};

function Entries({ actions, emptyText }: { actions: readonly Action[]; emptyText: string }) {
  const checked = useChecked(actions);
  if (actions.length === 0) return <p className="ui-action-empty">{emptyText}</p>;
  return (
    <ul>
      {checked.map((action, index) => (
        <li
          key={action.id}
          ref={keepingFocus}
          className={action.separatorBefore && index > 0 ? 'ui-separated' : undefined}
        >
          <ActionButton action={action} />
        </li>
      ))}
    </ul>
  );
}

/** `children` follow the label. */
type ActionButtonProps = { action: Action; meaning?: string; children?: ReactNode };

/**
 * One action as a button. If the action has `items`, the button opens them as a menu, which closes when `meaning`
 * changes.
 */
export function ActionButton({ action, meaning, children }: ActionButtonProps) {
  const { label, items, disabled } = action;
  const reasonId = useId();
  const [menu, setMenu] = useState<{ at: MenuPoint; meaning: string | undefined } | null>(null);
  if (menu && menu.meaning !== meaning) setMenu(null);
  const icon = action.checked ? 'check' : action.icon;
  return (
    <>
      <button
        type="button"
        className={action.danger ? 'ui-action ui-danger' : 'ui-action'}
        // The `disabled` attribute would remove the entry, and so its reason, from the tab order.
        aria-disabled={disabled !== undefined}
        aria-describedby={disabled === undefined ? undefined : reasonId}
        aria-pressed={action.checked}
        aria-keyshortcuts={action.shortcut}
        aria-haspopup={items && 'menu'}
        aria-expanded={items && menu !== null}
        title={disabled}
        data-reason={disabled}
        onClick={({ currentTarget }) => {
          // Focusing shows the reason, and Safari does not focus a tapped button.
          if (disabled !== undefined) currentTarget.focus();
          else if (items) setMenu({ at: menuPointOf(currentTarget), meaning });
          else runAction(action);
        }}
      >
        <span className="ui-menu-icon">{icon && <Icon name={icon} />}</span>
        <span className="ui-menu-label" data-word={action.word}>
          {label}
        </span>
        {children}
        {items && <Icon name="chevron-right" size={12} />}
        {disabled !== undefined && (
          <span id={reasonId} hidden>
            {disabled}
          </span>
        )}
      </button>
      {items && (
        <ContextMenu label={label} actions={items} at={menu && menu.at} onClose={() => setMenu(null)} />
      )}
    </>
  );
}
