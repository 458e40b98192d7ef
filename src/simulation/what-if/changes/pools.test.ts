import { describe, expect, it } from 'vitest';
import { poolScenario } from '../../../testing/datacenters/pool-files.ts';
import { applyChange } from './apply.ts';

describe('a change of a datacenter with a pool', () => {
  it.each([
    ['twoWayMirror', 4],
    ['threeWayMirror', 4],
    ['dualParity', 4],
    ['nestedMirror', 2],
  ] as const)('given %s on %i servers, then it is the file with that resiliency', (kind, servers) => {
    const before = poolScenario({
      servers,
      volumes: [{ gb: 500, resiliency: servers === 2 ? 'nestedParity' : 'mirrorAcceleratedParity' }],
    });
    expect(applyChange(before, { kind, name: 'Pool1' })).toEqual(
      poolScenario({ servers, volumes: [{ gb: 500, resiliency: kind }] }),
    );
  });

  it('given one more node, then the pool has its drives, too', () => {
    expect(
      applyChange(poolScenario({ servers: 3 }), { kind: 'oneMoreNode', name: 'CLUSTER1' }),
    ).toMatchObject({ arrays: [{ disks: 16 }] });
  });

  it.each([
    [{ kind: 'dualParity', name: 'Pool1' }, 'needs at least 4 servers'],
    [{ kind: 'threeWayMirror', name: 'Pool1' }, 'already'],
    [{ kind: 'raid6', name: 'Pool1' }, 'is a storage pool'],
    [{ kind: 'secondPath' }, 'No host'],
    [{ kind: 'separateLun', name: 'VM1' }, 'storage pool'],
  ] as const)('given %j on three servers, then the reason says "%s"', (change, words) => {
    expect(applyChange(poolScenario({ servers: 3 }), change)).toEqual({
      reason: expect.stringContaining(words),
    });
  });
});
