import { withoutBackupHours } from '../../domain/backup/stores.ts';
import type { OwnMoney } from '../../domain/business-figures/money.ts';
import type { IdsByName } from './names.ts';

/**
 * Keys the amounts by id, so that they survive a rename. A virtual machine that the file creates later has no id yet,
 * and stays keyed by name.
 */
export const moneyByIds = ({ perHour, ...figures }: OwnMoney, { vm }: IdsByName): OwnMoney => ({
  ...withoutBackupHours(figures),
  ...(perHour && {
    perHour: Object.fromEntries(
      Object.entries(perHour).map(([name, amount]) => [vm.get(name) ?? name, amount]),
    ),
  }),
});
