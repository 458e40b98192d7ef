/** A position in a text, as an editor shows it. */
import { visible } from '../format/visible.ts';

export type TextPosition = {
  /** Both counted from 1. */
  line: number;
  column: number;
  /** The line at the position, or an excerpt of it. */
  near: string;
};

/** How many characters the excerpt has on each side of the position. */
const SIDE = 24;

export const textPositionIn = (text: string, at: number): TextPosition => {
  let line = 1;
  let start = 0;
  for (let end = text.indexOf('\n'); end >= 0 && end < at; end = text.indexOf('\n', start)) {
    line += 1;
    start = end + 1;
  }
  const next = text.indexOf('\n', at);
  const end = next < 0 ? text.length : next;
  const [from, to] = [Math.max(start, at - SIDE), Math.min(end, at + SIDE)];
  const near = visible(text.slice(from, to).trim());
  return {
    line,
    column: at - start + 1,
    near: `${from > start ? '…' : ''}${near}${to < end ? '…' : ''}`,
  };
};
