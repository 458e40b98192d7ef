import { useState } from 'react';
import { toggleDrawer } from '../store/drawer.ts';
import { useReadOnly } from '../store/rows.ts';
import type { Action } from '../ui/action.ts';
import type { BarMenu } from '../ui/menu-parts.tsx';
import { getTheme, setTheme, themes, themeTitles } from '../ui/theme.ts';
import type { ViewName } from '../ui/view-props.ts';
import type { Opened } from './dialogs.tsx';
import { BAR, VIEWS } from './routing.ts';
import { useClockActions } from './use-clock-actions.ts';
import { useHistoryActions } from './use-history-actions.ts';

type MenuTargets = {
  goTo: (view: ViewName) => void;
  onOpen: (dialog: Opened) => void;
  onFile: () => void;
  onSave: () => void;
  present: { checked: boolean; run: () => void };
};

/** The actions of the window itself, for the menu bar and the search. */
export function useMenus({ goTo, onOpen, onFile, onSave, present }: MenuTargets): BarMenu[] {
  const readOnly = useReadOnly();
  const { play, step, speed } = useClockActions();
  const { undo, back, now } = useHistoryActions();
  const [theme, change] = useState(getTheme);
  const file: Action[] = [
    {
      id: 'new',
      label: 'New datacenter…',
      icon: 'add',
      disabled: readOnly,
      run: () => onOpen({ kind: 'new' }),
    },
    {
      id: 'change',
      label: 'Change this datacenter…',
      icon: 'settings',
      disabled: readOnly,
      run: () => onOpen({ kind: 'change' }),
    },
    {
      id: 'open-file',
      label: 'Open…',
      icon: 'folder',
      separatorBefore: true,
      disabled: readOnly,
      run: onFile,
    },
    { id: 'import', label: 'Import…', disabled: readOnly, run: () => onOpen({ kind: 'import' }) },
    { id: 'kept', label: 'My datacenters…', disabled: readOnly, run: () => onOpen({ kind: 'kept' }) },
    {
      id: 'open',
      label: 'Sample datacenters…',
      disabled: readOnly,
      run: () => onOpen({ kind: 'datacenters' }),
    },
    { id: 'save', label: 'Save…', icon: 'saved', separatorBefore: true, run: onSave },
    { id: 'neutral', label: 'Save with neutral names…', run: () => onOpen({ kind: 'save' }) },
    { id: 'link', label: 'Copy link…', run: () => onOpen({ kind: 'link' }) },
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
  const viewActions = VIEWS.map(({ name: view, title, key, icon }) => ({
    id: view,
    label: title,
    icon,
    shortcut: `Alt+${key}`,
    run: () => goTo(view),
  }));
  const views: Action[] = [
    ...BAR.map(({ title, icon, views: shared }) => {
      const items = viewActions.filter(({ id }) => shared.includes(id));
      return items.length === 1 ? items[0] : { id: title, label: title, icon, items };
    }),
    {
      id: 'powershell',
      label: 'PowerShell',
      icon: 'script',
      shortcut: 'Alt+P',
      separatorBefore: true,
      run: toggleDrawer,
    },
    { ...present, id: 'present', label: 'Present', icon: 'screen' },
    {
      id: 'theme',
      label: 'Theme',
      icon: 'theme',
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
  const actions: Action[] = [
    {
      id: 'commands',
      label: 'Find a machine or a command…',
      icon: 'search',
      shortcut: 'Ctrl+K',
      run: () => onOpen({ kind: 'orders', what: 'everything', on: null }),
    },
    { ...play, label: `${play.label} the simulation`, separatorBefore: true },
    step,
    speed,
    { ...undo, separatorBefore: true },
    back,
    now,
    {
      id: 'continue',
      label: 'Continue from here…',
      icon: 'branch',
      disabled: readOnly,
      run: () => onOpen({ kind: 'continue' }),
    },
    { id: 'branches', label: 'Branches…', run: () => onOpen({ kind: 'branches' }) },
    { id: 'compare', label: 'Compare…', icon: 'columns', run: () => onOpen({ kind: 'compare' }) },
  ];
  const faults: Action[] = [
    {
      id: 'kill',
      label: 'Kill a node…',
      icon: 'bolt',
      danger: true,
      disabled: readOnly,
      run: () => onOpen({ kind: 'kill', host: null }),
    },
    {
      id: 'inject',
      label: 'Inject a fault…',
      icon: 'bolt',
      shortcut: 'Ctrl+I',
      run: () => onOpen({ kind: 'orders', what: 'faults', on: null }),
    },
    {
      id: 'active',
      label: 'Active faults…',
      icon: 'heart',
      separatorBefore: true,
      run: () => onOpen({ kind: 'faults' }),
    },
  ];
  const help: Action[] = [
    { id: 'manual', label: 'Manual', run: () => open('manual/', '_blank', 'noopener') },
    { id: 'glossary', label: 'Glossary…', run: () => onOpen({ kind: 'glossary' }) },
    { id: 'keys', label: 'Keyboard', shortcut: 'F1', run: () => onOpen({ kind: 'help', about: 'keys' }) },
    { id: 'about', label: 'About Failover Lab', run: () => onOpen({ kind: 'help', about: 'about' }) },
  ];
  return [
    { id: 'file', label: 'File', actions: file },
    { id: 'view', label: 'View', actions: views },
    { id: 'actions', label: 'Actions', actions },
    { id: 'faults', label: 'Faults', actions: faults },
    { id: 'help', label: 'Help', actions: help },
  ];
}
