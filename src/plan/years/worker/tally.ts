/** Running sums over the years, in constant memory. */
import { isOfSome } from '../../../simulation/domain/business-figures/rates.ts';
import {
  CAUSE_NAMES,
  type CauseName,
  type CauseForecast,
  type Estimate,
  type YearsForecast,
} from '../model/forecast.ts';
import { emptyYear, noneByCause, type ByCause, type YearTotals } from './totals.ts';

/** What all years have in common. */
export type YearsSetting = Pick<
  YearsForecast,
  'seed' | 'currency' | 'leftOut' | 'workingHour' | 'hourFrom'
> & {
  services: Pick<YearsForecast['services'][number], 'name' | 'countedUnder'>[];
  machines: number;
};

/** 95 % of a normal distribution lies within this many standard deviations. */
const Z_95 = 1.96;

/** Destroyed sites are spread evenly instead of drawn, so their years count for the mean, but not for its uncertainty. */
class Sample {
  #sum = 0;
  readonly #drawn = { count: 0, sum: 0, squares: 0 };

  add(value: number, isDrawn: boolean): void {
    this.#sum += value;
    if (!isDrawn) return;
    this.#drawn.count += 1;
    this.#drawn.sum += value;
    this.#drawn.squares += value * value;
  }

  estimate(years: number): Estimate {
    const [mean, { count, sum, squares }] = [this.#sum / years, this.#drawn];
    const variance = count > 1 ? Math.max(0, squares - (sum * sum) / count) / (count - 1) : 0;
    const margin = Z_95 * Math.sqrt(variance / years);
    return { mean, low: Math.max(0, mean - margin), high: mean + margin };
  }
}

const total = (values: ByCause): number => CAUSE_NAMES.reduce((sum, name) => sum + values[name], 0);

const addTo = (sums: ByCause, values: ByCause): void => {
  for (const name of CAUSE_NAMES) sums[name] += values[name];
};

const UNHARMED = { downtimeMs: noneByCause(), cost: 0 };

export class Tally {
  years = 0;
  readonly #setting: YearsSetting;
  readonly #services;
  readonly #all = { downtimeMs: new Sample(), machineDowntimeMs: new Sample(), cost: new Sample() };
  readonly #sums = emptyYear();
  #worstYearCost = 0;

  constructor(setting: YearsSetting) {
    this.#setting = setting;
    this.#services = setting.services.map((service) => ({
      ...service,
      downtimeMs: new Sample(),
      cost: new Sample(),
      byCause: noneByCause(),
    }));
  }

  /** The order of the years decides the last digits of the sums. */
  add(year: YearTotals): void {
    this.years += 1;
    const isDrawn = year.failures.siteDestroyed === 0;
    let downtimeMs = 0;
    for (const service of this.#services) {
      const own = year.services.get(service.name) ?? UNHARMED;
      service.downtimeMs.add(total(own.downtimeMs), isDrawn);
      service.cost.add(own.cost, isDrawn);
      addTo(service.byCause, own.downtimeMs);
      downtimeMs += total(own.downtimeMs) / this.#services.length;
    }
    this.#all.downtimeMs.add(downtimeMs, isDrawn);
    this.#all.machineDowntimeMs.add(year.machineDowntimeMs / Math.max(1, this.#setting.machines), isDrawn);
    this.#all.cost.add(total(year.cost), isDrawn);
    this.#worstYearCost = Math.max(this.#worstYearCost, total(year.cost));
    for (const part of ['cost', 'failures', 'overlapped'] as const) addTo(this.#sums[part], year[part]);
    for (const part of ['machineOutages', 'deadlocks', 'withoutCopy', 'lostData', 'lostCustomers'] as const)
      this.#sums[part] += year[part];
  }

  outlook(): YearsForecast {
    const { years } = this;
    const { seed, currency, leftOut, machines, workingHour, hourFrom } = this.#setting;
    const services = this.#services.map(({ name, countedUnder, downtimeMs, cost, byCause }) => ({
      name,
      countedUnder,
      downtimeMs: downtimeMs.estimate(years),
      cost: cost.estimate(years),
      cause: total(byCause) === 0 ? null : CAUSE_NAMES.reduce((a, b) => (byCause[b] > byCause[a] ? b : a)),
    }));
    return {
      years,
      seed,
      currency,
      workingHour,
      hourFrom,
      services: services.sort((a, b) => b.cost.mean - a.cost.mean),
      leftOut,
      downtimeMs: this.#all.downtimeMs.estimate(years),
      machineDowntimeMs: this.#all.machineDowntimeMs.estimate(years),
      machineOutages: this.#sums.machineOutages / Math.max(1, machines) / years,
      cost: this.#all.cost.estimate(years),
      lostData: this.#sums.lostData / years,
      lostCustomers: this.#sums.lostCustomers / years,
      worstYearCost: this.#worstYearCost,
      causes: this.#causes().sort((a, b) => b.cost - a.cost || b.downtimeMs - a.downtimeMs),
      deadlocks: this.#sums.deadlocks,
      withoutCopy: this.#sums.withoutCopy,
    };
  }

  #causes(): CauseForecast[] {
    const { cost, failures, overlapped } = this.#sums;
    const serviceYears = Math.max(1, this.#services.length) * this.years;
    const isListed = (name: CauseName) => !isOfSome(name) || failures[name] > 0;
    return CAUSE_NAMES.filter(isListed).map((name) => ({
      name,
      failures: failures[name],
      overlapped: overlapped[name],
      downtimeMs: this.#services.reduce((sum, { byCause }) => sum + byCause[name], 0) / serviceYears,
      cost: cost[name] / this.years,
    }));
  }
}
