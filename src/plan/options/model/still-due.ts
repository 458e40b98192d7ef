/**
 * An owner's design opens in its finished state, and a file does not say which parts existed before. So the datacenter
 * stores the amount due, and each design that starts from it includes that amount.
 */
import type { Bill, BillLine } from './table.ts';

const LABEL = 'Planned change, not yet paid';

export const withStillDue = (bill: Bill, amount: number): Bill => {
  const now = Math.round(amount);
  if (now <= 0) return bill;
  const line: BillLine = {
    key: 'planned',
    label: LABEL,
    now,
    perYear: 0,
    items: [{ label: LABEL, quantity: 1, unitPrice: now }],
  };
  return {
    ...bill,
    now: bill.now + now,
    total: bill.total + now,
    lines: [line, ...bill.lines],
    ...(bill.byCluster && { byCluster: { ...bill.byCluster, shared: bill.byCluster.shared + now } }),
    // The company does not run this datacenter yet.
    perYearToday: bill.perYearToday && 0,
    linesToday: undefined,
  };
};

export const isStillDue = ({ lines }: Bill): boolean => lines.some(({ key }) => key === 'planned');
