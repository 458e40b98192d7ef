import type { SimMs } from '../units.ts';
import type { Cost } from './cost.ts';

/** What the outages of a period have cost so far. */
export type PeriodCost = Cost & {
  currency: string;
  from: SimMs;
  /** Services that recover after their virtual machines count until they are back, so this can be after the period. */
  to: SimMs;
  /** By how much `to` is after the period. */
  recoveryMs: SimMs;
  /** What an hour costs at the present instant; 0 while nothing is lost. During an incident, without slowness that is older. */
  perHour: number;
  /** The period reaches the present, and money is being lost. */
  isGrowing: boolean;
  /** false: outages or slowness of a part of the period are no longer known, so the amount may be too low. */
  isComplete: boolean;
  /** Only for the current incident: the amount includes downtime that is no part of it. */
  hasOthers?: boolean;
};
