import { useState } from 'react';
import { useStore } from 'zustand';
import { mapViewActions } from '../../console/features/map/view-actions.ts';
import { toggleDrawer } from '../../console/store/window/drawer.ts';
import { useNotOwner } from '../../console/store/selectors/rows.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import type { BarMenu } from '../../console/ui/menus/menu.tsx';
import { getTheme, setTheme, themes, themeTitles } from '../../console/ui/theme.ts';
import { SLOTS, type OpenedDialog } from '../parts.tsx';

type MenuTargets = {
  onOpen: (dialog: OpenedDialog) => void;
  onSave: () => void;
  /** The entries that show and hide the panes of the open view. */
  panes: readonly Action[];
};

/** Builds the File, View and Help menus. The search also finds the actions in `use-other-actions.ts`. */
export function useMenus({ onOpen, onSave, panes }: MenuTargets): BarMenu[] {
  const readOnly = useNotOwner();
  const [theme, change] = useState(getTheme);
  const ofPicture = useStore(mapViewActions, ({ actions }) => actions);
  const file: Action[] = [
    { id: 'new', label: 'New…', icon: 'add', disabled: readOnly, run: () => onOpen({ kind: 'new' }) },
    { id: 'open', label: 'Open…', icon: 'folder', disabled: readOnly, run: () => onOpen({ kind: 'open' }) },
    {
      id: 'import',
      label: 'Import…',
      disabled: readOnly,
      run: () => SLOTS.importDialog && onOpen(SLOTS.importDialog),
    },
    {
      id: 'setup',
      label: 'Setup…',
      icon: 'settings',
      disabled: readOnly,
      run: () => onOpen({ kind: 'setup' }),
    },
    { id: 'save', label: 'Save…', icon: 'saved', separatorBefore: true, run: onSave },
    { id: 'share', label: 'Share…', run: () => onOpen({ kind: 'share' }) },
    { id: 'report', label: 'Report…', run: () => onOpen({ kind: 'report' }) },
    {
      id: 'start-again',
      label: 'Start over…',
      icon: 'refresh',
      separatorBefore: true,
      disabled: readOnly,
      run: () => onOpen({ kind: 'start-again' }),
    },
  ];
  const view: Action[] = [
    ...panes,
    { id: 'powershell', label: 'PowerShell', icon: 'script', shortcut: 'Alt+P', run: toggleDrawer },
    ...ofPicture,
    {
      id: 'theme',
      label: 'Theme',
      icon: 'theme',
      separatorBefore: true,
      items: themes.map((one) => ({
        id: `theme-${one}`,
        label: themeTitles[one],
        checked: theme === one,
        oneOf: true,
        run: () => {
          setTheme(one);
          change(one);
        },
      })),
    },
  ];
  const help: Action[] = [
    { id: 'manual', label: 'Manual', run: () => open('manual/', '_blank', 'noopener') },
    { id: 'glossary', label: 'Glossary…', run: () => onOpen({ kind: 'glossary' }) },
    { id: 'keys', label: 'Keyboard', shortcut: 'F1', run: () => onOpen({ kind: 'help', about: 'keys' }) },
    { id: 'one-file', label: 'Download as one file…', run: () => onOpen({ kind: 'help', about: 'file' }) },
    { id: 'about', label: 'About Failover Lab', run: () => onOpen({ kind: 'help', about: 'about' }) },
  ];
  return [
    { id: 'file', label: 'File', actions: file },
    { id: 'view', label: 'View', actions: view },
    { id: 'help', label: 'Help', actions: help },
  ];
}
