import { expect, it } from 'vitest';
import { amountMask } from '../../../lib/format/amount-mask.ts';
import { amountText } from './amount-text.ts';
import { hasEnteredMoney, journalWithoutMoney, withoutEnteredMoney } from './entered-money.ts';
import { FIGURE_NAMES, FIGURES } from './figures.ts';

const PLACES: Record<string, (figures: object) => object> = {
  'a file': (money) => ({ money }),
  'a timed action': (figures) => ({ orders: [{ at: 1, do: 'configureMoney', ...figures }] }),
  'a journal': (args) => ({ actions: [{ at: 1, name: 'configureMoney', args }] }),
  'a story': (money) => ({ files: { 'today.json': { money } } }),
};

const AMOUNTS = FIGURE_NAMES.filter((name) => FIGURES[name].unit === 'amount' && name !== 'stillDue');

it.each(Object.keys(PLACES))(
  'given any amount in %s, then it is found, and a copy keeps only the rest',
  (place) => {
    const rest = { currency: '€', serverStopsPerYear: 2 };
    for (const name of [...AMOUNTS, 'marginPercent', 'employees', 'perHour']) {
      const data = PLACES[place]({ ...rest, [name]: 7 });
      expect([name, hasEnteredMoney(data), withoutEnteredMoney(data)]).toEqual([
        name,
        true,
        PLACES[place](rest),
      ]);
    }
    expect(hasEnteredMoney(PLACES[place](rest))).toBe(false);
  },
);

it('given a design that Options opened at list prices, then what is still due was not entered', () => {
  expect(hasEnteredMoney({ money: { stillDue: 50_000, sizedFor: 120, perHour: {} } })).toBe(false);
});

it('given timed actions of which one only enters money, then the journal still refers to the others', () => {
  const orders = [{ do: 'pauseVm' }, { do: 'configureMoney', vm: 'SQL01', perHour: 9 }, { do: 'resumeVm' }];
  const journal = orders.map(({ do: name, ...args }, order) => ({ name, args, order }));
  const left = withoutEnteredMoney(orders);
  expect(journalWithoutMoney(journal, orders).map(({ name, order }) => [name, left[order].do])).toEqual([
    ['pauseVm', 'pauseVm'],
    ['resumeVm', 'resumeVm'],
  ]);
});

it.each(['$', '€', 'CHF', 'R$', 'kr.', '\\'])(
  'given amounts in %s, then a mask leaves none, and all other numbers',
  (currency) => {
    const text = `HOST01 is at 80 %: 2 × ${amountText(6_540, currency)}, ${amountText(-1_234_567, currency)}.`;
    expect(amountMask([currency])(text).match(/\d+/g)).toEqual(['01', '80', '2']);
  },
);
