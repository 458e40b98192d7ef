import { describe, expect, it } from 'vitest';
import { elapsedFraction } from '../picture/elapsed-fraction.ts';
import { contains } from './geometry.ts';

describe('a part of a span of simulated time', () => {
  it.each([
    ['before it', 5, 0],
    ['in the middle of it', 20, 0.5],
    ['after it', 50, 1],
  ])('given an instant %s, then it says how much is over', (_, now, expected) => {
    expect(elapsedFraction(10, 30, now)).toBe(expected);
  });

  it('given no end or no length, then nothing is over or all of it', () => {
    expect(elapsedFraction(10, null, 100)).toBe(0);
    expect(elapsedFraction(10, 10, 10)).toBe(1);
  });
});

it('given a box, then its edge belongs to it', () => {
  const box = { x: 10, y: 10, w: 5, h: 5 };
  expect(contains(box, { x: 15, y: 10 })).toBe(true);
  expect(contains(box, { x: 16, y: 10 })).toBe(false);
});
