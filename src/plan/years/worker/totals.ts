/** The totals of one year. The page adds them up, so this file must not import the engine. */
import { CAUSE_NAMES, type CauseName } from '../model/forecast.ts';

export type ByCause = Record<CauseName, number>;

export const noneByCause = (): ByCause => Object.fromEntries(CAUSE_NAMES.map((name) => [name, 0])) as ByCause;

export type YearTotals = {
  /** By name. Services without downtime or cost are left out. */
  services: Map<string, { downtimeMs: ByCause; cost: number }>;
  /** Includes costs outside any service: the fixed amounts of virtual machines, `lostData` and `lostCustomers`. */
  cost: ByCause;
  lostData: number;
  lostCustomers: number;
  failures: ByCause;
  overlapped: ByCause;
  /** Summed over all virtual machines. */
  machineDowntimeMs: number;
  machineOutages: number;
  deadlocks: number;
  withoutCopy: number;
};

export const emptyYear = (): YearTotals => ({
  services: new Map(),
  cost: noneByCause(),
  lostData: 0,
  lostCustomers: 0,
  failures: noneByCause(),
  overlapped: noneByCause(),
  machineDowntimeMs: 0,
  machineOutages: 0,
  deadlocks: 0,
  withoutCopy: 0,
});
