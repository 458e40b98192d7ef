/** If support for a Windows Server version ends within the term, every design of its owner includes the upgrade. */
import { type ClusterOs, OS_NAMES } from '../../../simulation/domain/versions/cluster-os.ts';
import { type Product, PRODUCTS } from '../../../simulation/domain/import/evidence.ts';
import { supportFor } from '../../risks/model/support.ts';
import type { Bill } from './table.ts';

/** The limit is a fixed year, because a plan has no clock. */
export const endsInTerm = (product: Product): boolean => supportFor(product).endsOn < '2030';

/** Returns the day that support ends, if that is within the term. Null for versions planned with the prices of 2008. */
export const supportEndOf = (os: ClusterOs): string | null => {
  const product = PRODUCTS.find((it) => it === OS_NAMES[os]);
  return product && endsInTerm(product) ? supportFor(product).endsOn : null;
};

/** For a version that has a `supportEndOf`. */
export const supportEndText = (os: ClusterOs): string => supportFor(OS_NAMES[os] as Product).text;

export const upgradeIn = ({ lines }: Bill): number => lines.find(({ key }) => key === 'upgrade')?.now ?? 0;

/** Appended to a headline. */
export const upgradingText = (bill: Bill): string => (upgradeIn(bill) > 0 ? ' Upgrade Windows.' : '');
