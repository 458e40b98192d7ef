/** How long two hosts are out of service together in a year, if they fail independently. */
import { sumOf } from '../../format/numbers.ts';
import { MINUTE, type SimMs } from '../units.ts';
import { YEAR_MS } from '../years/outlook.ts';
import { ratesOf } from './figures.ts';
import type { Money } from './money.ts';
import { OPERATOR_IN_CLUSTER } from './rates.ts';

/** `pair`: both have failed. `maintenance`: one has failed while the other restarts for updates. */
export type Overlap = { pair: SimMs; maintenance: SimMs };

export const overlapOf = (money: Money): Overlap => {
  const rates = ratesOf(money);
  const shares = { serverStops: 1, parentCrash: 1, operatorError: OPERATOR_IN_CLUSTER.failsOver };
  const failedMs = sumOf(
    Object.keys(shares) as (keyof typeof shares)[],
    (name) => shares[name] * rates[name].perYear * rates[name].repairMs,
  );
  const restartsMs = Math.max(money.updatesPerYear, money.restartsPerYear) * money.restartMinutes * MINUTE;
  return { pair: (failedMs * failedMs) / YEAR_MS, maintenance: (restartsMs * failedMs) / YEAR_MS };
};
