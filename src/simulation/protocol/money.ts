/** The queries of money and targets. */
import type { VmId } from '../domain/ids.ts';
import type { EnteredMoney, Money } from '../domain/business-figures/money.ts';
import type { PeriodCost } from '../domain/business-figures/period-cost.ts';
import type { SimMs } from '../domain/units.ts';
import type { PresentTargets } from '../domain/targets/stored-targets.ts';

export type MoneyQueries = {
  money: { args: Record<string, never>; answer: Money };
  enteredMoney: { args: Record<string, never>; answer: EnteredMoney };
  targets: { args: Record<string, never>; answer: PresentTargets };
  /** Without `from`, covers the incident in progress, or else the last one. `to` defaults to now. */
  cost: { args: { from?: SimMs; to?: SimMs }; answer: PeriodCost };
  /** The cost if the virtual machine were unavailable for `ms` from now; null if there is no such machine. */
  costForecast: { args: { vm: VmId; ms: SimMs }; answer: { total: number; currency: string } | null };
};
