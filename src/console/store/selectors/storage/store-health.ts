/** The state of a backup store, for the picture, the tree and the Backups view. */
import type { BackupStore } from '../../../../simulation/domain/backup/stores.ts';
import type { DatacenterState } from '../../datacenter-store.ts';
import { storePointsIn } from './store-points.ts';

/** `fate` is the state in a word or two, and empty for a store that is fine. */
export type StoreHealth = { status: 'ok' | 'warning' | 'error' | 'busy'; says: string; fate: string };

export const storeIconOf = ({ protection, outside }: BackupStore): 'tape' | 'cloud' | 'store' =>
  protection === 'offline' ? 'tape' : outside ? 'cloud' : 'store';

/** Returns the running restores from a store, each job with its queue. */
export const queuesAt = (id: BackupStore['id'], { tables }: Pick<DatacenterState, 'tables'>) =>
  [...tables.jobs.values()].flatMap(({ queue, state }) =>
    state === 'running' && queue?.store === id ? queue : [],
  );

export const storeHealth = (store: BackupStore, state: DatacenterState): StoreHealth => {
  const { id, damage, lost, site } = store;
  if (damage) return { status: 'error', says: 'Backups destroyed', fate: 'destroyed' };
  if (queuesAt(id, state).some(({ running }) => running.length > 0))
    return { status: 'busy', says: 'Restoring', fate: 'restoring' };
  const loss = lost.at(-1);
  if (loss && storePointsIn(store, state).length === 0)
    return {
      status: 'error',
      ...(loss.by === 'attack'
        ? { says: 'Backups deleted', fate: 'deleted' }
        : { says: 'Empty', fate: 'empty' }),
    };
  if (site && state.tables.sites.get(site)?.down)
    return { status: 'warning', says: 'No power', fate: 'no power' };
  return store.tested.failedOn
    ? { status: 'warning', says: 'Test failed', fate: 'test failed' }
    : { status: 'ok', says: 'OK', fate: '' };
};
