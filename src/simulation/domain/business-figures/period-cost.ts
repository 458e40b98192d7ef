import type { SimMs } from '../units.ts';
import type { Cost } from './cost.ts';

/** The cost of a period's outages so far. */
export type PeriodCost = Cost & {
  currency: string;
  from: SimMs;
  /** Services that recover after their virtual machines count until they are back, so this can be after the period. */
  to: SimMs;
  /** How long services were still recovering after their virtual machines. */
  recoveryMs: SimMs;
  /** The current hourly cost; 0 while nothing is lost. */
  perHour: number;
  /** The period reaches the present, and money is being lost. */
  isGrowing: boolean;
  /** false if part of the period's outages or slowness is no longer known, so the amount may be too low. */
  isComplete: boolean;
};
