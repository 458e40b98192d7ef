/** If support for a Windows Server version ends within the term, every design of its owner includes the upgrade. */
import type { Bill } from './table.ts';

export const upgradeIn = ({ lines }: Bill): number => lines.find(({ key }) => key === 'upgrade')?.now ?? 0;

/** Appended to a headline. */
export const upgradingText = (bill: Bill): string => (upgradeIn(bill) > 0 ? ' Upgrade Windows.' : '');
