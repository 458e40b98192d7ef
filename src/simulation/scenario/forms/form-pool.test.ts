import { describe, expect, it } from 'vitest';
import { newDatacenterFileOf } from '../../domain/new-datacenter/file.ts';
import { formWarningsOf } from '../../domain/new-datacenter/advice.ts';
import { defaultPool } from '../../domain/new-datacenter/pool.ts';
import { withChange, FIRST_VALUES, type FormValues } from '../../domain/new-datacenter/values.ts';
import { LAYOUTS, RESILIENCIES, usablePoolMB, whyNotOffered } from '../../domain/pools/layouts.ts';
import { parseScenario } from '../parse.ts';

const after = (...changes: Partial<FormValues>[]): FormValues =>
  changes.reduce<FormValues>((values, change) => withChange(values, change), FIRST_VALUES);

const POOL = [{ os: '2025' }, { pool: defaultPool(3) }] as const;

const DESIGNS = [2, 3, 4, 16].flatMap((hosts) =>
  RESILIENCIES.filter((it) => whyNotOffered(it, { servers: hosts, drives: 24, os: '2025' }) === null).map(
    (it) => [hosts, it] as const,
  ),
);

describe('a new datacenter with Storage Spaces Direct', () => {
  it.each(DESIGNS)('given %i hosts and %s, then the file is valid', (hosts, resiliency) => {
    const pool = { media: 'hardDisks', drives: 24, driveGB: 15_360, resiliency } as const;
    const values = after(...POOL, { hosts }, { pool });
    const read = parseScenario(newDatacenterFileOf(values));
    if (!read.ok) throw new Error(JSON.stringify(read.problems));
    // Losing two of three servers loses the quorum of the pool.
    const spare = Math.min(LAYOUTS[resiliency].survives, Math.floor(hosts / 2));
    expect(read.scenario.arrays.map((it) => it.pool?.spare)).toEqual([spare]);
  });

  it('given two drives, then nesting gives way to a mirror, hard disks get four, and each file is valid', () => {
    const designs = (['flash', 'hardDisks'] as const).map((media) =>
      after(
        ...POOL,
        { hosts: 2 },
        { pool: { media, drives: 2, driveGB: 3_840, resiliency: 'nestedMirror' } },
      ),
    );
    expect(designs.map(({ pool }) => [pool!.drives, pool!.resiliency])).toEqual([
      [2, 'twoWayMirror'],
      [4, 'nestedMirror'],
    ]);
    for (const values of designs) {
      const read = parseScenario(newDatacenterFileOf(values));
      expect(read).toMatchObject({ ok: true });
    }
  });

  it('given a witness disk and 20 hosts, when the pool is chosen, then it has a cloud witness and 16 hosts', () => {
    expect(after(POOL[0], { hosts: 20 }, POOL[1])).toMatchObject({ quorum: 'NCM', hosts: 16 });
  });

  it('given other numbers of hosts, then the default resiliency follows, and another stays while it can', () => {
    const parity = { pool: { ...defaultPool(4), resiliency: 'dualParity' } } as const;
    expect(
      [
        after(...POOL, { hosts: 2 }),
        after(...POOL, { hosts: 2 }, { hosts: 5 }),
        after(...POOL, { hosts: 4 }, parity, { hosts: 5 }),
        after(...POOL, { hosts: 4 }, parity, { hosts: 3 }),
      ].map(({ pool }) => pool?.resiliency),
    ).toEqual(['twoWayMirror', 'threeWayMirror', 'dualParity', 'threeWayMirror']);
  });

  it.each<Partial<FormValues>>([{ os: '2012R2' }, { os: '2008' }, { secondSite: 'synchronous' }])(
    'given %o, then an array is back',
    (change) => {
      const values = after(...POOL, change);
      expect([values.pool, parseScenario(newDatacenterFileOf(values)).ok]).toEqual([undefined, true]);
    },
  );

  it('given four servers with four drives of 2 TB, then 8 TB as sold are usable in a three-way mirror', () => {
    const usableMB = usablePoolMB('threeWayMirror', 4, { ...defaultPool(4), driveGB: 2_000 });
    expect(usableMB * 2 ** 20).toBeCloseTo(8e12, -3);
  });

  it('given more disks than the pool holds, then the preview warns', () => {
    const values = after(
      ...POOL,
      { pool: { ...defaultPool(3), driveGB: 960 } },
      { machines: { ...FIRST_VALUES.machines, exchange: 9 } },
    );
    expect(formWarningsOf(values)).toContainEqual(expect.stringContaining('do not fit into the pool'));
  });
});
