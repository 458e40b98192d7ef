import { expect, it } from 'vitest';
import { wholeFigures } from './whole-figures.ts';

it('given figures in a sentence, then a line can break between words, but not inside a figure', () => {
  expect(wholeFigures('3 hosts lost 1.5 GB, or 12 %, in 2 min 30 s and 4 days 1 h').split(' ')).toEqual(
    '3|hosts|lost|1.5 GB,|or|12 %,|in|2 min 30 s|and|4 days 1 h'.replaceAll(' ', '\u00a0').split('|'),
  );
});
