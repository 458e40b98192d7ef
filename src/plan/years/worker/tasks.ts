/** Plays years in a worker. A session opens a datacenter once, then plays the years that it is sent. */
import { workingCost } from '../../../simulation/domain/business-figures/cost.ts';
import { countedUnder } from '../../../simulation/domain/services/counted-under.ts';
import { isUnavailable } from '../../../simulation/domain/services/intervals.ts';
import type { YearsJob } from '../model/forecast.ts';
import { reopenEngine } from '../../../simulation/engine/engine.ts';
import { copy } from '../../../simulation/engine/kernel/copy.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { totalExposure, hourOriginIn, moneyIn } from '../../../simulation/engine/business/figures/figures.ts';
import { servicesIn } from '../../../simulation/engine/business/services/defined.ts';
import { problemsNow } from '../../../simulation/engine/business/services/states.ts';
import { atRest, availableVmsIn } from '../../../simulation/replay/play/repairs/at-rest.ts';
import type { YearTotals } from './totals.ts';
import { playYear } from './play-year.ts';
import type { YearsSetting } from './tally.ts';

export const settingOf = (base: World, seed: string): YearsSetting => {
  const leftOut = [...problemsNow(base).values()].filter(isUnavailable).map(({ service }) => service);
  const played = servicesIn(base).filter(({ name, until }) => until === undefined && !leftOut.includes(name));
  const services = played.map((it) => ({ name: it.name, countedUnder: countedUnder(it, played) }));
  const money = moneyIn(base);
  return {
    seed,
    services,
    leftOut,
    currency: money.currency,
    workingHour: workingCost(totalExposure(base, money), money).total,
    hourFrom: hourOriginIn(base),
    machines: availableVmsIn(base).length,
  };
};

/** `check` is called at every settled instant, and may throw. */
export const createYearTasks = (check?: (world: World) => void) => {
  let base: World;
  let seed: string;
  return {
    open: (job: YearsJob): YearsSetting => {
      base = atRest(reopenEngine(copy(job.state), null));
      seed = job.seed ?? base.seed;
      return settingOf(base, seed);
    },
    play: (number: number): YearTotals => {
      try {
        return playYear(base, { seed, number }, check);
      } catch (cause) {
        throw new Error(`Year ${number + 1} of seed ${seed}: ${(cause as Error).message}`, { cause });
      }
    },
  };
};

export type YearTasks = ReturnType<typeof createYearTasks>;
