import { lastEncryptedAt } from '../../../../simulation/domain/machines/encryption.ts';
import type { DatacenterState } from '../../datacenter-store.ts';
import { recordsWhere } from '../../memo/records-where.ts';

const everEncrypted = recordsWhere('vms', (vm) => lastEncryptedAt(vm) !== null);

/** Whether a virtual machine is or was encrypted, so that an action could destroy a clean copy. A drill hides this. */
export const needsCleanCopy = (state: DatacenterState): boolean => everEncrypted(state).length > 0;
