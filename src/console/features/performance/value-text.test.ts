import { describe, expect, it } from 'vitest';
import { roundedUp, chartValueText } from './value-text.ts';

describe('values', () => {
  it.each([
    ['MB', 2_072, '2 GB'],
    ['MB/s', 96.4, '96.4 MB/s'],
    ['VMs', 1, '1 VM'],
    ['VMs', 16, '16 VMs'],
  ] as const)('given %s and %d, then %s', (unit, value, text) =>
    expect(chartValueText(unit, value)).toBe(text),
  );
});

describe('the top of a scale', () => {
  it.each([
    [0, 100],
    [96.4, 100],
    [200, 200],
    [212, 300],
  ])('given %d as the highest value, then %d', (max, top) => expect(roundedUp(max)).toBe(top));
});
