import { describe, expect, it } from 'vitest';
import type { ClusterOs } from '../versions/cluster-os.ts';
import { hostDraw, parkedProcessors, type PowerPlan } from './power.ts';
import type { Host } from '../records/hardware.ts';

const on: Host['power'] = { kind: 'on', since: 0 };
const draw = (
  busy: number,
  { os = '2008R2', powerPlan = 'balanced', power = on, otherOs = false, logicalCpus = 16 } = {} as {
    os?: ClusterOs;
    powerPlan?: PowerPlan;
    power?: Host['power'];
    otherOs?: boolean;
    logicalCpus?: number;
  },
) => hostDraw({ power, powerPlan, otherOs, logicalCpus }, { os }, busy);

describe('how many processors are parked', () => {
  it('given an idle host with eight, then six are', () => {
    expect(parkedProcessors(8, 0.2)).toBe(6);
  });

  it('given more work, then never more are, until all are awake', () => {
    const parked = Array.from({ length: 17 }, (_, busy) => parkedProcessors(16, busy));
    expect(parked).toEqual(parked.toSorted((a, b) => b - a));
    expect([parked[0], parked[5], parked[16]]).toEqual([14, 8, 0]);
  });

  it('given what is awake, then it can do the work', () => {
    for (let busy = 0; busy <= 16; busy += 0.25)
      expect(16 - parkedProcessors(16, busy)).toBeGreaterThanOrEqual(busy);
  });

  it.each([1, 2])('given a host with %d, then none is', (logicalCpus) => {
    expect(parkedProcessors(logicalCpus, 0)).toBe(0);
  });
});

describe('what a host draws', () => {
  it('given eight processors of 2008, then as it was measured: 225 W idle, 296 W busy', () => {
    const eight = { os: '2008', logicalCpus: 8 } as const;
    expect(Math.abs(draw(0.2, eight).watts - 225)).toBeLessThan(5);
    expect(Math.abs(draw(8, eight).watts - 296)).toBeLessThan(5);
    expect(draw(8, eight).busy).toBe(1);
  });

  it('given the same work, then parking saves power, and only Balanced of R2 parks', () => {
    const parking = draw(1.4);
    expect(parking.parked).toBeGreaterThan(0);
    const awake = [
      draw(1.4, { powerPlan: 'highPerformance' }),
      draw(1.4, { os: '2008' }),
      draw(1.4, { otherOs: true }),
    ];
    for (const { parked, busy, watts } of awake) {
      expect({ parked, busy }).toEqual({ parked: 0, busy: parking.busy });
      expect(watts).toBeGreaterThan(parking.watts);
    }
  });

  it('given a host without power, then nothing; one that boots parks nothing', () => {
    expect(draw(0.2, { power: { kind: 'off', since: 0, because: 0 } })).toEqual({
      busy: 0,
      parked: 0,
      watts: 0,
    });
    expect(draw(0.2, { power: { kind: 'booting', since: 0, until: 1, after: 'shutdown' } }).parked).toBe(0);
  });
});
