import { rangeText } from '../../simulation/domain/text/ranges.ts';
import { z } from './schema.ts';

/**
 * Returns the schema of an integer query parameter from `min` to `max`. It accepts digits with an optional minus sign,
 * and refuses `1e3`, `0x10` and empty text.
 */
export const queryNumber = (min: number, max: number) => {
  const error = rangeText({ min, max, whole: true });
  return z.preprocess(
    (text) => (typeof text === 'string' && /^-?\d{1,15}$/.test(text) ? Number(text) : text),
    z.int({ error }).min(min, { error }).max(max, { error }),
  );
};
