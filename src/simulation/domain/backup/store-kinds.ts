/** What a backup store is, as a thing to buy and to draw. */
import type { Scenario } from '../scenario.ts';
import { storesOf, type ScenarioStore } from './stores.ts';

export type StoreKind = 'nas' | 'immutable' | 'offline' | 'cloud' | 'provider';

/** One for each day of a week. */
export const ROTATED_DISKS = 7;

export const storeKindOf = ({ runsMachines, protection = 'online', outside }: ScenarioStore): StoreKind => {
  if (runsMachines === 'atProvider') return 'provider';
  if (protection === 'offline') return 'offline';
  if (outside) return 'cloud';
  return protection === 'immutable' ? 'immutable' : 'nas';
};

/** Whether a datacenter has this store already. A NAS that becomes immutable is another device. */
export const isStoreOf = (datacenter: Scenario | undefined, store: ScenarioStore): boolean =>
  storesOf(datacenter ?? {}).some((it) => it.name === store.name && storeKindOf(it) === storeKindOf(store));
