/** Loads the figures of money, and the amounts that the engine calculates from them. */
import type { VmId } from '../domain/ids.ts';
import type { PeriodCost } from '../domain/money/period-cost.ts';
import type { SimMs } from '../domain/units.ts';
import { useLive, type Moment } from './live.ts';
import { useAsked } from './queries.ts';

/** Loaded again when `fresh` changes. */
export const useMoney = (fresh: string | number) => useAsked('money', { fresh });

export const useEnteredMoney = (fresh: string | number) => useAsked('enteredMoney', { fresh });

/** What it would cost if a virtual machine were unavailable for so long from now on. */
export const useCostForecast = (vm: VmId, ms: SimMs) =>
  useAsked('costForecast', { params: { vm }, query: { ms: Math.round(ms) } }).data;

export const useLiveCost = (moment: Moment, enabled = true) =>
  useLive('cost', moment, { enabled, hasAged: ({ perHour }) => perHour !== 0 });

/** The cost of the incident that is in progress, or else of the last one. Undefined until it is known. */
export const useIncidentCost = (moment: Moment, enabled = true): PeriodCost | undefined =>
  useLiveCost(moment, enabled).data;
