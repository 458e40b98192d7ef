import { describe, expect, it } from 'vitest';
import { defaultCapacityMB } from '../../../domain/storage/array-capacity.ts';
import { buildWorld } from '../../build.ts';
import { unallocatedMB } from '../../hardware/new-lun.ts';
import { checkNewLun, planLun } from '../../checks/lun-checks.ts';
import { datacenter } from '../../testing/datacenters.ts';

describe('the capacity of an array whose file names none', () => {
  it.each([
    ['RAID-10', 1_000_000, 7 * 300],
    ['RAID-10', 1_600_000, 7 * 450],
    ['RAID-5', 1_600_000, 14 * 300],
    ['RAID-6', 1_600_000, 13 * 300],
  ] as const)('given 15 disks in %s and LUNs of %d MB, then it is %d GB', (raid, allocatedMB, gigabytes) => {
    expect(defaultCapacityMB({ disks: 15, raid }, allocatedMB) / 953.674_316).toBeCloseTo(gigabytes, 1);
  });

  it('given more LUNs than any disks hold, then a quarter is free all the same', () => {
    expect(defaultCapacityMB({ disks: 2, raid: 'RAID-10' }, 30_000_000)).toBe(40_000_000);
  });
});

describe('a new LUN', () => {
  const world = buildWorld(datacenter({ nodes: 2, vmsPerNode: 1, array: { capacityMB: 300_000 } }), 'test');
  const to = { cluster: 'cluster:1' } as const;
  const freeMB = 300_000 - 512 - 2 * 102_400;

  it('given the room that the array has left, then it fits exactly, under the next free name', () => {
    const plan = planLun(world, freeMB, to);
    expect(unallocatedMB(world, 'array:1')).toBe(freeMB);
    expect(plan).toEqual({ name: 'LUN03', array: 'array:1', sizeMB: freeMB });
    expect(checkNewLun(world, plan, to)).toBeNull();
  });

  it.each([
    [{ sizeMB: freeMB + 1 }, {}, 'array-full', 'sizeMB'],
    [{ name: 'lun01' }, {}, 'lun-name-taken', 'name'],
    [{}, { kind: 'csv' }, 'volume-needs-r2', 'kind'],
  ] as const)('given %o %o, then it is refused as %s', (lun, owner, because, field) => {
    const plan = { ...planLun(world, 1_024, to), ...lun };
    expect(checkNewLun(world, plan, { ...to, ...owner })).toMatchObject({ because, field });
  });
});
