import { expect, it } from 'vitest';
import { DAY, HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { outageDayOf } from './day.ts';

const outagesOf = (...waits: number[]) =>
  waits.map((waitMs) => ({ startsAt: 9 * HOUR, waitMs, waited: '', detail: '', workingHours: 0 }));

it('given nine hours from 09:00, then the bar reaches from that tick to 18:00, on a day of twelve hours', () => {
  const { ticks, bars } = outageDayOf(outagesOf(9 * HOUR, 6 * MINUTE));
  expect(ticks.map(({ label }) => label)).toEqual(['09:00', '12:00', '15:00', '18:00']);
  expect(bars[0].from).toBeCloseTo(ticks[0].at);
  expect(bars[0].from + bars[0].length).toBeCloseTo(ticks[3].at);
  expect(bars[1].length).toBeCloseTo(1 / 120);
});

it('given ten days, then the axis counts days, and the bar stays within it', () => {
  const { ticks, bars } = outageDayOf(outagesOf(10 * DAY, HOUR));
  expect(ticks.map(({ label }) => label)).toEqual(['Day 1', 'Day 4', 'Day 7', 'Day 10']);
  expect(bars[0].from + bars[0].length).toBeLessThan(1);
});
