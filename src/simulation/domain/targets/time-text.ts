/** Formats times that are compared with a target. */
import { formatQuantity } from '../../../lib/format/format.ts';
import { DAY, HOUR, MINUTE, SECOND, type SimMs } from '../units.ts';

/** Never rounds down to a whole number, which could look like the target that the time misses. */
const rounded = (ms: SimMs): [count: number, unit: SimMs, name: string] => {
  if (ms <= 59 * SECOND) return [Math.ceil(ms / SECOND), SECOND, 's'];
  if (ms <= 59 * MINUTE) return [Math.ceil(ms / MINUTE), MINUTE, 'min'];
  const tenths = (unit: SimMs) => (ms % unit < unit / 10 ? Math.ceil : Math.round)((10 * ms) / unit) / 10;
  return ms < 2 * DAY ? [tenths(HOUR), HOUR, 'h'] : [tenths(DAY), DAY, 'days'];
};

/** `40 s`, `7 min`, `5.5 h`, `10 days`. */
export const roundedTimeText = (ms: SimMs): string => {
  const [count, , name] = rounded(ms);
  return `${count} ${name}`;
};

/** The time that `roundedTimeText` prints. */
export const printedMs = (ms: SimMs): SimMs => {
  const [count, unit] = rounded(ms);
  return count * unit;
};

export const targetText = (minutes: number | null): string => {
  if (minutes === null) return 'Accept';
  if (minutes === 0) return 'Zero';
  const ms = minutes * MINUTE;
  return ms % DAY === 0 ? formatQuantity(ms / DAY, 'day') : roundedTimeText(ms);
};

/** Keeps the hours beside days, because the restores that follow a long wait differ only in those. */
export const spanText = (ms: SimMs, round = Math.round): string => {
  if (ms < 2 * DAY) return roundedTimeText(ms);
  const hours = round(ms / HOUR);
  return `${Math.floor(hours / 24)} days${hours % 24 > 0 ? ` ${hours % 24} h` : ''}`;
};

export const limitText = (ms: SimMs): string => (ms === 0 ? '0 min' : targetText(ms / MINUTE));
