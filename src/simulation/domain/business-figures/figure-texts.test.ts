import { expect, it } from 'vitest';
import { FIGURE_NAMES, FIGURES } from './figures.ts';
import { hourOriginText } from './hour-text.ts';
import { readAmount } from './typed-amount.ts';

it('given a negative number for any figure, then the number that the answer names is accepted', () => {
  const named = FIGURE_NAMES.map((name) => {
    const { problem } = readAmount('-5', FIGURES[name], '$') as { problem: string };
    return readAmount(/Enter (.+) or more/.exec(problem)![1], FIGURES[name], '$');
  });
  expect(named).toEqual(FIGURE_NAMES.map((name) => ({ value: FIGURES[name].min })));
  expect(FIGURE_NAMES.some((name) => FIGURES[name].min > 0)).toBe(true);
});

it.each([
  ['that amount', 'entered', 5_000, 'entered'],
  ['employees, sales or an average hour', 'entered', 0, 'calculated'],
  ['less than the fixed amounts', 'entered', 400, 'calculated'],
  ['nothing', 'assumed', 0, 'assumed'],
] as const)(
  'given a working hour of 5,000 and a user who entered %s, then its origin is told',
  (_, from, own, text) => {
    expect(hourOriginText(5_000, from, { costOfWorkingHour: own })).toBe(text);
  },
);
