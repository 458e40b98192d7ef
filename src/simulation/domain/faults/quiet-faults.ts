/**
 * Faults in which nothing crashes, so the cluster reports no problem: something is slow, left behind, refused or
 * encrypted.
 */
import { LIVE_REFUSAL_CAUSES, type LiveRefusal } from '../hosts/live-refusal.ts';
import type { ArrayId, HostId, VmId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

export type QuietFaults = {
  arraySlow: { array: ArrayId; percent: number };
  hostSlow: { host: HostId; percent: number };
  checkpointLeft: { vm: VmId };
  liveMigrationRefused: { host: HostId; cause: LiveRefusal };
  dataEncrypted: { vm: VmId };
};

const SPEED = { is: 'percent', label: 'Remaining speed', min: 1, max: 95 } as const;

export const QUIET_FAULTS: CatalogueOf<QuietFaults> = {
  arraySlow: {
    label: 'Array slow',
    inject: 'Slow down the array',
    heal: 'Restore the speed of the array',
    cause: '{array} became slow',
    repair: 'Restore the speed of {array}',
    rule: 'F-70',
    fields: { array: { is: 'array', label: 'Array' }, percent: { ...SPEED, defaultValue: 10 } },
  },
  hostSlow: {
    label: 'Host slow',
    inject: 'Slow down the host',
    heal: 'Restore the speed of the host',
    cause: '{host} became slow',
    repair: 'Restore the speed of {host}',
    rule: 'F-71',
    fields: { host: { is: 'host', label: 'Host' }, percent: { ...SPEED, defaultValue: 15 } },
  },
  checkpointLeft: {
    label: 'Recovery checkpoint left behind',
    inject: 'Leave a backup checkpoint behind',
    heal: null,
    cause: 'a backup left a checkpoint of {vm} behind',
    repair: null,
    rule: 'F-72',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  liveMigrationRefused: {
    label: 'Live migrations refused',
    inject: 'Refuse live migrations',
    heal: 'Allow live migrations again',
    cause: '{host} refused live migrations',
    repair: 'Allow live migrations on {host} again',
    rule: 'F-73',
    fields: {
      host: { is: 'host', label: 'Host' },
      cause: { is: 'choice', label: 'Cause', options: LIVE_REFUSAL_CAUSES, defaultValue: 'kerberos' },
    },
  },
  dataEncrypted: {
    label: 'One machine is encrypted',
    inject: 'Encrypt the data (ransomware)',
    heal: null,
    cause: 'a ransomware attack encrypted the data of {vm}',
    repair: null,
    rule: 'F-74',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
};
