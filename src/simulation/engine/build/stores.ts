/** Builds the backup stores. */
import { storesOf } from '../../domain/backup/stores.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { World } from '../kernel/world.ts';
import { newStore } from '../records/stores.ts';
import { newNumber, requireByName, type IdsByName } from './names.ts';
import { siteNamed } from './sites.ts';

export const addStores = (world: World, scenario: Scenario, names: IdsByName): void => {
  for (const { site, machines, ...store } of storesOf(scenario)) {
    const id = `store:${newNumber(world, 'store')}` as const;
    world.stores[id] = newStore({
      ...store,
      id,
      site: siteNamed(world, site),
      machines: machines?.map((name) => requireByName(names.vm, name)),
    });
  }
};
