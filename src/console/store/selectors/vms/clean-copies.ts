import { lastEncryptedAt } from '../../../../simulation/domain/machines/encryption.ts';
import type { DatacenterState } from '../../datacenter-store.ts';
import { recordsWhere } from '../../memo/records-where.ts';

const everEncrypted = recordsWhere('vms', (vm) => lastEncryptedAt(vm) !== null);

export const wasEncrypted = (state: DatacenterState): boolean => everEncrypted(state).length > 0;

const onStores = recordsWhere('vms', ({ fromStore }) => Boolean(fromStore?.host));

/**
 * Whether an action could destroy data: a virtual machine is or was encrypted, which a drill hides, or runs from a
 * store.
 */
export const needsCleanCopy = (state: DatacenterState): boolean =>
  !state.isRedacted && (wasEncrypted(state) || onStores(state).length > 0);
