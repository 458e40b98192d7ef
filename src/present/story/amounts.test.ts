import { expect, it } from 'vitest';
import { moneyOf } from '../../simulation/domain/business-figures/figures.ts';
import { HOUR } from '../../simulation/domain/units.ts';
import { assumedText } from './amounts.ts';

it.each([
  [{}, 0, 'is the week’s average; office hours cost more.'],
  [{ employees: 0 }, 0, 'is the week’s average; shopping hours cost more.'],
  [{}, 50_000, 'your fixed amounts, $50,000, which exceed the hour that you entered.'],
])('given an entered hour with %o and fixed amounts of %d, then the note says "%s"', (own, fixed, text) => {
  const amounts = { currency: '$', perHour: null, repairMs: 9 * HOUR };
  expect(assumedText(amounts, moneyOf({ ...own, costOfHour: 10_000 }), fixed)).toContain(text);
});
