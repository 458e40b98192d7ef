/** Calculations by hand at the list prices of 2025, for hosts with 2 × 16 cores. */
import { describe, expect, it } from 'vitest';
import { PLATFORMS, windowsByHost, windowsByMachine } from './core-licenses.ts';
import { electricityOf } from './design-price.ts';
import type { HostSize, HostPool, DesignWorkload } from './designs.ts';
import { FIGURES, moneyOf } from './figures.ts';
import { PRICE_LISTS } from './price-lists.ts';
import { readAmount } from './typed-amount.ts';

const money = moneyOf({}, '2025');
const HOST: HostSize = {
  id: 'host:1',
  logicalCpus: 64,
  ramGB: 512,
  isOnFibre: false,
  isEsx: false,
  ports: [],
};
const SMALL_VM: DesignWorkload = {
  id: 'vm:1',
  isWindows: true,
  ramMB: 4_096,
  vcpus: 2,
  processors: 1,
  diskMB: 1,
};

const pool = (hosts: number, machines: number): HostPool => ({
  hosts: Array.from({ length: hosts }, () => HOST),
  workloads: Array.from({ length: machines }, () => SMALL_VM),
  restarted: [],
  isCluster: hosts > 1,
  movesLive: true,
});

describe('the prices of 2025', () => {
  it('given one host, then Standard is cheaper for up to ten machines, and Datacenter from eleven', () =>
    expect([2, 10, 11].map((machines) => windowsByHost(pool(1, machines), money))).toEqual([
      2_352, 11_760, 13_542,
    ]));

  it('given two nodes with eight small machines, then licenses by machine cost half, and more each year', () => {
    expect(windowsByHost(pool(2, 8), money)).toBe(18_816);
    expect(windowsByMachine(pool(2, 8), money)).toEqual({ once: 9_408, perYear: 1_176 });
    expect(PLATFORMS['Hyper-V'](pool(2, 8), money)).toBe(9_408 + 3 * 1_176);
    expect(PLATFORMS['Hyper-V with Storage Spaces Direct'](pool(2, 8), money)).toBe(27_084);
  });

  it('given four nodes with many machines for three years, then subscriptions come on top of Datacenter', () =>
    expect(Object.values(PLATFORMS).map((costOf) => costOf(pool(4, 100), money))).toEqual([
      54_168,
      85_912,
      54_168,
      85_912,
      54_168 + 46_080,
      54_168 + 72_960,
      54_168 + 134_400,
    ]));

  it('given one host, then electricity costs $697 a year', () => {
    expect(electricityOf(PRICE_LISTS[2025].hostWatts(HOST, 0), money)).toBeCloseTo(697, 0);
  });

  it.each(['quote', 'costOfHour', 'hostToday'] as const)(
    'given an empty, negative or absurd amount for %s, then the field says what to enter',
    (name) =>
      expect(['', '-5', '5000 million'].map((typed) => readAmount(typed, FIGURES[name], '$'))).toEqual([
        { problem: 'Enter a number, such as 1,200.50 or 48k.' },
        { problem: 'This number cannot be negative. Enter 0 or more.' },
        { problem: expect.stringMatching(/^Enter a number from 0 to 1/) },
      ]),
  );
});
