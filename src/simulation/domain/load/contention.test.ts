import { describe, expect, it } from 'vitest';
import type { AppKey } from '../machines/guests.ts';
import { AT_REST, bottleneckText, PORT_PAYLOAD_MBPS, processorFactor, queueFactor } from './contention.ts';
import { serviceSlowdown, slowdownOf, type Bottleneck } from './contention.ts';

const CPU: Bottleneck = { kind: 'processors', host: 'host:1', percent: 120 };
const PORT: Bottleneck = { kind: 'network', host: 'host:1', percent: 77 };
const ARRAY: Bottleneck = { kind: 'storage', array: 'array:1', percent: 95 };
const AT_REST_MS = 6;

const rounded = (values: number[], digits = 1) => values.map((value) => Number(value.toFixed(digits)));
const slower = (apps: AppKey[], factor: number, by: Bottleneck) =>
  rounded(apps.map((app) => slowdownOf(app, [{ factor, by }]).factor));

describe('contention', () => {
  it('given 8 processors at 75 to 120 %, then requests wait longer, and a terminal server suffers most', () => {
    const factors = [0.75, 0.9, 1, 1.2].map((use) => processorFactor(use, 8));
    expect(rounded(factors)).toEqual([1.2, 1.9, 3.1, 3.7]);
    expect(slower(['terminal-server', 'web-aspnet', 'sql-server'], factors[3], CPU)).toEqual([2.9, 2.6, 1.8]);
  });

  it('given 16 processors, then the same use costs less', () => {
    const factors = [0.75, 0.9, 1].map((use) => processorFactor(use, 16));
    expect(rounded(factors, 2)).toEqual([1.06, 1.38, 1.98]);
  });

  it('given machines at 60 Mbit/s on one port, then four are not noticed, twelve are, and a backup stalls them', () => {
    const factors = [4 * 60, 12 * 60, 12 * 60 + 320].map((mbps) => queueFactor(mbps / PORT_PAYLOAD_MBPS));
    expect(rounded(factors)).toEqual([1.3, 4.3, 22.1]);
    expect(slower(['web-static'], factors[1], PORT)).toEqual([2.6]);
  });

  it('given an array at 40, 80 and 95 %, then I/O takes 10, 30 and 120 ms', () => {
    const factors = [0.4, 0.8, 0.95].map(queueFactor);
    expect(rounded(factors.map((factor) => factor * AT_REST_MS))).toEqual([10, 30, 120]);
    expect(factors.flatMap((factor) => slower(['sql-server'], factor, ARRAY))).toEqual([1.3, 3, 10.5]);
    expect(queueFactor(999 / 2_500)).toBeCloseTo(1.67, 2);
  });

  it('given an array that rebuilds at the end of a month, then SQL Server and Exchange are more than 3 times slower', () => {
    const factor = queueFactor(1_243 / (2_500 * 0.6));
    expect(Math.round(factor * AT_REST_MS)).toBe(35);
    expect(slower(['sql-server', 'exchange'], factor, ARRAY)).toEqual([3.4, 3.9]);
  });

  it('given a slow database, then its service feels 40 % of the delay, and names the same bottleneck', () => {
    const { factor, by } = serviceSlowdown(AT_REST, { factor: 11, by: ARRAY });
    expect([factor, bottleneckText(by!, () => 'MD3000i')]).toEqual([
      5,
      'MD3000i is at 95 % of its I/O limit',
    ]);
  });
});
