import { expect, it } from 'vitest';
import { DAY } from '../../../simulation/domain/units.ts';
import { narrowOutageAt, periodOf, placedLabels, ticksOf, zoomAround } from './scale.ts';

const MONTHS = { from: 0, to: 100 * DAY, width: 1_000 };

it('given 90 seconds of outage in 100 days, when the pointer is near them, then the whole outage is found', () => {
  const from = 40 * DAY;
  const intervals = [
    { from, to: from + 60_000, down: 4 },
    { from: from + 60_000, to: from + 90_000, down: 1 },
  ];
  expect(narrowOutageAt(MONTHS, intervals, 404)).toEqual({ from, to: from + 90_000 });
  expect(narrowOutageAt(MONTHS, intervals, 410)).toBeUndefined();
  expect(narrowOutageAt({ from, to: from + 180_000, width: 1_000 }, intervals, 250)).toBeUndefined();
});

it('given a zoom, when the history grows, then only a period at its end moves along', () => {
  expect(periodOf(zoomAround({ at: 50_000, fraction: 0.5 }, 20_000, 90_000), 200_000)).toEqual({
    from: 40_000,
    to: 60_000,
  });
  expect(periodOf(zoomAround({ at: 90_000, fraction: 1 }, 20_000, 90_000), 200_000)).toEqual({
    from: 180_000,
    to: 200_000,
  });
});

it('given seconds or months, when the axis is labeled, then with round times or with dates', () => {
  const texts = (to: number) =>
    ticksOf({ from: 0, to, width: 600 }, '2008-11-03T08:00:05').map(({ text }) => text);
  expect(texts(30_000)).toEqual(['08:00:10', '08:00:20', '08:00:30']);
  expect(texts(70 * DAY).slice(0, 2)).toEqual(['2008-11-17', '2008-12-01']);
});

it('given labels without room, when they are placed, then the first one wins and none leaves the strip', () => {
  const labels = [11, 10, 50, 99].map((day) => ({ at: day * DAY, text: `Day ${day}` }));
  expect(placedLabels(MONTHS, labels).map(({ text }) => text)).toEqual(['Day 11', 'Day 50']);
});
