import { expect, it } from 'vitest';
import { MINUTE } from '../../domain/units.ts';
import { createEngine } from '../../engine/engine.ts';
import { hostNamed, inject } from '../../engine/testing/run.ts';
import { consoleOf } from '../../explain/testing/datacenter.ts';
import { lunRowsIn } from '../../store/lun-rows.ts';
import { productDatacenter } from '../../testing/product-datacenters.ts';
import { accessText, freeText } from './lun-columns.tsx';

it('given an owner in another site than the array, then it has no path, and the list says why', () => {
  const engine = createEngine(productDatacenter('four-in-two-sites'));
  inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, 'HV-A1') });
  engine.runUntil(20 * MINUTE);
  inject(engine, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  engine.runUntil(30 * MINUTE);
  const [row] = lunRowsIn(consoleOf(engine).state());
  expect(row.paths).toBe(0);
  expect(accessText(row)).toMatch(/^HV-B\d has no path to FLASH-A, which is in another site$/);
});

it.each([{ kind: 'arrayDown', array: 'array:1' }, { kind: 'sitePowerLoss' }] as const)(
  'given $kind, then the volumes that no host can read show no free space',
  (fault) => {
    const engine = createEngine(productDatacenter('replica'));
    const free = () => freeText(lunRowsIn(consoleOf(engine).state())[0]);
    expect(free()).toMatch(/^172\sGB$/);
    inject(engine, fault);
    engine.runUntil(40 * MINUTE);
    expect(free()).toBe('Unknown');
  },
);

it('given a failed witness disk, then its paths still work, and the list says that it has failed', () => {
  const engine = createEngine(productDatacenter('reference'));
  inject(engine, { kind: 'witnessDiskFail', cluster: 'cluster:1' });
  engine.runUntil(10 * MINUTE);
  const row = lunRowsIn(consoleOf(engine).state()).find(({ witness }) => witness)!;
  expect([row.paths, accessText(row)]).toEqual([2, 'The disk has failed']);
});
