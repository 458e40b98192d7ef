import { expect, it } from 'vitest';
import type { Fault } from '../../../../simulation/domain/faults.ts';
import { DAY } from '../../../../simulation/domain/units.ts';
import { pointsOfVm, storeClockIn } from '../../../../simulation/engine/hardware/stores.ts';
import { struck } from '../../../view-models/testing/disasters.ts';
import { storeHealth } from './store-health.ts';
import { storePointsIn } from './store-points.ts';

const CLOUD = { name: 'Cloud', outside: true, protection: 'immutable' } as const;

const daysAfter = (fault: Fault) => {
  const opened = struck('wholesaler', fault, [CLOUD]);
  opened.engine.runUntil(3 * DAY);
  const [{ world }, state] = [opened.engine, opened.state()];
  const { startsAt } = storeClockIn(world);
  return { world, state: { ...state, datacenter: { ...state.datacenter!, startsAt } } };
};

it.each<Fault>([
  { kind: 'ransomwareAttack' },
  { kind: 'siteDestroyed', site: 'site:1' },
  { kind: 'arrayDestroyed', array: 'array:1' },
])('given days after $kind, then the newest backup of each store is the newest of any machine', (fault) => {
  const { world, state } = daysAfter(fault);
  const stores = [...state.tables.stores.values()];
  const newest = stores.map(({ id }) =>
    Math.max(...Object.values(world.vms).flatMap((vm) => pointsOfVm(world, world.stores[id], vm).toArray())),
  );
  expect(stores.map((store) => Math.max(...storePointsIn(store, state)))).toEqual(newest);
});

it('given a store that an attack wiped, then it stays empty while no machine has files', () => {
  const { state } = daysAfter({ kind: 'ransomwareAttack' });
  expect(storeHealth(state.tables.stores.get('store:1')!, state).says).toBe('Backups deleted');
});
