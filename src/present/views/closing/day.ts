/** The time axis of the closing board. Positions are fractions of its length. */
import type { InsuredOutage } from '../../../simulation/domain/replay/insurance.ts';
import { DAY, HOUR, type SimMs } from '../../../simulation/domain/units.ts';

/** For a failure at 09:00, the axis runs from 08:00 to 20:00. A longer wait extends it in proportion. */
const SHOWN = { min: 11 * HOUR, before: 1 / 11, after: 1.1 };
const TICKS = 4;

const clockText = (ms: SimMs): string => `${String((ms / HOUR) % 24).padStart(2, '0')}:00`;

export const outageDayOf = (outages: readonly InsuredOutage[]) => {
  const [{ startsAt }] = outages;
  const ahead = Math.max(SHOWN.min, ...outages.map(({ waitMs }) => SHOWN.after * waitMs));
  const [before, whole] = [SHOWN.before * ahead, (1 + SHOWN.before) * ahead];
  const unit = ahead > DAY ? DAY : HOUR;
  const step = Math.ceil(ahead / TICKS / unit) * unit;
  const first = unit === DAY ? startsAt : Math.round(startsAt / HOUR) * HOUR;
  const ticks = Array.from({ length: TICKS }, (_, i) => ({
    at: (before + first + i * step - startsAt) / whole,
    label: unit === DAY ? `Day ${1 + (i * step) / DAY}` : clockText(first + i * step),
  }));
  return {
    ticks: ticks.filter(({ at }) => at < 0.95),
    bars: outages.map(({ waitMs }) => ({ from: before / whole, length: waitMs / whole })),
  };
};
