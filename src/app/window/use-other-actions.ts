import { useNotOwner } from '../../console/store/selectors/rows.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import type { ViewProps } from '../../console/ui/layout/view-props.ts';
import type { OpenedDialog } from '../parts.tsx';
import { VIEWS } from '../../console/ui/layout/views.ts';
import { useClockActions } from './use-clock-actions.ts';
import { useHistoryActions } from './use-history-actions.ts';

export type OtherTargets = Pick<ViewProps, 'goTo'> & {
  onOpen: (dialog: OpenedDialog) => void;
  onPresent: () => void;
};

/** The actions of the window that are in its bars and not in its menus, in groups for the search. */
export const useOtherActions = ({ goTo, onOpen, onPresent }: OtherTargets): Action[] => {
  const readOnly = useNotOwner();
  const { play, step, speed } = useClockActions();
  const { undo, back, now } = useHistoryActions();
  const views: Action[] = [
    ...VIEWS.map(({ name, title, key, icon }) => ({
      id: name,
      label: title,
      icon,
      shortcut: `Alt+${key}`,
      run: () => goTo(name),
    })),
    {
      id: 'validation',
      label: 'Validation',
      icon: 'ok',
      shortcut: 'Alt+7',
      run: () => goTo('hosts', null, 'validation'),
    },
    { id: 'present', label: 'Present', icon: 'screen', run: onPresent },
  ];
  const time: Action[] = [
    { ...play, label: `${play.label} the simulation` },
    step,
    speed,
    undo,
    back,
    now,
    {
      id: 'continue',
      label: 'Continue from here…',
      icon: 'branch',
      disabled: readOnly,
      run: () => onOpen({ kind: 'continue' }),
    },
    { id: 'branches', label: 'Branches…', icon: 'branch', run: () => onOpen({ kind: 'branches' }) },
    { id: 'compare', label: 'Compare…', icon: 'columns', run: () => onOpen({ kind: 'compare' }) },
  ];
  const faults: Action[] = [
    {
      id: 'inject',
      label: 'Inject a fault…',
      icon: 'bolt',
      shortcut: 'Ctrl+I',
      run: () => onOpen({ kind: 'break', on: null }),
    },
    { id: 'active', label: 'Active faults…', icon: 'heart', run: () => onOpen({ kind: 'faults' }) },
  ];
  return [
    { id: 'views', label: 'Views', items: views },
    { id: 'time', label: 'Time', items: time },
    { id: 'faults', label: 'Faults', items: faults },
  ];
};
