import { expect, it } from 'vitest';
import { DAY, MINUTE } from '../../../simulation/domain/units.ts';
import { timeScaleOf } from './time-scale.ts';

it('given minutes of outage in a history of days, then they fill the scale in proportion, and every instant has its place', () => {
  const parts = [
    { from: DAY, to: DAY + MINUTE },
    { from: 2 * DAY, to: 2 * DAY + 3 * MINUTE },
  ];
  const { placeOf, instantOf } = timeScaleOf({ from: 0, to: 3 * DAY }, parts);
  const [short, long] = parts.map(({ from, to }) => placeOf(to) - placeOf(from));
  expect(long).toBeCloseTo(3 * short);
  expect(short + long).toBeGreaterThan(0.9);
  const instants = [0, DAY / 2, DAY + 1, 2 * DAY + MINUTE, 3 * DAY];
  expect(instants.map((at) => instantOf(placeOf(at)))).toEqual(instants);
});
