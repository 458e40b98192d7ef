/** The actions of a backup store, and those of a recovery from a disaster. */
import { offerText } from '../../../simulation/domain/forecasts/offers.ts';
import { useRunAction, type CommandName } from '../../api-hooks/run-action.tsx';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { Action } from '../../ui/menus/action.ts';
import { lostMachinesIn, machinesWhere } from '../../view-models/disaster/current.ts';
import { nextRecoveryEntries } from '../../view-models/disaster/recovery-entries.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

export type StoreCallbacks = Pick<ViewProps, 'goTo'> & {
  onCommand: (name: CommandName, on: string | null) => void;
};

const unordered = stableValue((state) => {
  const lost = lostMachinesIn(state);
  const isFree = (vm: (typeof lost)[number]['vms'][number]) => !state.tables.vms.get(vm)?.loss?.rebuild;
  return {
    entries: nextRecoveryEntries(state.tables),
    restoreMachines: machinesWhere(lost, ({ way }) => way === 'restore').filter(isFree),
    installAnew: machinesWhere(lost, ({ way }) => way === 'install').filter(isFree),
  };
});

/** Returns the single steps of a recovery that are still to be ordered. */
export const useRecoveryActions = (): Action[] => {
  const [runAction, disabled] = [useRunAction(), useReadOnly()];
  const { entries, ...machines } = useDerived(unordered);
  const ofMachines = (name: keyof typeof machines, label: (count: string) => string) =>
    machines[name].length > 0
      ? [
          {
            name,
            args: { vms: machines[name] },
            label: label(formatQuantity(machines[name].length, 'machine')),
          },
        ]
      : [];
  return [
    ...entries,
    ...ofMachines('restoreMachines', (count) => `Restore ${count}`),
    ...ofMachines('installAnew', (count) => `Reinstall ${count}`),
  ].map(({ name, args, label }) => ({
    id: name,
    label,
    icon: 'heal',
    disabled,
    run: () => void runAction(name, args),
  }));
};

export const useStoreActions = ({ onCommand, goTo }: StoreCallbacks) => {
  const disabled = useReadOnly();
  return (id: string): Action[] => [
    {
      id: 'change',
      label: 'Change…',
      icon: 'settings',
      disabled,
      run: () => onCommand('changeBackupStore', id),
    },
    {
      id: 'remove',
      label: 'Remove…',
      icon: 'remove',
      danger: true,
      disabled,
      asks: offerText('removeBackupStore', id),
      run: () => onCommand('removeBackupStore', id),
    },
    {
      id: 'map',
      label: 'Show in Overview',
      icon: 'map',
      separatorBefore: true,
      run: () => goTo('overview', id),
    },
  ];
};
