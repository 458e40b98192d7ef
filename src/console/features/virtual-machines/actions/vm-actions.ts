/**
 * Builds the entry of an action for a selection. It shows how many machines the action applies to, or why it applies to
 * none.
 */
import { offerText } from '../../../../simulation/domain/forecasts/offers.ts';
import { VM_ACTIONS, type VmActionName } from '../../../store/selectors/vms/vm-actions.ts';
import type { Action } from '../../../ui/menus/action.ts';

/** More than a node could hold. The limit is needed because each machine is checked separately. */
const MAX_MIGRATED = 100;

/** `ids` is the selection as text, and `of` its size. `label` replaces the default label, and gets no ellipsis. */
export const entryOf = (
  action: VmActionName,
  { ids, of }: { ids: string; of: number },
  label?: string,
): Action => {
  const isMigration = action === 'quickMigrate' || action === 'liveMigrate';
  const labelled = (counted: string) =>
    `${label ?? VM_ACTIONS[action].label}${counted}${isMigration && label === undefined ? '…' : ''}`;
  return {
    ...VM_ACTIONS[action],
    id: action,
    label: labelled(''),
    disabled:
      isMigration && of > MAX_MIGRATED
        ? `${of} virtual machines are selected. You can migrate at most ${MAX_MIGRATED} at the same time.`
        : undefined,
    asks: offerText(action, ids),
    answered: ({ count, reason }) => {
      if (of === 1) return {};
      if (reason)
        return { disabled: `Not possible for any of the ${of} selected virtual machines. ${reason}` };
      return count > 0 ? { label: labelled(` ${count} of ${of}`) } : {};
    },
  };
};
