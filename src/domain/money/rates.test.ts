import { describe, expect, it } from 'vitest';
import { downtimeMs, RATE_NAMES, type Platform } from './rates.ts';
import { MINUTE } from '../units.ts';

describe('the table of failure rates', () => {
  it.each<[Platform, number[]]>([
    ['server', [27, 0, 0, 9.2, 0, 18.6]],
    ['host', [27, 3.5, 22.3, 9.2, 0, 18.6]],
    ['cluster', [0.1, 0.9, 3.6, 0, 6.6, 18.6]],
  ])('given a workload on a %s, then it loses these minutes a year to each cause', (platform, minutes) => {
    const calculated = RATE_NAMES.map((name) => Number((downtimeMs(name, platform) / MINUTE).toFixed(1)));
    expect(calculated).toEqual(minutes);
  });
});
