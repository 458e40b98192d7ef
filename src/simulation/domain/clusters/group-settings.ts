/** Settings of a service or application, and of the virtual machines in it. */
import type { GroupResiliency, OptionalSettings } from './resiliency.ts';
import type { FailbackWindow } from './failback.ts';
import type { HostId } from '../ids.ts';
import type { OfflineAction } from '../records/virtual-machines.ts';
import type { Role } from '../roles/settings.ts';
import type { SimMs } from '../units.ts';

export type GroupSettings = OptionalSettings<GroupResiliency> &
  OptionalSettings<Role> & {
    preferredOwners: HostId[];
    antiAffinity: string[];
    autoFailback: boolean;
    failbackWindow: FailbackWindow | null;
    /** null: number of nodes minus one. */
    failoverThreshold: number | null;
    failoverPeriodMs: SimMs;
    persistent: boolean;
    autoStart: boolean;
    offlineAction: OfflineAction;
  };

/** What the cluster does with a virtual machine that it takes Offline. */
export const OFFLINE_ACTIONS: Record<OfflineAction, string> = {
  save: 'Save',
  shutDown: 'Shut down',
  shutDownForced: 'Shut down (forced)',
  turnOff: 'Turn off',
};
