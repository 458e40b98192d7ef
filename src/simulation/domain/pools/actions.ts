/** The names of the actions on the drives of a server, in events and menus. */
import type { POOL_ACTIONS } from '../actions/storage.ts';

export type PoolAction = keyof typeof POOL_ACTIONS;

export const POOL_ACTION_LABELS: Record<PoolAction, string> = {
  addDrive: 'Add drive',
  startStorageMaintenance: 'Start storage maintenance mode',
  stopStorageMaintenance: 'Stop storage maintenance mode',
};
