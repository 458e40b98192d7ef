/** A sample of what `npm run exhaust` walks through as a whole. */
import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../../testing/sample-size.ts';
import { exhaust, FAULT_NAMES, WHEN_NAMES } from './exhaust.ts';

describe('every sequence of faults and heals in a small world', () => {
  it('is made of eight faults, at six times', () => {
    expect([FAULT_NAMES.length, WHEN_NAMES.length]).toEqual([8, 6]);
  });

  it.each([
    [2, 1, sampleSize(5, 1)],
    [3, 2, sampleSize(7, 1)],
  ] as const)('on %i nodes with %i virtual machines, up to two, breaks no rule', (nodes, vms, nth) => {
    const first = (place: number) => place % nth === 0;
    const { sequences, instants, broken } = exhaust({ world: { nodes, vms, length: 2 }, first });
    console.log(
      `${nodes} nodes, ${vms} virtual machines: ${sequences.slice(1).join(' and ')} sequences, ${instants} instants`,
    );
    expect(sequences[2]).toBeGreaterThan(800 / nth);
    expect(broken).toEqual([]);
  });

  it.each(['2012R2', '2025'] as const)('on %s, up to two, each fifth first step, breaks no rule', (os) => {
    const first = (place: number) => place % 5 === 1;
    const { sequences, broken } = exhaust({ world: { nodes: 3, vms: 2, length: 2, os }, first });
    expect(sequences[2]).toBeGreaterThan(20);
    expect(broken).toEqual([]);
  });

  it('of three and four, some first steps and each seventh end, breaks no rule', () => {
    const sample = {
      first: (place: number) => place % sampleSize(27, 9) === 4,
      heals: (place: number) => place % 7 === 0,
    };
    expect(exhaust({ world: { nodes: 3, vms: 2, length: 3 }, ...sample }).broken).toEqual([]);
  });
});
