import { describe, expect, it } from 'vitest';
import { DAY, HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { momentText } from './clock.ts';

describe('a moment of a datacenter that began on October 6, 2008 at 08:00', () => {
  const text = (at: number, today: number) => momentText('2008-10-06T08:00:00', at, today);
  it.each([
    ['the same day', MINUTE, 2 * MINUTE, '08:01:00'],
    ['the last second of the day', 16 * HOUR - 1_000, 0, '23:59:59'],
    ['the day before', MINUTE, 16 * HOUR, 'Oct 6, 08:01:00'],
    ['the day after', 16 * HOUR, 0, 'Oct 7, 00:00:00'],
    ['weeks ago', 5_000, 30 * DAY, 'Oct 6, 08:00:05'],
    ['last year', 5_000, 100 * DAY, 'Oct 6, 2008, 08:00:05'],
  ])('given %s, then it reads as a person would write it', (_, at, today, says) => {
    expect(text(at, today)).toBe(says);
  });
});
