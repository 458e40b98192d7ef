/** The query of customers. */
import type { GrowthForecast } from '../domain/customers/forecast.ts';

export type CustomerQueries = {
  /** Omit `count` for the current number of customers. The answer is null if the datacenter does not count customers. */
  growth: { args: { count?: number }; answer: GrowthForecast | null };
};
