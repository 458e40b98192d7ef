/** The three kinds of menu: at a point, under a button, and the menu bar. */
import { Menu } from '@base-ui/react/menu';
import { Menubar } from '@base-ui/react/menubar';
import { useState, type ReactNode } from 'react';
import type { Action } from './action.ts';
import { Icon, type IconName } from '../controls/icons.tsx';
import { MenuSurface } from './menu-entries.tsx';
import './menu.css';

export type MenuPoint = { x: number; y: number };

type ContextMenuProps = {
  actions: readonly Action[];
  /** The position of the menu; null while it is closed. */
  at: MenuPoint | null;
  onClose: () => void;
  label?: string;
};

/** A menu at a point of the window: at the pointer, or at an element if opened by keyboard. */
export function ContextMenu({ actions, at, onClose, label = 'Context menu' }: ContextMenuProps) {
  const open = at !== null && actions.length > 0;
  return (
    <Menu.Root open={open} onOpenChange={(next) => !next && onClose()}>
      {at && (
        <MenuSurface
          actions={actions}
          label={label}
          // Beside its anchor, the menu can shift up as far as needed. Below the anchor, it could only flip.
          side="inline-end"
          anchor={{ getBoundingClientRect: () => new DOMRect(at.x, at.y, 0, 0) }}
        />
      )}
    </Menu.Root>
  );
}

/** `const menu = useContextMenu()`: call `menu.open(at, actions)`, render `menu.element`. */
export function useContextMenu(label?: string) {
  const [state, setState] = useState<{ at: MenuPoint; actions: readonly Action[] } | null>(null);
  const element = (
    <ContextMenu
      at={state?.at ?? null}
      actions={state?.actions ?? []}
      onClose={() => setState(null)}
      label={label}
    />
  );
  return { open: (at: MenuPoint, actions: readonly Action[]) => setState({ at, actions }), element };
}

/** The lower left corner of an element, for menus opened by keyboard. */
export function menuPointOf(element: Element): MenuPoint {
  const box = element.getBoundingClientRect();
  return { x: box.left + 16, y: box.bottom };
}

type MenuButtonProps = {
  label: string;
  icon?: IconName;
  actions: readonly Action[];
  /** Shows only the icon. The label becomes the accessible name. */
  iconOnly?: boolean;
  children?: ReactNode;
};

export function MenuButton({ label, icon, actions, iconOnly, children }: MenuButtonProps) {
  return (
    <Menu.Root>
      <Menu.Trigger
        className="ui-tool-button"
        aria-label={iconOnly || children ? label : undefined}
        title={iconOnly ? label : undefined}
      >
        {icon && <Icon name={icon} />}
        {children ?? (!iconOnly && <span>{label}</span>)}
        <Icon name="chevron-down" size={10} />
      </Menu.Trigger>
      <MenuSurface actions={actions} />
    </Menu.Root>
  );
}

export type BarMenu = { id: string; label: string; actions: readonly Action[] };

type MenuBarProps = { menus: readonly BarMenu[]; label?: string };

export function MenuBar({ menus, label = 'Main menu' }: MenuBarProps) {
  return (
    <Menubar className="ui-menu-bar" aria-label={label}>
      {menus.map((menu) => (
        <Menu.Root key={menu.id}>
          <Menu.Trigger className="ui-menu-bar-item">{menu.label}</Menu.Trigger>
          <MenuSurface actions={menu.actions} />
        </Menu.Root>
      ))}
    </Menubar>
  );
}
