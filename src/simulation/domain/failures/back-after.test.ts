import { expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../units.ts';
import { backAfter } from './back-after.ts';

const stop = (from: number, ms: number) => ({ from, to: from + ms });
const RESTART = stop(0, 6 * MINUTE);

it.each([
  ['no stop', [], 0],
  ['a restart', [RESTART], 6 * MINUTE],
  ['a stop that begins with a timeout', [stop(MINUTE, MINUTE)], 2 * MINUTE],
  ['a live migration after the repair', [RESTART, stop(9 * HOUR, SECOND)], 6 * MINUTE + SECOND],
  ['a quick migration after the repair', [RESTART, stop(9 * HOUR, MINUTE)], 7 * MINUTE],
  ['only such a move', [stop(9 * HOUR, SECOND)], SECOND],
  ['a second, long stop', [RESTART, stop(9 * HOUR, HOUR)], 10 * HOUR],
])('given %s, then the time until back leaves out only the hours before a brief move', (_, stops, ms) => {
  expect(backAfter(stops, 0).ms).toBe(ms);
});
