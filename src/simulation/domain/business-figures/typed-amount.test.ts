import { describe, expect, it } from 'vitest';
import { FIGURES } from './figures.ts';
import { readAmount, typedText } from './typed-amount.ts';

const read = (text: string, currency = '$') => readAmount(text, FIGURES.salesPerDay, currency);

describe('a typed amount', () => {
  it.each([
    ['1,200.50', 1200.5],
    ['1.200,50', 1200.5],
    ['$48k', 48_000],
    [' 48 K USD ', 48_000],
    ['1.1k', 1_100],
    ['1,5 million', 1_500_000],
    ['48,000', 48_000],
    ['1.200.000', 1_200_000],
    ['1\u202f200,5', 1200.5],
    ["1'200.50", 1200.5],
    ['27,07 $', 27.07],
    ['0.103', 0.103],
    ['0,103', 0.103],
    ['1200.500', 1200.5],
    ['.5', 0.5],
    ['0', 0],
  ])('given %j, then it is %d', (text, value) => expect(read(text)).toEqual({ value }));

  it.each([
    ['1.200', 'Enter 1200 or 1.2.'],
    ['1.085', 'Enter 1085 or 1.0850.'],
    ['-5', 'cannot be negative'],
    ['$−5', 'cannot be negative'],
    ['(500)', 'cannot be negative'],
    ['500-', 'cannot be negative'],
    ['', 'Enter a number'],
    ['many', 'Enter a number'],
    ['1,20,0', 'Enter a number'],
    ['1,200,50', 'Enter a number'],
    ['1e9', 'Enter a number'],
    ['10-20', 'Enter a number'],
    ['€48k', 'the currency is $'],
    ['48 apples', 'not part of a number'],
    ['2000m', 'from 0 to 1,000,000,000'],
  ])('given %j, then the message says: %s', (text, says) =>
    expect(read(text)).toEqual({ problem: expect.stringContaining(says) }),
  );

  it('given other units, then each takes its own sign', () => {
    expect(read('48 kr', 'kr')).toEqual({ value: 48 });
    expect(read('CHF 48k', 'CHF')).toEqual({ value: 48_000 });
    expect(readAmount('35 %', FIGURES.marginPercent, '$')).toEqual({ value: 35 });
    expect(readAmount('2.5', FIGURES.employees, '$')).toEqual({ problem: 'Enter a whole number.' });
  });

  it('given a number as a field shows it, then it is read back unchanged', () => {
    for (const digits of [0, 1, 7, 10, 100, 1_032, 1_234, 27_070, 120_050, 123_456_789])
      for (const value of [0, 1, 2, 3, 4].map((places) => Number(`${digits}e-${places}`)))
        expect(read(typedText(value))).toEqual({ value });
  });
});
