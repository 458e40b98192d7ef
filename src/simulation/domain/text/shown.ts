/** Shows values of a file or request inside an error message. */
import { counted } from './listed.ts';
import { visible } from '../../../lib/format/visible.ts';

const LONGEST = 60;

/** Truncates a long name from the input, such as that of an unknown field. */
export const shortened = (text: string, maxLength = LONGEST): string =>
  text.length <= maxLength ? text : `${text.slice(0, maxLength)}…`;

const written = (value: unknown): string => {
  if (typeof value === 'string') return visible(JSON.stringify(value.slice(0, LONGEST + 1)));
  return JSON.stringify(value) ?? String(value);
};

/** A short text for a value. A large value is only described or is cut off. */
export const shown = (value: unknown): string => {
  if (Array.isArray(value))
    return value.length === 0 ? 'an empty list' : `a list with ${counted(value.length, 'entry', 'entries')}`;
  if (typeof value === 'object' && value !== null) return 'an object';
  // JSON parses a number with too many digits as Infinity.
  if (value === Infinity || value === -Infinity) return 'a number that is too large';
  return shortened(written(value));
};
