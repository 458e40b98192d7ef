import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { createEngine, type Engine } from '../../../simulation/engine/engine.ts';
import { hostNamed, inject } from '../../../simulation/engine/testing/run.ts';
import { consoleOf } from '../../view-models/testing/datacenter.ts';
import { lunRowsIn } from '../../store/selectors/storage/lun-rows.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { lunActions, type LunActionCallbacks } from './lun-actions.ts';
import { accessText, freeText, LUN_COLUMNS } from './lun-columns.tsx';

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

const cellsOf = (engine: Engine, id: string): string[] =>
  lunRowsIn(consoleOf(engine).state()).map((row) => LUN_COLUMNS.find((one) => one.id === id)!.text!(row));

it('given volumes that are detached from their pool, then none is shown as Online', () => {
  const engine = createEngine(productDatacenter('hyperconverged'));
  for (const name of ['HVNODE02', 'HVNODE03', 'HVNODE04'])
    inject(engine, { kind: 'driveFailure', host: hostNamed(engine, name) });
  engine.runUntil(10_000);
  expect(cellsOf(engine, 'state')).toEqual(['No access', 'No access']);
});

it('given an owner without power that the cluster has not missed yet, then its paths are not blamed', () => {
  const engine = createEngine(productDatacenter('reference'));
  const host = hostNamed(engine, 'HVNODE02');
  inject(engine, { kind: 'nodePowerLoss', host });
  const rows = lunRowsIn(consoleOf(engine).state());
  const i = rows.findIndex(({ owner }) => owner === host);
  expect([cellsOf(engine, 'state')[i], cellsOf(engine, 'paths')[i], accessText(rows[i])]).toEqual([
    'No access',
    '',
    'HVNODE02 is not responding',
  ]);
  expect(freeText(rows[i])).toBe('Unknown');
});

it('given a failed controller, then the list does not call access OK', () => {
  const engine = createEngine(productDatacenter('reference'));
  inject(engine, { kind: 'controllerFailover', array: 'array:1', controller: 'A' });
  engine.runUntil(10 * MINUTE);
  expect(accessText(lunRowsIn(consoleOf(engine).state())[0])).toBe('Works without controller A');
  expect(cellsOf(engine, 'paths')[0]).toBe('');
});

it('given a shared volume that failed and is presented again, then its menu brings it online', () => {
  const engine = createEngine(productDatacenter('wholesaler'));
  const row = () => lunRowsIn(consoleOf(engine).state()).find(({ kind }) => kind === 'csv')!;
  const onCommand = (name: string, group: string) =>
    void engine.order(name as 'onlineGroup', { group } as never);
  const online = () =>
    lunActions(row(), { onCommand } as LunActionCallbacks).find(({ id }) => id === 'online');
  expect(online()).toBeUndefined();
  inject(engine, { kind: 'lunLost', lun: row().id });
  engine.runUntil(20 * MINUTE);
  engine.order('healFault', { fault: Object.values(engine.world.faults)[0].id });
  expect(row().state).toBe('Failed');
  online()!.run!();
  engine.runUntil(21 * MINUTE);
  expect(row().state).toBe('Online');
});
