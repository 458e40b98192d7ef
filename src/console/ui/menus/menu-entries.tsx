import { Menu } from '@base-ui/react/menu';
import { Fragment, use, useId } from 'react';
import { runAction, type Action } from './action.ts';
import { useChecked } from './checked.ts';
import { useIsColumn } from '../layout/column.ts';
import { Icon, type IconName } from '../controls/icons.tsx';
import { InDialogContext, popupLayer } from '../layout/popup-layer.ts';

/** The entries of a menu, whichever way it was opened. */
function MenuEntries({ actions }: { actions: readonly Action[] }) {
  return useChecked(actions).map((action, index) => (
    <Fragment key={action.id}>
      {action.separatorBefore && index > 0 && <Menu.Separator className="ui-menu-separator" />}
      <Entry action={action} />
    </Fragment>
  ));
}

const classOf = ({ danger }: Action): string => (danger ? 'ui-menu-item ui-danger' : 'ui-menu-item');

function Entry({ action }: { action: Action }) {
  const reasonId = useId();
  const disabled = action.disabled !== undefined;
  const common = {
    className: classOf(action),
    disabled,
    label: action.label,
    'aria-describedby': disabled ? reasonId : undefined,
    'aria-keyshortcuts': action.shortcut,
    'data-reason': action.disabled,
  };
  if (action.items && !disabled) return <Submenu action={action} />;
  if (action.checked !== undefined) {
    return (
      <Menu.CheckboxItem
        {...common}
        checked={action.checked}
        onCheckedChange={() => runAction(action)}
        closeOnClick={action.oneOf ?? false}
        role={action.oneOf ? 'menuitemradio' : 'menuitemcheckbox'}
      >
        <EntryFace action={action} icon={action.checked ? 'check' : undefined} reasonId={reasonId} />
      </Menu.CheckboxItem>
    );
  }
  return (
    <Menu.Item {...common} onClick={() => runAction(action)}>
      <EntryFace action={action} icon={action.icon} reasonId={reasonId} />
    </Menu.Item>
  );
}

const showSubmenu = (items: readonly Action[]) => <MenuSurface actions={items} side="inline-end" />;

function Submenu({ action }: { action: Action }) {
  // In the single-column layout a submenu covers its parent. Opened on hover, it would receive the click meant to open it.
  const isColumn = useIsColumn();
  return (
    <Menu.SubmenuRoot>
      <Menu.SubmenuTrigger className={classOf(action)} label={action.label} openOnHover={!isColumn}>
        <span className="ui-menu-icon">{action.icon && <Icon name={action.icon} />}</span>
        <span className="ui-menu-label">{action.label}</span>
        <Icon name="chevron-right" size={12} />
      </Menu.SubmenuTrigger>
      {action.renderItems?.(showSubmenu) ?? showSubmenu(action.items ?? [])}
    </Menu.SubmenuRoot>
  );
}

function EntryFace(props: { action: Action; icon: IconName | undefined; reasonId: string }) {
  const { action, icon, reasonId } = props;
  return (
    <>
      <span className="ui-menu-icon">{icon && <Icon name={icon} />}</span>
      <span className="ui-menu-label">
        {action.label}
        {action.disabled !== undefined && (
          <span id={reasonId} hidden>
            {action.disabled}
          </span>
        )}
      </span>
      {action.note && <span className="ui-menu-note">{action.note}</span>}
      {action.shortcut && (
        <span className="ui-menu-note" aria-hidden="true">
          {action.shortcut}
        </span>
      )}
    </>
  );
}

type SurfaceProps = {
  actions: readonly Action[];
  side?: 'bottom' | 'inline-end';
  anchor?: { getBoundingClientRect: () => DOMRect };
  label?: string;
};

/** A dialog's menu is rendered outside of that dialog and of all other ARIA landmarks, so it needs its own. */
const OWN_LANDMARK = { role: 'region', 'aria-label': 'Menu' };

export function MenuSurface({ actions, side = 'bottom', anchor, label }: SurfaceProps) {
  // The single-column layout has no room beside a menu, so a submenu opens over its parent. A menu never covers its
  // button: releasing the click would choose the entry under the pointer.
  const mayCover = useIsColumn() && side === 'inline-end';
  const place = use(InDialogContext) ? OWN_LANDMARK : { container: popupLayer() };
  return (
    <Menu.Portal {...place}>
      <Menu.Positioner
        className="ui-menu-positioner"
        side={mayCover ? 'bottom' : side}
        align="start"
        anchor={anchor}
        collisionPadding={4}
        collisionAvoidance={mayCover ? { side: 'shift', align: 'shift' } : undefined}
      >
        <Menu.Popup
          className="ui-menu"
          data-may-cover={mayCover}
          aria-label={label}
          // Holding the menu key a little too long would open the browser's own menu on top of this one.
          onContextMenu={(event) => event.preventDefault()}
        >
          <MenuEntries actions={actions} />
        </Menu.Popup>
      </Menu.Positioner>
    </Menu.Portal>
  );
}
