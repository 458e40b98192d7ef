import { expect, it } from 'vitest';
import { DAY, HOUR, MINUTE } from '../../../simulation/domain/units.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { axisOf } from './axis.ts';

const following = (...lengths: number[]) => {
  let toMs = 0;
  return lengths.map((ms) => ({ fromMs: toMs, toMs: (toMs += ms) }));
};

it('given no wait of days, then the axis is linear', () => {
  const { placeOf, breaks } = axisOf(following(HOUR, 3 * HOUR));
  expect([0, HOUR, 2 * HOUR, 4 * HOUR].map(placeOf)).toEqual([0, 0.25, 0.5, 1]);
  expect(breaks).toEqual([]);
});

it('given ten days between two hours, then the wait is broken, and the hours keep the same scale', () => {
  const { placeOf, breaks } = axisOf(following(HOUR, 10 * DAY, HOUR));
  expect([placeOf(HOUR), placeOf(HOUR + 10 * DAY), ...breaks]).toEqual(
    [0.4, 0.6, 0.5].map((it) => expect.closeTo(it)),
  );
});

it('given any steps, then later times lie further right, and the last is at the end', () => {
  for (let seed = 0; seed < 200; seed += 1) {
    const dice = diceOf(`axis ${seed}`);
    const lengths = Array.from({ length: dice.below(11) }, () =>
      dice.pick([0, MINUTE, HOUR, 2 * DAY, 10 * DAY]),
    );
    const steps = following(MINUTE, ...lengths);
    const { placeOf, ticks } = axisOf(steps);
    const places = [...new Set([0, ...steps.map(({ toMs }) => toMs)])].map(placeOf);
    expect(places.slice(1).filter((place, i) => !(place > places[i]))).toEqual([]);
    expect([places[0], places.at(-1), ticks.at(-1)]).toEqual([0, expect.closeTo(1), steps.at(-1)!.toMs]);
  }
});
